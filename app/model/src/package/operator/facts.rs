//! The inputs for planning a change to an operator, and the blockers that follow from them. The caller reads them from the cluster.

use serde::{Deserialize, Serialize};

use super::{OperatorDeed, OperatorRow, OperatorSpec};

/// OpenSaola's field managers for a package's objects: its binary's name when it creates them, and `opensaola` when it applies them later.
const PLATFORM: [&str; 2] = ["manager", "opensaola"];

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Enabled {
    pub name: String,
    pub version: String,
}

/// The cluster's `ZookeeperCluster` CRD.
///
/// A package ships its own CRD, which lacks fields that the upstream operator needs. Overwriting the upstream CRD stops that operator
/// across the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Definition {
    /// The package whose operator wrote the CRD, according to its label.
    pub package: Option<String>,
    /// The field managers of its version schemas. The label isn't enough, because it may be older than the schema.
    pub writers: Vec<String>,
}

/// The cluster state from which a change is planned.
#[derive(Clone, Debug, Default)]
pub struct OperatorFacts {
    pub cluster: String,
    pub enabled: Option<Enabled>,
    /// Whether the enabled package has the required baseline.
    pub has_baseline: bool,
    /// Every operator of the cluster.
    pub operators: Vec<OperatorRow>,
    /// `None` if the CRD isn't installed, in which case nothing is overwritten.
    pub definition: Option<Definition>,
    /// Namespace and name of each `ZookeeperCluster` that belongs to no `Middleware`. Another operator manages these.
    pub strangers: Vec<(String, String)>,
    /// Namespace and name of each `Middleware`.
    pub middlewares: Vec<(String, String)>,
}

/// The reason why a change to an operator is blocked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum OperatorObstacle {
    /// No package is enabled.
    NothingEnabled,
    /// The enabled package does not have the baseline.
    NoBaseline { baseline: String },
    /// Another operator has this name, possibly in another namespace. They would share cluster-wide RBAC objects, and deleting either would
    /// remove those.
    SameName { other: String },
    /// The package's CRD would overwrite one that others depend on.
    Definition { writers: Vec<String>, lives: Vec<String> },
    /// The operator already uses the enabled package.
    SamePackage,
    /// Another version was requested and hasn't been applied.
    Pending { version: String },
    /// An upgrade dropped the operator's overrides, and they haven't been restored.
    Unfinished,
    /// No upgrade is pending, and no overrides need restoring.
    NothingTaken,
    /// Ensembles depend on the operator, and no other operator watches them.
    InUse { by: Vec<String> },
    /// The operator is being deleted.
    Leaving,
}

impl OperatorFacts {
    pub(super) fn against_new(&self, spec: &OperatorSpec) -> Option<OperatorObstacle> {
        let same_name = self.operators.iter().find(|operator| operator.name == spec.name);
        let same_name = same_name.map(|operator| OperatorObstacle::SameName { other: operator.full() });
        self.without_package(spec.topology.baseline()).or(same_name).or_else(|| self.others_definition())
    }

    pub(super) fn against(&self, row: &OperatorRow, deed: OperatorDeed) -> Option<OperatorObstacle> {
        if row.is_leaving {
            return Some(OperatorObstacle::Leaving);
        }
        match deed {
            OperatorDeed::Create => None,
            OperatorDeed::Restore => (!row.is_unfinished && row.asked.is_none()).then_some(OperatorObstacle::NothingTaken),
            OperatorDeed::Remove => self.in_use(row),
            OperatorDeed::Upgrade => {
                let pending = row.asked.clone().map(|version| OperatorObstacle::Pending { version });
                let is_same = self.enabled.as_ref().is_some_and(|enabled| enabled.name == row.package);
                pending
                    .or(row.is_unfinished.then_some(OperatorObstacle::Unfinished))
                    .or(is_same.then_some(OperatorObstacle::SamePackage))
                    .or_else(|| self.without_package(&row.baseline))
                    .or_else(|| self.others_definition())
            }
        }
    }

    fn without_package(&self, baseline: &str) -> Option<OperatorObstacle> {
        match &self.enabled {
            None => Some(OperatorObstacle::NothingEnabled),
            Some(_) if !self.has_baseline => Some(OperatorObstacle::NoBaseline { baseline: baseline.to_owned() }),
            Some(_) => None,
        }
    }

    /// Checks whether the installed CRD can be overwritten.
    ///
    /// Overwriting the enabled package's own CRD changes nothing. The CRD of another package may be overwritten if only OpenSaola's
    /// ensembles use it. Any other CRD belongs to a third party, even if no ensemble uses it at the moment.
    fn others_definition(&self) -> Option<OperatorObstacle> {
        let definition = self.definition.as_ref()?;
        let others: Vec<String> = definition.writers.iter().filter(|writer| !PLATFORM.contains(&writer.as_str())).cloned().collect();
        let is_platforms = others.is_empty() && definition.package.is_some();
        let is_same = definition.package.as_ref() == self.enabled.as_ref().map(|enabled| &enabled.name);
        if is_platforms && (is_same || self.strangers.is_empty()) {
            return None;
        }
        Some(OperatorObstacle::Definition { writers: others, lives: full(&self.strangers) })
    }

    /// Blocks a removal if the operator manages ensembles that no other operator would take over.
    fn in_use(&self, row: &OperatorRow) -> Option<OperatorObstacle> {
        let others = self.operators.iter().filter(|other| other.full() != row.full() && other.is_ready && !other.is_leaving);
        // One that waits for this operator's lock takes over after the removal.
        let others: Vec<_> = others.filter(|other| other.waits_for.as_ref().is_none_or(|holder| *holder == row.full())).collect();
        let all = self.middlewares.iter().chain(&self.strangers);
        let lives = all.filter(|(namespace, _)| row.acts_in(namespace) && !others.iter().any(|other| other.acts_in(namespace)));
        let by = full(&lives.cloned().collect::<Vec<_>>());
        (!by.is_empty()).then_some(OperatorObstacle::InUse { by })
    }
}

/// Returns each pair as `namespace/name`, sorted.
fn full(names: &[(String, String)]) -> Vec<String> {
    let mut full: Vec<String> = names.iter().map(|(namespace, name)| format!("{namespace}/{name}")).collect();
    full.sort();
    full
}
