//! This replica's session cache, which also tracks whether Postgres is available. It is bounded: an
//! eviction costs a query, never a sign-out.

use std::{
    collections::HashSet,
    future::Future,
    sync::{
        Arc,
        atomic::{AtomicI64, Ordering},
    },
    time::Duration,
};

use menagerie_model::Timestamp;
use menagerie_store::{Error, Result, SessionRow};
use moka::future::Cache;
use parking_lot::Mutex;

/// The age at which a cached session is read again.
const FRESH_MS: i64 = 30_000;
/// The time for which Postgres is skipped after it failed to respond.
const BACKOFF_MS: i64 = 5_000;
/// Short, because a page must not wait long for a session that is also cached.
const QUERY_TIMEOUT: Duration = Duration::from_millis(1_500);
const CAPACITY: u64 = 10_000;

type Key = [u8; 32];

/// The result of a cache lookup.
#[derive(Debug)]
pub(super) enum Lookup {
    Miss,
    SignedOut,
    /// Read recently, or Postgres is unavailable.
    Fresh(SessionRow),
    /// Valid unless Postgres says otherwise.
    Stale(SessionRow),
}

#[derive(Clone, Debug)]
enum Entry {
    SignedOut,
    Loaded { row: Arc<SessionRow>, at: Timestamp },
}

#[derive(Clone, Debug)]
pub(super) struct SessionCache {
    entries: Cache<Key, Entry>,
    /// Signed-out sessions that are still in Postgres.
    pending_deletes: Arc<Mutex<HashSet<Key>>>,
    backoff_until_ms: Arc<AtomicI64>,
    /// Sessions read up to this time may have been ended since.
    stale_until_ms: Arc<AtomicI64>,
}

impl SessionCache {
    pub(super) fn new(max_age_ms: i64) -> Self {
        let max_age = Duration::from_millis(max_age_ms.unsigned_abs());
        let entries = Cache::builder().max_capacity(CAPACITY).time_to_live(max_age).build();
        Self {
            entries,
            pending_deletes: Arc::default(),
            backoff_until_ms: Arc::default(),
            stale_until_ms: Arc::default(),
        }
    }

    pub(super) async fn find(&self, key: &Key, now: Timestamp) -> Lookup {
        match self.entries.get(key).await {
            None => Lookup::Miss,
            Some(Entry::SignedOut) => Lookup::SignedOut,
            // Another replica may have extended it, so Postgres must decide.
            Some(Entry::Loaded { row, .. }) if row.expires_at <= now => Lookup::Miss,
            Some(Entry::Loaded { row, at }) if self.is_fresh(at, now) => {
                Lookup::Fresh((*row).clone())
            }
            Some(Entry::Loaded { row, .. }) if self.is_backing_off(now) => {
                Lookup::Fresh((*row).clone())
            }
            Some(Entry::Loaded { row, .. }) => Lookup::Stale((*row).clone()),
        }
    }

    /// Marks everything cached so far as stale.
    pub(super) fn mark_stale(&self, now: Timestamp) {
        self.stale_until_ms.store(now.ms(), Ordering::Relaxed);
    }

    fn is_fresh(&self, at: Timestamp, now: Timestamp) -> bool {
        now.ms() - at.ms() < FRESH_MS && at.ms() > self.stale_until_ms.load(Ordering::Relaxed)
    }

    pub(super) async fn insert(&self, row: SessionRow, now: Timestamp) {
        let entry = Entry::Loaded { row: Arc::new(row.clone()), at: now };
        // A sign-out during the read takes precedence.
        self.entries
            .entry(row.key)
            .and_upsert_with(async |old| preserve_sign_out(old.map(|e| e.into_value()), entry))
            .await;
    }

    pub(super) async fn invalidate(&self, key: &Key) {
        self.entries.invalidate(key).await;
    }

    pub(super) async fn mark_signed_out(&self, key: Key) {
        self.entries.insert(key, Entry::SignedOut).await;
        self.pending_deletes.lock().insert(key);
    }

    pub(super) fn mark_deleted(&self, key: &Key) {
        self.pending_deletes.lock().remove(key);
    }

    pub(super) fn pending_deletes(&self) -> Vec<Key> {
        self.pending_deletes.lock().iter().copied().collect()
    }

    /// Runs the query with a timeout, unless Postgres was unavailable a moment ago.
    pub(super) async fn query_with_backoff<T>(
        &self,
        now: Timestamp,
        query: impl Future<Output = Result<T>>,
    ) -> Result<T> {
        if self.is_backing_off(now) {
            return Err(Error::unavailable("read a session"));
        }
        let result = tokio::time::timeout(QUERY_TIMEOUT, query)
            .await
            .unwrap_or_else(|_| Err(Error::unavailable("read a session in time")));
        if result.as_ref().is_err_and(Error::is_unavailable) {
            self.backoff_until_ms.store(now.ms() + BACKOFF_MS, Ordering::Relaxed);
        }
        result
    }

    fn is_backing_off(&self, now: Timestamp) -> bool {
        now.ms() < self.backoff_until_ms.load(Ordering::Relaxed)
    }
}

fn preserve_sign_out(old: Option<Entry>, new: Entry) -> Entry {
    match old {
        Some(Entry::SignedOut) => Entry::SignedOut,
        _ => new,
    }
}
