//! The filters of the fleet page, parsed from the query string. Unrecognised values don't filter
//! anything.

use std::sync::Arc;

use menagerie_model::{EnsembleName, EnsembleStatus, Health, ensemble::driver::DriverKind};
use menagerie_view::fleet::FleetQuery;

use super::Operations;

/// The minimum Jaro-Winkler similarity (0 to 1) for suggesting a name.
const MIN_SIMILARITY: f64 = 0.75;

/// The conditions that a row must meet.
pub struct Filter<'a> {
    terms: Vec<String>,
    health: Option<Health>,
    cluster: &'a str,
    namespace: &'a str,
    driver: Option<DriverKind>,
    version: &'a str,
    size: Option<u16>,
    running: bool,
}

impl<'a> Filter<'a> {
    pub fn from_query(query: &'a FleetQuery) -> Self {
        Self {
            terms: query.q.to_lowercase().split_whitespace().map(str::to_owned).collect(),
            health: query.health.parse::<Health>().ok(),
            cluster: &query.cluster,
            namespace: &query.namespace,
            driver: query.driver.parse::<DriverKind>().ok(),
            version: &query.version,
            size: query.size.parse().ok(),
            running: query.operation == "running",
        }
    }

    /// Returns whether an ensemble matches. Reads only the fields being filtered, because most of a
    /// thousand rows aren't in the CPU cache.
    pub fn matches(&self, status: &EnsembleStatus, operations: Operations<'_>) -> bool {
        self.health.is_none_or(|health| health == status.health)
            && field_matches(self.cluster, &status.name.cluster)
            && field_matches(self.namespace, &status.name.namespace)
            && self.driver.is_none_or(|driver| driver == status.driver)
            && (self.version.is_empty() || status.version.as_deref() == Some(self.version))
            && self.size.is_none_or(|size| size == status.quorum.voters)
            && (!self.running || super::is_changing(status, operations))
            && self.terms.iter().all(|term| contains_term(status, term))
    }

    /// Returns whether an ensemble matches on the fleet page, whose health filter excludes
    /// ensembles in maintenance.
    pub fn matches_on_page(&self, status: &EnsembleStatus, operations: Operations<'_>) -> bool {
        (self.health.is_none() || status.maintenance.is_none()) && self.matches(status, operations)
    }

    /// Returns the name most similar to the search terms, if any is similar enough.
    pub fn nearest(&self, statuses: &[Arc<EnsembleStatus>]) -> Option<EnsembleName> {
        statuses
            .iter()
            .map(|status| (self.similarity(&status.name), &status.name))
            .filter(|(similarity, _)| *similarity >= MIN_SIMILARITY)
            .max_by(|(a, _), (b, _)| a.total_cmp(b))
            .map(|(_, name)| name.clone())
    }

    /// Returns the best similarity of any term to the name or the namespace.
    fn similarity(&self, name: &EnsembleName) -> f64 {
        let mut best: f64 = 0.0;
        for term in &self.terms {
            for part in [&name.name, &name.namespace] {
                best = best.max(strsim::jaro_winkler(term, part));
            }
        }
        best
    }
}

/// Returns whether a lower-case term occurs in the name of the ensemble, its namespace, a pod or a
/// node.
fn contains_term(status: &EnsembleStatus, term: &str) -> bool {
    let has = |text: &str| text.to_lowercase().contains(term);
    has(&status.name.name)
        || has(&status.name.namespace)
        || status.members.iter().any(|m| {
            has(&m.pod) || m.facts.as_ref().and_then(|f| f.node.as_deref()).is_some_and(has)
        })
}

fn field_matches(expected: &str, value: &str) -> bool {
    expected.is_empty() || expected == value
}
