//! The inputs for planning a change to an operator, and the blockers that follow from them. The
//! caller reads them from the cluster.

use serde::{Deserialize, Serialize};

use super::{OperatorAction, OperatorRow, OperatorSpec};

/// OpenSaola's field managers for a package's objects: its binary's name when it creates them, and
/// `opensaola` when it applies them later.
const OPENSAOLA_MANAGERS: [&str; 2] = ["manager", "opensaola"];

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EnabledPackage {
    pub name: String,
    pub version: String,
}

/// The cluster's `ZookeeperCluster` CRD.
///
/// A package ships its own CRD, which lacks fields that the upstream operator needs. Overwriting
/// the upstream CRD stops that operator across the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InstalledCrd {
    /// The package whose operator wrote the CRD, according to its label.
    pub package: Option<String>,
    /// The field managers of its version schemas. The label isn't enough, because it may be older
    /// than the schema.
    pub writers: Vec<String>,
}

/// The cluster state from which a change is planned.
#[derive(Clone, Debug, Default)]
pub struct OperatorFacts {
    pub cluster: String,
    pub enabled: Option<EnabledPackage>,
    /// Whether the enabled package has the required baseline.
    pub has_baseline: bool,
    /// Every operator of the cluster.
    pub operators: Vec<OperatorRow>,
    /// `None` if the CRD isn't installed, in which case nothing is overwritten.
    pub definition: Option<InstalledCrd>,
    /// Namespace and name of each `ZookeeperCluster` that belongs to no `Middleware`. Another
    /// operator manages these.
    pub foreign_ensembles: Vec<(String, String)>,
    /// Namespace and name of each `Middleware`.
    pub middlewares: Vec<(String, String)>,
}

/// The reason why a change to an operator is blocked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum OperatorBlocker {
    /// No package is enabled.
    NothingEnabled,
    /// The enabled package does not have the baseline.
    NoBaseline { baseline: String },
    /// Another operator has this name, possibly in another namespace. They would share cluster-wide
    /// RBAC objects, and deleting either would remove those.
    SameName { other: String },
    /// The package's CRD would overwrite one that others depend on.
    Definition {
        writers: Vec<String>,
        #[serde(rename = "lives")]
        dependents: Vec<String>,
    },
    /// The operator already uses the enabled package.
    SamePackage,
    /// Another version was requested and hasn't been applied.
    Pending { version: String },
    /// An upgrade dropped the operator's overrides, and they haven't been restored.
    Unfinished,
    /// No upgrade is pending, and no overrides need restoring.
    #[serde(rename = "nothing_taken")]
    NothingToRestore,
    /// Ensembles depend on the operator, and no other operator watches them.
    InUse { by: Vec<String> },
    /// The operator is being deleted.
    #[serde(rename = "leaving")]
    Deleting,
}

impl OperatorFacts {
    pub(super) fn create_blocker(&self, spec: &OperatorSpec) -> Option<OperatorBlocker> {
        if let Some(blocker) = self.package_blocker(spec.topology.baseline()) {
            return Some(blocker);
        }
        if let Some(other) = self.operators.iter().find(|operator| operator.name == spec.name) {
            return Some(OperatorBlocker::SameName { other: other.qualified_name() });
        }
        self.crd_blocker()
    }

    pub(super) fn action_blocker(
        &self,
        row: &OperatorRow,
        action: OperatorAction,
    ) -> Option<OperatorBlocker> {
        if row.is_deleting {
            return Some(OperatorBlocker::Deleting);
        }
        match action {
            OperatorAction::Create => None,
            OperatorAction::Restore if row.is_unfinished || row.pending_version.is_some() => None,
            OperatorAction::Restore => Some(OperatorBlocker::NothingToRestore),
            OperatorAction::Remove => self.removal_blocker(row),
            OperatorAction::Upgrade => self.upgrade_blocker(row),
        }
    }

    fn upgrade_blocker(&self, row: &OperatorRow) -> Option<OperatorBlocker> {
        if let Some(version) = &row.pending_version {
            return Some(OperatorBlocker::Pending { version: version.clone() });
        }
        if row.is_unfinished {
            return Some(OperatorBlocker::Unfinished);
        }
        if self.enabled.as_ref().is_some_and(|enabled| enabled.name == row.package) {
            return Some(OperatorBlocker::SamePackage);
        }
        self.package_blocker(&row.baseline).or_else(|| self.crd_blocker())
    }

    fn package_blocker(&self, baseline: &str) -> Option<OperatorBlocker> {
        match &self.enabled {
            None => Some(OperatorBlocker::NothingEnabled),
            Some(_) if !self.has_baseline => {
                Some(OperatorBlocker::NoBaseline { baseline: baseline.to_owned() })
            }
            Some(_) => None,
        }
    }

    /// Checks whether the installed CRD can be overwritten.
    ///
    /// Overwriting the enabled package's own CRD changes nothing. The CRD of another package may be
    /// overwritten if only OpenSaola's ensembles use it. Any other CRD belongs to a third party,
    /// even if no ensemble uses it at the moment.
    fn crd_blocker(&self) -> Option<OperatorBlocker> {
        let definition = self.definition.as_ref()?;
        let others: Vec<String> = definition
            .writers
            .iter()
            .filter(|writer| !OPENSAOLA_MANAGERS.contains(&writer.as_str()))
            .cloned()
            .collect();
        let is_from_opensaola = others.is_empty() && definition.package.is_some();
        let is_same =
            definition.package.as_ref() == self.enabled.as_ref().map(|enabled| &enabled.name);
        if is_from_opensaola && (is_same || self.foreign_ensembles.is_empty()) {
            return None;
        }
        Some(OperatorBlocker::Definition {
            writers: others,
            dependents: qualified_names(&self.foreign_ensembles),
        })
    }

    /// Blocks a removal if the operator manages ensembles that no other operator would take over.
    fn removal_blocker(&self, row: &OperatorRow) -> Option<OperatorBlocker> {
        let others = self.operators.iter().filter(|other| {
            other.qualified_name() != row.qualified_name() && other.is_ready && !other.is_deleting
        });
        // One that waits for this operator's lock takes over after the removal.
        let others: Vec<_> = others
            .filter(|other| {
                other.waits_for.as_ref().is_none_or(|holder| *holder == row.qualified_name())
            })
            .collect();
        let all = self.middlewares.iter().chain(&self.foreign_ensembles);
        let dependents = all.filter(|(namespace, _)| {
            row.acts_in(namespace) && !others.iter().any(|other| other.acts_in(namespace))
        });
        let by = qualified_names(&dependents.cloned().collect::<Vec<_>>());
        (!by.is_empty()).then_some(OperatorBlocker::InUse { by })
    }
}

/// Returns each pair as `namespace/name`, sorted.
fn qualified_names(names: &[(String, String)]) -> Vec<String> {
    let mut qualified: Vec<String> =
        names.iter().map(|(namespace, name)| format!("{namespace}/{name}")).collect();
    qualified.sort();
    qualified
}
