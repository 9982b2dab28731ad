//! The filters of the fleet page, parsed from the query string. Unrecognised values don't filter anything.

use std::sync::Arc;

use menagerie_model::{EnsembleName, EnsembleStatus, Health, ensemble::driver::DriverKind, fleet::FleetQuery};

use super::Operations;

/// The minimum Jaro-Winkler similarity (0 to 1) for suggesting a name.
const LIKENESS: f64 = 0.75;

/// The conditions that a row must meet.
pub struct Filter<'a> {
    words: Vec<String>,
    health: Option<Health>,
    cluster: &'a str,
    namespace: &'a str,
    driver: Option<DriverKind>,
    version: &'a str,
    size: Option<u16>,
    running: bool,
}

impl<'a> Filter<'a> {
    pub fn read(query: &'a FleetQuery) -> Self {
        Self {
            words: query.q.to_lowercase().split_whitespace().map(str::to_owned).collect(),
            health: Health::from_key(&query.health),
            cluster: &query.cluster,
            namespace: &query.namespace,
            driver: DriverKind::from_key(&query.driver),
            version: &query.version,
            size: query.size.parse().ok(),
            running: query.operation == "running",
        }
    }

    /// Returns whether an ensemble matches. Reads only the fields being filtered, because most of a thousand rows aren't in the CPU cache.
    pub fn takes(&self, status: &EnsembleStatus, operations: Operations<'_>) -> bool {
        let named = |wanted: &str, value: &str| wanted.is_empty() || wanted == value;
        self.health.is_none_or(|health| health == status.health)
            && named(self.cluster, &status.name.cluster)
            && named(self.namespace, &status.name.namespace)
            && self.driver.is_none_or(|driver| driver == status.driver)
            && (self.version.is_empty() || status.version.as_deref() == Some(self.version))
            && self.size.is_none_or(|size| size == status.quorum.voters)
            && (!self.running || super::changes(status, operations))
            && self.words.iter().all(|word| has_word(status, word))
    }

    /// Returns whether an ensemble matches on the fleet page, whose health filter excludes ensembles in maintenance.
    pub fn shows(&self, status: &EnsembleStatus, operations: Operations<'_>) -> bool {
        (self.health.is_none() || status.underway.is_none()) && self.takes(status, operations)
    }

    /// Returns the name most similar to the search terms, if any is similar enough.
    pub fn nearest(&self, statuses: &[Arc<EnsembleStatus>]) -> Option<EnsembleName> {
        let likeness = |name: &EnsembleName| {
            let of = |word: &String| {
                [name.name.as_str(), name.namespace.as_str()].into_iter().map(|part| strsim::jaro_winkler(word, part)).fold(0.0, f64::max)
            };
            self.words.iter().map(of).fold(0.0, f64::max)
        };
        statuses
            .iter()
            .map(|status| (likeness(&status.name), &status.name))
            .filter(|(likeness, _)| *likeness >= LIKENESS)
            .max_by(|(a, _), (b, _)| a.total_cmp(b))
            .map(|(_, name)| name.clone())
    }
}

/// Returns whether a lower-case term occurs in the name of the ensemble, its namespace, a pod or a node.
fn has_word(status: &EnsembleStatus, word: &str) -> bool {
    let has = |text: &str| text.to_lowercase().contains(word);
    has(&status.name.name)
        || has(&status.name.namespace)
        || status.members.iter().any(|m| has(&m.pod) || m.facts.as_ref().and_then(|f| f.node.as_deref()).is_some_and(has))
}
