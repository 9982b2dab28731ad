//! Operators that would act in the same namespaces: each carries out what is declared there, and neither knows of the other.

use serde::{Deserialize, Serialize};

use super::{OperatorFacts, OperatorRow, OperatorSpec, watched};

/// An operator that acts already where a new one would.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActsToo {
    /// `namespace/name`.
    pub operator: String,
    /// Where both would act; none for all namespaces.
    pub namespaces: Vec<String>,
    /// Whether its pods run in the same namespace. Operators there share one lock whatever they watch, so only one of them acts.
    #[serde(default)]
    pub shares_lock: bool,
}

impl OperatorFacts {
    /// Those that act where a new one would. No obstacle: an operator is only replaced by making the next one first.
    pub(super) fn beside(&self, spec: &OperatorSpec) -> Vec<ActsToo> {
        let wanted = watched(spec.watch.as_deref().unwrap_or_default());
        let there = self.operators.iter().filter(|row| !row.is_leaving);
        let conflict = |row: &OperatorRow| {
            let shares_lock = row.namespace == spec.namespace;
            let namespaces = both(&wanted, &row.watches).or_else(|| shares_lock.then(|| row.watches.clone()))?;
            Some(ActsToo { operator: row.full(), namespaces, shares_lock })
        };
        there.filter_map(conflict).collect()
    }
}

/// The namespaces that both lists name, where none means all; `None` where they have none in common.
fn both(one: &[String], other: &[String]) -> Option<Vec<String>> {
    match (one, other) {
        ([], same) | (same, []) => Some(same.to_vec()),
        _ => {
            Some(one.iter().filter(|namespace| other.contains(namespace)).cloned().collect()).filter(|both: &Vec<String>| !both.is_empty())
        }
    }
}
