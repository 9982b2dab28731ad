//! A short-lived cache of fleet responses.
//!
//! A change wakes every open stream at once, and most of them show the same page to users with the same permissions. API clients also poll
//! the same list repeatedly. Each response is built once for all of them.

use std::{
    collections::HashMap,
    hash::Hash,
    sync::{Arc, Mutex, PoisonError},
};

use menagerie_model::{Timestamp, access::Scope, fleet::ClusterState};
use menagerie_state::Revision;

use crate::OpenOperations;

/// The lifetime of a response while only counters change. Streams send counters far less often.
const STANDS_MS: i64 = 200;
/// The size at which the cache is cleared. More distinct responses are rarely needed at once, and each holds up to 500 rows.
const KEPT: usize = 32;

/// A request, with the scopes that its caller may view.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Asked<K> {
    pub scopes: Vec<Scope>,
    pub what: K,
}

/// The state from which a response is built.
#[derive(Clone, Debug)]
pub struct Ground {
    /// The status table's revision at the last change to more than a counter. Read before the rows.
    pub changed: Revision,
    pub open: OpenOperations,
    pub clusters: Vec<ClusterState>,
    pub now: Timestamp,
}

impl Ground {
    /// Returns whether a response built from these inputs is still valid.
    fn holds(&self, on: &Ground) -> bool {
        let same_operations = match (&self.open, &on.open) {
            (Some(a), Some(b)) => Arc::ptr_eq(a, b),
            (a, b) => a.is_none() && b.is_none(),
        };
        same_operations && self.changed == on.changed && self.clusters == on.clusters && on.now < self.now.plus_ms(STANDS_MS)
    }
}

/// Cached responses of one kind. `V` should be cheap to clone.
#[derive(Debug)]
pub struct Recent<K, V>(Mutex<HashMap<Asked<K>, (Ground, V)>>);

impl<K, V> Default for Recent<K, V> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<K: Eq + Hash, V: Clone> Recent<K, V> {
    /// Returns the cached response, or builds it. Concurrent callers may each build it instead of waiting.
    pub fn get(&self, asked: Asked<K>, ground: Ground, make: impl FnOnce(&Asked<K>, &Ground) -> V) -> V {
        let made = self.lock(|kept| kept.get(&asked).filter(|(of, _)| of.holds(&ground)).map(|(_, answer)| answer.clone()));
        if let Some(answer) = made {
            return answer;
        }
        let answer = make(&asked, &ground);
        self.lock(|kept| {
            if kept.len() >= KEPT {
                kept.clear();
            }
            kept.insert(asked, (ground, answer.clone()));
        });
        answer
    }

    // Entries are inserted whole, so a poisoned lock is safe to use.
    fn lock<T>(&self, look: impl FnOnce(&mut HashMap<Asked<K>, (Ground, V)>) -> T) -> T {
        look(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ground(changed: Revision, ms: i64) -> Ground {
        Ground { changed, open: None, clusters: vec![], now: Timestamp::from_ms(ms) }
    }

    /// Returns whether a request misses a cache that holds a response for the whole fleet, built at revision 7 and time 0.
    fn is_made(scopes: Vec<Scope>, on: Ground) -> bool {
        let recent = Recent::default();
        recent.get(Asked { scopes: vec![Scope::Everything], what: "fleet" }, ground(7, 0), |_, _| false);
        recent.get(Asked { scopes, what: "fleet" }, on, |_, _| true)
    }

    #[test]
    fn response_is_reused_within_ttl() {
        assert!(!is_made(vec![Scope::Everything], ground(7, STANDS_MS - 1)));
        assert!(is_made(vec![Scope::Everything], ground(7, STANDS_MS)));
    }

    #[test]
    fn new_revision_or_operations_invalidate_response() {
        assert!(is_made(vec![Scope::Everything], ground(8, 1)));
        assert!(is_made(vec![Scope::Everything], Ground { open: Some(Arc::default()), ..ground(7, 1) }));
    }

    #[test]
    fn response_is_not_shared_across_scopes() {
        assert!(is_made(vec![Scope::Cluster("alpha".into())], ground(7, 1)));
        assert!(is_made(vec![], ground(7, 1)));
    }
}
