//! Caches the members' client reports across requests, so that open pages don't multiply the load
//! on an ensemble.

use std::{sync::Arc, time::Duration};

use menagerie_model::EnsembleName;
use moka::future::Cache;
use tokio::{
    sync::Mutex,
    time::{Instant, sleep_until},
};

use crate::boxed;

/// The shortest time between two fetches for one ensemble.
const MIN_INTERVAL: Duration = Duration::from_secs(1);
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);

type Slot<T> = Arc<Mutex<Option<(Instant, Arc<T>)>>>;

/// The last response of each ensemble, with the time at which its fetch began.
pub struct FetchCache<T>(Cache<EnsembleName, Slot<T>>);

impl<T: Send + Sync + 'static> Default for FetchCache<T> {
    fn default() -> Self {
        Self::new(IDLE_TIMEOUT)
    }
}

impl<T: Send + Sync + 'static> FetchCache<T> {
    pub fn new(idle_timeout: Duration) -> Self {
        Self(Cache::builder().time_to_idle(idle_timeout).build())
    }

    /// Returns a response whose fetch began at most `max_age` before this call. `fetch` gets the
    /// previous one.
    pub async fn get<F: Future<Output = T>>(
        &self,
        name: &EnsembleName,
        max_age: Duration,
        fetch: impl FnOnce(Option<Arc<T>>) -> F,
    ) -> Arc<T> {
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
        let previous = last.as_ref().map(|(_, previous)| previous.clone());
        let response = Arc::new(fetch(previous).await);
        *last = Some((began_at, response.clone()));
        response
    }

    /// Returns such a response without fetching one, or waiting for one.
    #[boxed]
    pub async fn peek(&self, name: &EnsembleName, max_age: Duration) -> Option<Arc<T>> {
        let slot = self.0.get(name).await?;
        let (began_at, response) = slot.try_lock().ok()?.clone()?;
        (began_at.elapsed() <= max_age).then_some(response)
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
        let get = |max_age| {
            cache.get(&name, max_age, |_| async { fetches.fetch_add(1, Ordering::SeqCst) + 1 })
        };
        assert!(
            join_all((0..50).map(|_| get(IDLE_TIMEOUT)))
                .await
                .iter()
                .all(|response| **response == 1)
        );
        assert_eq!(*get(Duration::ZERO).await, 2);
    }
}
