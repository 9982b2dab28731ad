//! Detects operators that would watch the same namespaces. Both would reconcile the same objects, unaware of each other.

use serde::{Deserialize, Serialize};

use super::{OperatorFacts, OperatorRow, OperatorSpec, watched};

/// An existing operator that overlaps with a new one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActsToo {
    /// `namespace/name`.
    pub operator: String,
    /// The namespaces that both would watch. Empty means all.
    pub namespaces: Vec<String>,
    /// Whether its pods run in the same namespace. Operators there share one lock whatever they watch, so only one of them acts.
    #[serde(default)]
    pub shares_lock: bool,
}

impl OperatorFacts {
    /// Returns the operators that overlap with a new one.
    ///
    /// An overlap doesn't block, because the only way to replace an operator is to create its successor first.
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

/// Intersects two namespace lists, where an empty list means all. Returns `None` if they are disjoint.
fn both(one: &[String], other: &[String]) -> Option<Vec<String>> {
    match (one, other) {
        ([], same) | (same, []) => Some(same.to_vec()),
        _ => {
            Some(one.iter().filter(|namespace| other.contains(namespace)).cloned().collect()).filter(|both: &Vec<String>| !both.is_empty())
        }
    }
}
