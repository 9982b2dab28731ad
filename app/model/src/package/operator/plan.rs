//! Plans a change to an operator.

use serde::{Deserialize, Serialize};

use super::{ActsToo, OperatorDeed, OperatorFacts, OperatorObstacle, OperatorRow, OperatorSpec};

/// The writes that a change to an operator would make, and its blocker, if any.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorPlan {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    pub deed: OperatorDeed,
    pub baseline: String,
    /// The current package. Empty for a new operator.
    pub from: String,
    /// The package afterwards. Empty for a removal.
    pub to: String,
    /// The writes, in order.
    pub writes: Vec<OperatorWrite>,
    /// Fields that override the baseline. An upgrade drops them, so they are written again.
    pub own: Vec<OwnField>,
    /// Existing operators that overlap with a new one.
    pub beside: Vec<ActsToo>,
    pub obstacle: Option<OperatorObstacle>,
    /// The version on which the plan is based. The plan is stale once that changes.
    pub seen: String,
}

/// A field in which an operator overrides its baseline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnField {
    pub path: String,
    /// Redacted if it may hold a secret.
    pub value: String,
}

/// A write to a MiddlewareOperator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum OperatorWrite {
    /// Creates the object. OpenSaola creates the rest, and overwrites the cluster's CRD with the package's.
    Make {
        object: String,
    },
    /// Sets the annotation that requests the upgrade, and saves a copy of the overrides that OpenSaola will drop.
    Ask {
        object: String,
        version: String,
    },
    /// Removes that annotation and the copy.
    TakeBack {
        object: String,
        version: String,
    },
    WriteBack {
        object: String,
    },
    /// Deletes the object. OpenSaola removes its RBAC objects and pods, but leaves the CRD.
    Delete {
        object: String,
    },
}

impl OperatorPlan {
    /// Plans a new operator.
    pub fn create(facts: &OperatorFacts, spec: &OperatorSpec) -> Self {
        let enabled = facts.enabled.clone().map(|enabled| enabled.name).unwrap_or_default();
        Self {
            cluster: facts.cluster.clone(),
            namespace: spec.namespace.clone(),
            name: spec.name.clone(),
            deed: OperatorDeed::Create,
            baseline: spec.topology.baseline().to_owned(),
            from: String::new(),
            writes: vec![OperatorWrite::Make { object: format!("{}/{}", spec.namespace, spec.name) }],
            own: Vec::new(),
            beside: facts.beside(spec),
            obstacle: facts.against_new(spec),
            seen: enabled.clone(),
            to: enabled,
        }
    }

    /// Plans an action for an existing operator, given its overrides and the version that was just read.
    pub fn change(facts: &OperatorFacts, row: &OperatorRow, deed: OperatorDeed, own: Vec<OwnField>, seen: String) -> Self {
        let (object, enabled) = (row.full(), facts.enabled.clone());
        let write_back = || (!own.is_empty()).then(|| OperatorWrite::WriteBack { object: object.clone() });
        let version = || enabled.as_ref().map(|enabled| enabled.version.clone()).unwrap_or_default();
        let writes = match deed {
            OperatorDeed::Create => Vec::new(),
            OperatorDeed::Upgrade => {
                [OperatorWrite::Ask { object: object.clone(), version: version() }].into_iter().chain(write_back()).collect()
            }
            OperatorDeed::Restore => {
                let back = row.asked.clone().map(|version| OperatorWrite::TakeBack { object: object.clone(), version });
                back.into_iter().chain(write_back().filter(|_| row.is_unfinished)).collect()
            }
            OperatorDeed::Remove => vec![OperatorWrite::Delete { object: object.clone() }],
        };
        let to = match deed {
            OperatorDeed::Upgrade => enabled.map(|enabled| enabled.name).unwrap_or_default(),
            OperatorDeed::Remove => String::new(),
            OperatorDeed::Create | OperatorDeed::Restore => row.package.clone(),
        };
        Self {
            cluster: facts.cluster.clone(),
            namespace: row.namespace.clone(),
            name: row.name.clone(),
            deed,
            baseline: row.baseline.clone(),
            from: row.package.clone(),
            to,
            writes,
            own: if deed == OperatorDeed::Remove { Vec::new() } else { own },
            beside: Vec::new(),
            obstacle: facts.against(row, deed),
            seen,
        }
    }
}

#[cfg(test)]
mod tests;
