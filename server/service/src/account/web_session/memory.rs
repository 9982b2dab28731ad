//! This replica's session cache, which also tracks whether Postgres is available. It is bounded: an eviction costs a query, never a
//! sign-out.

use std::{
    collections::HashSet,
    future::Future,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicI64, Ordering},
    },
    time::Duration,
};

use menagerie_model::Timestamp;
use menagerie_store::{Error, Result, SessionRow};
use moka::future::Cache;

/// The age at which a cached session is read again.
const FRESH_MS: i64 = 30_000;
/// The time for which Postgres is skipped after it failed to respond.
const AWAY_MS: i64 = 5_000;
/// Short, because a page must not wait long for a session that is also cached.
const PATIENCE: Duration = Duration::from_millis(1_500);
const CAPACITY: u64 = 10_000;

type Key = [u8; 32];

/// The result of a cache lookup.
#[derive(Debug)]
pub(super) enum Known {
    Nothing,
    Left,
    /// Read recently, or Postgres is unavailable.
    Fresh(SessionRow),
    /// Valid unless Postgres says otherwise.
    Stale(SessionRow),
}

#[derive(Clone, Debug)]
enum Entry {
    Left,
    Read { row: Arc<SessionRow>, at: Timestamp },
}

#[derive(Clone, Debug)]
pub(super) struct Memory {
    entries: Cache<Key, Entry>,
    /// Signed-out sessions that are still in Postgres.
    left: Arc<Mutex<HashSet<Key>>>,
    away_until_ms: Arc<AtomicI64>,
    /// Sessions read up to this time may have been ended since.
    stale_until_ms: Arc<AtomicI64>,
}

impl Memory {
    pub(super) fn new(longest_ms: i64) -> Self {
        let longest = Duration::from_millis(longest_ms.unsigned_abs());
        let entries = Cache::builder().max_capacity(CAPACITY).time_to_live(longest).build();
        Self { entries, left: Arc::default(), away_until_ms: Arc::default(), stale_until_ms: Arc::default() }
    }

    pub(super) async fn find(&self, key: &Key, now: Timestamp) -> Known {
        match self.entries.get(key).await {
            None => Known::Nothing,
            Some(Entry::Left) => Known::Left,
            // Another replica may have extended it, so Postgres must decide.
            Some(Entry::Read { row, .. }) if row.expires_at <= now => Known::Nothing,
            Some(Entry::Read { row, at }) if self.is_fresh(at, now) => Known::Fresh((*row).clone()),
            Some(Entry::Read { row, .. }) if self.is_away(now) => Known::Fresh((*row).clone()),
            Some(Entry::Read { row, .. }) => Known::Stale((*row).clone()),
        }
    }

    /// Marks everything cached so far as stale.
    pub(super) fn stale(&self, now: Timestamp) {
        self.stale_until_ms.store(now.ms(), Ordering::Relaxed);
    }

    fn is_fresh(&self, at: Timestamp, now: Timestamp) -> bool {
        now.ms() - at.ms() < FRESH_MS && at.ms() > self.stale_until_ms.load(Ordering::Relaxed)
    }

    pub(super) async fn keep(&self, row: SessionRow, now: Timestamp) {
        let entry = Entry::Read { row: Arc::new(row.clone()), at: now };
        // A sign-out during the read takes precedence.
        self.entries.entry(row.key).and_upsert_with(async |old| keep_left(old.map(|e| e.into_value()), entry)).await;
    }

    pub(super) async fn forget(&self, key: &Key) {
        self.entries.invalidate(key).await;
    }

    pub(super) async fn leave(&self, key: Key) {
        self.entries.insert(key, Entry::Left).await;
        self.left.lock().unwrap_or_else(PoisonError::into_inner).insert(key);
    }

    pub(super) fn gone(&self, key: &Key) {
        self.left.lock().unwrap_or_else(PoisonError::into_inner).remove(key);
    }

    pub(super) fn left(&self) -> Vec<Key> {
        self.left.lock().unwrap_or_else(PoisonError::into_inner).iter().copied().collect()
    }

    /// Runs the query with a timeout, unless Postgres was unavailable a moment ago.
    pub(super) async fn unless_away<T>(&self, now: Timestamp, question: impl Future<Output = Result<T>>) -> Result<T> {
        if self.is_away(now) {
            return Err(Error::away("read a session"));
        }
        let answer = tokio::time::timeout(PATIENCE, question).await.unwrap_or_else(|_| Err(Error::away("read a session in time")));
        if answer.as_ref().is_err_and(Error::is_away) {
            self.away_until_ms.store(now.ms() + AWAY_MS, Ordering::Relaxed);
        }
        answer
    }

    fn is_away(&self, now: Timestamp) -> bool {
        now.ms() < self.away_until_ms.load(Ordering::Relaxed)
    }
}

fn keep_left(old: Option<Entry>, new: Entry) -> Entry {
    match old {
        Some(Entry::Left) => Entry::Left,
        _ => new,
    }
}
