//! Caches the members' client reports across requests, so that open pages don't multiply the load on an ensemble.

use std::{sync::Arc, time::Duration};

use menagerie_model::EnsembleName;
use moka::future::Cache;
use tokio::{
    sync::Mutex,
    time::{Instant, sleep_until},
};

/// The shortest time between two fetches for one ensemble.
const MIN_INTERVAL: Duration = Duration::from_secs(1);
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);

type Slot<T> = Arc<Mutex<Option<(Instant, Arc<T>)>>>;

/// The last response of each ensemble, with the time at which its fetch began.
pub struct FetchCache<T>(Cache<EnsembleName, Slot<T>>);

impl<T: Send + Sync + 'static> Default for FetchCache<T> {
    fn default() -> Self {
        Self(Cache::builder().time_to_idle(IDLE_TIMEOUT).build())
    }
}

impl<T: Send + Sync + 'static> FetchCache<T> {
    /// Returns a response whose fetch began at most `max_age` before this call.
    pub async fn get(&self, name: &EnsembleName, max_age: Duration, fetch: impl Future<Output = T>) -> Arc<T> {
        let requested_at = Instant::now();
        let slot = self.0.get_with_by_ref(name, async { Slot::default() }).await;
        let mut last = slot.lock().await;
        if let Some((began_at, response)) = &*last {
            if *began_at + max_age >= requested_at {
                return response.clone();
            }
            sleep_until(*began_at + MIN_INTERVAL).await;
        }
        let began_at = Instant::now();
        last.insert((began_at, Arc::new(fetch.await))).1.clone()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU32, Ordering};

    use futures::future::join_all;

    use super::*;

    #[tokio::test]
    async fn requests_share_a_fetch_within_max_age() {
        let cache = FetchCache::default();
        let name = EnsembleName::new("a", "b", "c");
        let fetches = AtomicU32::new(0);
        let get = |max_age| cache.get(&name, max_age, async { fetches.fetch_add(1, Ordering::SeqCst) + 1 });
        assert!(join_all((0..50).map(|_| get(IDLE_TIMEOUT))).await.iter().all(|response| **response == 1));
        assert_eq!(*get(Duration::ZERO).await, 2);
    }
}
