//! Plans a change to an operator.
//!
//! # Invariants
//!
//! - No operator is created or upgraded over a CRD that other objects use, or under a name whose
//!   permissions another operator has.
//! - No operator is removed while ensembles need it.

use serde::{Deserialize, Serialize};

use super::{
    OperatorAction, OperatorBlocker, OperatorFacts, OperatorRow, OperatorSpec,
    parse_watch_namespaces,
};

/// The writes that a change to an operator would make, and its blocker, if any.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorPlan {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    #[serde(rename = "deed")]
    pub action: OperatorAction,
    pub baseline: String,
    /// The current package. Empty for a new operator.
    pub from: String,
    /// The package afterwards. Empty for a removal.
    pub to: String,
    /// The writes, in order.
    pub writes: Vec<OperatorWrite>,
    /// Fields that override the baseline. An upgrade drops them, so they are written again.
    #[serde(rename = "own")]
    pub overrides: Vec<FieldOverride>,
    /// Existing operators that overlap with a new one.
    #[serde(rename = "beside")]
    pub overlaps: Vec<OperatorOverlap>,
    #[serde(rename = "obstacle")]
    pub blocker: Option<OperatorBlocker>,
    /// The version on which the plan is based. The plan is stale once that changes.
    #[serde(rename = "seen")]
    pub observed_version: String,
}

/// A field in which an operator overrides its baseline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldOverride {
    pub path: String,
    /// Redacted if it may hold a secret.
    pub value: String,
}

/// A write to a MiddlewareOperator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum OperatorWrite {
    /// Creates the object. OpenSaola creates the rest, and overwrites the cluster's CRD with the
    /// package's.
    #[serde(rename = "make")]
    Create { object: String },
    /// Sets the annotation that requests the upgrade, and saves a copy of the overrides that
    /// OpenSaola will drop.
    #[serde(rename = "ask")]
    RequestUpgrade { object: String, version: String },
    /// Removes that annotation and the copy.
    #[serde(rename = "take_back")]
    CancelUpgrade { object: String, version: String },
    #[serde(rename = "write_back")]
    RestoreOverrides { object: String },
    /// Deletes the object. OpenSaola removes its RBAC objects and pods, but leaves the CRD.
    Delete { object: String },
}

impl OperatorPlan {
    /// Plans a new operator.
    pub fn create(facts: &OperatorFacts, spec: &OperatorSpec) -> Self {
        let enabled = facts.enabled.clone().map(|enabled| enabled.name).unwrap_or_default();
        Self {
            cluster: facts.cluster.clone(),
            namespace: spec.namespace.clone(),
            name: spec.name.clone(),
            action: OperatorAction::Create,
            baseline: spec.topology.baseline().to_owned(),
            from: String::new(),
            writes: vec![OperatorWrite::Create {
                object: format!("{}/{}", spec.namespace, spec.name),
            }],
            overrides: Vec::new(),
            overlaps: facts.overlaps(spec),
            blocker: facts.create_blocker(spec),
            observed_version: enabled.clone(),
            to: enabled,
        }
    }

    /// Plans an action for an existing operator, given its overrides and the version that was just
    /// read.
    pub fn change(
        facts: &OperatorFacts,
        row: &OperatorRow,
        action: OperatorAction,
        overrides: Vec<FieldOverride>,
        observed_version: String,
    ) -> Self {
        let object = row.qualified_name();
        let enabled = facts.enabled.clone();
        let mut writes = Vec::new();
        let restores_overrides = match action {
            OperatorAction::Create => false,
            OperatorAction::Upgrade => {
                let version =
                    enabled.as_ref().map(|enabled| enabled.version.clone()).unwrap_or_default();
                writes.push(OperatorWrite::RequestUpgrade { object: object.clone(), version });
                true
            }
            OperatorAction::Restore => {
                if let Some(version) = row.pending_version.clone() {
                    writes.push(OperatorWrite::CancelUpgrade { object: object.clone(), version });
                }
                row.is_unfinished
            }
            OperatorAction::Remove => {
                writes.push(OperatorWrite::Delete { object: object.clone() });
                false
            }
        };
        if restores_overrides && !overrides.is_empty() {
            writes.push(OperatorWrite::RestoreOverrides { object });
        }
        let to = match action {
            OperatorAction::Upgrade => enabled.map(|enabled| enabled.name).unwrap_or_default(),
            OperatorAction::Remove => String::new(),
            OperatorAction::Create | OperatorAction::Restore => row.package.clone(),
        };
        Self {
            cluster: facts.cluster.clone(),
            namespace: row.namespace.clone(),
            name: row.name.clone(),
            action,
            baseline: row.baseline.clone(),
            from: row.package.clone(),
            to,
            writes,
            overrides: if action == OperatorAction::Remove { Vec::new() } else { overrides },
            overlaps: Vec::new(),
            blocker: facts.action_blocker(row, action),
            observed_version,
        }
    }
}

/// An existing operator that overlaps with a new one. Both would reconcile the same objects,
/// unaware of each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorOverlap {
    /// `namespace/name`.
    pub operator: String,
    /// The namespaces that both would watch. Empty means all.
    pub namespaces: Vec<String>,
    /// Whether its pods run in the same namespace. Operators there share one lock whatever they
    /// watch, so only one of them acts.
    #[serde(default)]
    pub shares_lock: bool,
}

impl OperatorFacts {
    /// Returns the operators that overlap with a new one.
    ///
    /// An overlap doesn't block, because the only way to replace an operator is to create its
    /// successor first.
    fn overlaps(&self, spec: &OperatorSpec) -> Vec<OperatorOverlap> {
        let new_watches = parse_watch_namespaces(spec.watch.as_deref().unwrap_or_default());
        let mut overlaps = Vec::new();
        for row in self.operators.iter().filter(|row| !row.is_deleting) {
            let shares_lock = row.namespace == spec.namespace;
            let namespaces = match intersect(&new_watches, &row.watches) {
                Some(common) => common,
                None if shares_lock => row.watches.clone(),
                None => continue,
            };
            overlaps.push(OperatorOverlap {
                operator: row.qualified_name(),
                namespaces,
                shares_lock,
            });
        }
        overlaps
    }
}

/// Intersects two namespace lists, where an empty list means all. Returns `None` if they are
/// disjoint.
fn intersect(left: &[String], right: &[String]) -> Option<Vec<String>> {
    match (left, right) {
        ([], same) | (same, []) => Some(same.to_vec()),
        _ => {
            let common: Vec<String> =
                left.iter().filter(|namespace| right.contains(namespace)).cloned().collect();
            (!common.is_empty()).then_some(common)
        }
    }
}

#[cfg(test)]
mod tests;
