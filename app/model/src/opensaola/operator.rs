//! MiddlewareOperators, which manage the ensembles created from a package.
//!
//! Creating one overwrites the cluster's CRD with the package's and creates RBAC bindings under the
//! operator's name. Each change is therefore planned from the current state, confirmed, and audited
//! before and after.

mod facts;
mod plan;
mod topology;

pub use facts::{EnabledPackage, InstalledCrd, OperatorBlocker, OperatorFacts};
pub use plan::{FieldOverride, OperatorOverlap, OperatorPlan, OperatorWrite};
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::actions::create::platform::is_watched;
pub use topology::Topology;

/// An operator that OpenSaola runs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorRow {
    pub namespace: String,
    pub name: String,
    pub package: String,
    pub baseline: String,
    /// The watched namespaces. Empty means all.
    pub watches: Vec<String>,
    /// Whether its pods are ready. The object's own state can't be used, because it reports ready
    /// before any pod exists.
    pub is_ready: bool,
    /// The operator in its namespace that holds their shared lock, if the lock was read. This one
    /// does nothing meanwhile.
    #[serde(default)]
    pub waits_for: Option<String>,
    /// Whether OpenSaola has reconciled the current spec. Until then the pods may be the old ones.
    pub is_current: bool,
    #[serde(rename = "is_leaving")]
    pub is_deleting: bool,
    /// Whether an upgrade dropped its overrides and they haven't been restored yet.
    pub is_unfinished: bool,
    /// Available and total pods, such as `1/1`.
    pub available: String,
    /// OpenSaola's diagnosis of the pods, verbatim.
    pub runtime: String,
    /// OpenSaola's reason for failing to apply the spec, verbatim. Empty on success.
    #[serde(rename = "trouble")]
    pub failure: String,
    /// A requested version that OpenSaola hasn't applied.
    #[serde(rename = "asked")]
    pub pending_version: Option<String>,
    /// The actions currently available to the viewer.
    #[serde(rename = "deeds")]
    pub actions: Vec<OperatorAction>,
}

impl OperatorRow {
    /// Returns whether it manages the ensembles of `namespace`.
    pub fn acts_in(&self, namespace: &str) -> bool {
        is_watched(&self.watches, namespace)
    }

    /// Returns `namespace/name`.
    pub fn qualified_name(&self) -> String {
        format!("{}/{}", self.namespace, self.name)
    }
}

/// Parses a comma-separated `WATCH_NAMESPACE` value. An empty result means all namespaces.
///
/// Operators treat any empty entry as all namespaces, so this does too.
pub fn parse_watch_namespaces(value: &str) -> Vec<String> {
    let namespaces: Vec<String> =
        value.split(',').map(|namespace| namespace.trim().to_owned()).collect();
    if namespaces.iter().any(String::is_empty) { Vec::new() } else { namespaces }
}

/// A change to an operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum OperatorAction {
    Create,
    /// Moves it to the enabled package, then restores the overrides that this drops.
    Upgrade,
    /// Cleans up an unfinished upgrade: cancels the pending request and restores the overrides.
    Restore,
    Remove,
}

impl OperatorAction {
    /// The actions for an existing operator.
    pub const FOR_EXISTING: [OperatorAction; 3] =
        [OperatorAction::Restore, OperatorAction::Upgrade, OperatorAction::Remove];

    /// Parses the key of an action for an existing operator.
    pub fn from_key(key: &str) -> Option<Self> {
        Self::FOR_EXISTING.into_iter().find(|action| action.into_str() == key)
    }

    /// Returns whether the action applies to the operator, given the name of the enabled package.
    pub fn applies_to(self, row: &OperatorRow, enabled: Option<&str>) -> bool {
        let is_older = enabled.is_some_and(|enabled| enabled != row.package);
        match self {
            OperatorAction::Create => false,
            OperatorAction::Upgrade => {
                is_older && !row.is_unfinished && row.pending_version.is_none() && !row.is_deleting
            }
            OperatorAction::Restore => {
                (row.is_unfinished || row.pending_version.is_some()) && !row.is_deleting
            }
            OperatorAction::Remove => !row.is_deleting,
        }
    }
}

/// A validated `OperatorForm`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorSpec {
    pub namespace: String,
    pub name: String,
    pub topology: Topology,
    pub repository: String,
    pub project: String,
    /// Comma-separated namespaces to watch. `None` means all.
    pub watch: Option<String>,
}
