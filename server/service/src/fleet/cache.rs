//! A short-lived cache of fleet responses.
//!
//! A change wakes every open stream at once, and most of them show the same page to users with the
//! same permissions. API clients also poll the same list repeatedly. Each response is built once
//! for all of them.

use std::{collections::HashMap, hash::Hash, sync::Arc};

use menagerie_model::{Timestamp, access::Scope, clusters::ClusterState};
use menagerie_state::Revision;
use parking_lot::Mutex;

use crate::OpenOperations;

/// The lifetime of a response while only counters change. Streams send counters far less often.
const TTL_MS: i64 = 200;
/// The size at which the cache is cleared. More distinct responses are rarely needed at once, and
/// each holds up to 500 rows.
const MAX_ENTRIES: usize = 32;

/// A request, with the scopes that its caller may view.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CacheKey<K> {
    pub scopes: Vec<Scope>,
    pub request: K,
}

/// The state from which a response is built.
#[derive(Clone, Debug)]
pub struct Inputs {
    /// The status table's revision at the last change to more than a counter. Read before the rows.
    pub changed: Revision,
    pub open: OpenOperations,
    pub clusters: Vec<ClusterState>,
    pub now: Timestamp,
}

impl Inputs {
    /// Returns whether a response built from these inputs is still valid.
    fn is_valid_for(&self, current: &Inputs) -> bool {
        let same_operations = match (&self.open, &current.open) {
            (Some(a), Some(b)) => Arc::ptr_eq(a, b),
            (a, b) => a.is_none() && b.is_none(),
        };
        same_operations
            && self.changed == current.changed
            && self.clusters == current.clusters
            && current.now < self.now.plus_ms(TTL_MS)
    }
}

/// Cached responses of one kind. `V` should be cheap to clone.
#[derive(Debug)]
pub struct ResponseCache<K, V>(Mutex<HashMap<CacheKey<K>, (Inputs, V)>>);

impl<K, V> Default for ResponseCache<K, V> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<K: Eq + Hash, V: Clone> ResponseCache<K, V> {
    /// Returns the cached response, if it is valid for these inputs.
    pub fn find(&self, key: &CacheKey<K>, inputs: &Inputs) -> Option<V> {
        self.with_entries(|entries| {
            entries
                .get(key)
                .filter(|(built_from, _)| built_from.is_valid_for(inputs))
                .map(|(_, response)| response.clone())
        })
    }

    /// Returns the cached response, or builds it. Concurrent callers may each build it instead of
    /// waiting.
    pub fn get(
        &self,
        key: CacheKey<K>,
        inputs: Inputs,
        build: impl FnOnce(&CacheKey<K>, &Inputs) -> V,
    ) -> V {
        if let Some(response) = self.find(&key, &inputs) {
            return response;
        }
        let response = build(&key, &inputs);
        self.with_entries(|entries| {
            if entries.len() >= MAX_ENTRIES {
                entries.clear();
            }
            entries.insert(key, (inputs, response.clone()));
        });
        response
    }

    fn with_entries<T>(&self, f: impl FnOnce(&mut HashMap<CacheKey<K>, (Inputs, V)>) -> T) -> T {
        f(&mut self.0.lock())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn inputs(changed: Revision, ms: i64) -> Inputs {
        Inputs { changed, open: None, clusters: vec![], now: Timestamp::from_ms(ms) }
    }

    /// Returns whether a request misses a cache that holds a response for the whole fleet, built at
    /// revision 7 and time 0.
    fn is_rebuilt(scopes: Vec<Scope>, current: Inputs) -> bool {
        let cache = ResponseCache::default();
        cache.get(
            CacheKey { scopes: vec![Scope::Everything], request: "fleet" },
            inputs(7, 0),
            |_, _| false,
        );
        cache.get(CacheKey { scopes, request: "fleet" }, current, |_, _| true)
    }

    #[test]
    fn response_is_reused_within_ttl() {
        assert!(!is_rebuilt(vec![Scope::Everything], inputs(7, TTL_MS - 1)));
        assert!(is_rebuilt(vec![Scope::Everything], inputs(7, TTL_MS)));
    }

    #[test]
    fn new_revision_or_operations_invalidate_response() {
        assert!(is_rebuilt(vec![Scope::Everything], inputs(8, 1)));
        assert!(is_rebuilt(
            vec![Scope::Everything],
            Inputs { open: Some(Arc::default()), ..inputs(7, 1) }
        ));
    }

    #[test]
    fn response_is_not_shared_across_scopes() {
        assert!(is_rebuilt(vec![Scope::Cluster("alpha".into())], inputs(7, 1)));
        assert!(is_rebuilt(vec![], inputs(7, 1)));
    }
}
