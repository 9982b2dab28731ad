//! Web sessions, stored in Postgres behind a small cache.
//!
//! While Postgres is available, cached sessions are at most 30 seconds old. During an outage they
//! stay valid until they expire, so that signed-in users can go on reading.

mod cache;
mod store;

use menagerie_core::{
    clock::Clock,
    config::SessionConfig,
    error::{Error, Result},
};
use menagerie_store::{SessionRow, Store, session_key};
use serde_json::Value;
use tower_sessions::{
    session::{Id, Record},
    session_store::{Error as SessionError, Result as SessionResult},
};

use self::cache::{Lookup, SessionCache};
use super::User;

/// The key of the [`User`] in a session's data.
pub const USER_KEY: &str = "person";

/// An active session is extended only once that gains this much time, not on every request.
const EXTEND_AFTER_MS: i64 = 60_000;

/// All web sessions. Cloning is cheap.
#[derive(Clone, Debug)]
pub struct WebSessions {
    store: Store,
    clock: Clock,
    idle_ms: i64,
    max_age_ms: i64,
    cache: SessionCache,
}

impl WebSessions {
    pub(super) fn new(store: Store, clock: Clock, config: &SessionConfig) -> Self {
        let idle_ms = i64::from(config.idle_minutes) * 60_000;
        let max_age_ms = i64::from(config.longest_hours) * 3_600_000;
        Self { store, clock, idle_ms, max_age_ms, cache: SessionCache::new(max_age_ms) }
    }

    /// Marks all cached sessions as stale, because one may have been ended elsewhere.
    pub(super) fn mark_stale(&self) {
        self.cache.mark_stale(self.clock.now());
    }

    /// Returns `false` only if the session is known to have ended.
    pub(super) async fn is_live(&self, key: [u8; 32]) -> bool {
        !matches!(self.find(key).await, Ok(None))
    }

    /// Deletes expired sessions, and those that users signed out of while Postgres was unavailable.
    pub(super) async fn sweep(&self) -> Result<()> {
        for key in self.cache.pending_deletes() {
            self.store.delete_session(&key).await?;
            self.cache.mark_deleted(&key);
        }
        self.store.sweep_sessions(self.clock.now()).await?;
        Ok(())
    }

    /// Returns the session from the cache if it is fresh, otherwise from Postgres.
    async fn find(&self, key: [u8; 32]) -> SessionResult<Option<SessionRow>> {
        let now = self.clock.now();
        let cached = self.cache.find(&key, now).await;
        match cached {
            Lookup::SignedOut => return Ok(None),
            Lookup::Fresh(row) => return Ok(Some(row)),
            Lookup::Stale(_) | Lookup::Miss => {}
        }
        match self.cache.query_with_backoff(now, self.read(key)).await {
            Ok(Some(row)) => {
                self.cache.insert(row.clone(), now).await;
                Ok(Some(row))
            }
            Ok(None) => {
                self.cache.invalidate(&key).await;
                Ok(None)
            }
            Err(error) => match cached {
                Lookup::Stale(row) => Ok(Some(row)),
                _ => Err(backend_error(error)),
            },
        }
    }

    /// Reads the session from Postgres, and extends its idle timeout when due.
    async fn read(&self, key: [u8; 32]) -> menagerie_store::Result<Option<SessionRow>> {
        let now = self.clock.now();
        let Some(mut row) = self.store.find_session(&key, now).await? else { return Ok(None) };
        let new_expiry = now.plus_ms(self.idle_ms).min(row.ends_at);
        if new_expiry.ms() - row.expires_at.ms() > EXTEND_AFTER_MS {
            self.store.touch_session(&key, new_expiry).await?;
            row.expires_at = new_expiry;
        }
        Ok(Some(row))
    }

    fn new_row(&self, record: &Record) -> SessionResult<SessionRow> {
        let user = record.data.get(USER_KEY).cloned().unwrap_or(Value::Null);
        let user: User = serde_json::from_value(user)
            .map_err(|error| SessionError::Encode(error.to_string()))?;
        let now = self.clock.now();
        let ends_at = now.plus_ms(self.max_age_ms);
        Ok(SessionRow {
            key: storage_key(&record.id),
            account: user.account,
            data: encode(record)?,
            origin: user.origin,
            started_at: now,
            expires_at: now.plus_ms(self.idle_ms).min(ends_at),
            ends_at,
        })
    }
}

pub(super) fn storage_key(id: &Id) -> [u8; 32] {
    session_key(&id.0.to_le_bytes())
}

fn encode(record: &Record) -> SessionResult<Vec<u8>> {
    rmp_serde::to_vec(&record.data).map_err(|error| SessionError::Encode(error.to_string()))
}

fn backend_error(error: menagerie_store::Error) -> SessionError {
    SessionError::Backend(Error::from(error).chain())
}
