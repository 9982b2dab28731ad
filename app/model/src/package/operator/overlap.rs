//! Detects operators that would watch the same namespaces. Both would reconcile the same objects, unaware of each other.

use serde::{Deserialize, Serialize};

use super::{OperatorFacts, OperatorRow, OperatorSpec, parse_watch_namespaces};

/// An existing operator that overlaps with a new one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorOverlap {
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
    pub(super) fn overlaps(&self, spec: &OperatorSpec) -> Vec<OperatorOverlap> {
        let new_watches = parse_watch_namespaces(spec.watch.as_deref().unwrap_or_default());
        let existing = self.operators.iter().filter(|row| !row.is_deleting);
        let conflict = |row: &OperatorRow| {
            let shares_lock = row.namespace == spec.namespace;
            let namespaces = intersect(&new_watches, &row.watches).or_else(|| shares_lock.then(|| row.watches.clone()))?;
            Some(OperatorOverlap { operator: row.qualified_name(), namespaces, shares_lock })
        };
        existing.filter_map(conflict).collect()
    }
}

/// Intersects two namespace lists, where an empty list means all. Returns `None` if they are disjoint.
fn intersect(left: &[String], right: &[String]) -> Option<Vec<String>> {
    match (left, right) {
        ([], same) | (same, []) => Some(same.to_vec()),
        _ => Some(left.iter().filter(|namespace| right.contains(namespace)).cloned().collect())
            .filter(|common: &Vec<String>| !common.is_empty()),
    }
}
