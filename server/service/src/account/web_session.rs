//! Web sessions, stored in Postgres behind a small cache.
//!
//! While Postgres is available, cached sessions are at most 30 seconds old. During an outage they stay valid until they expire, so that
//! signed-in users can go on reading.

mod memory;
mod store;

use memory::{Known, Memory};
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

use super::Person;

/// The key of the [`User`] in a session's data.
pub const PERSON: &str = "person";

/// An active session is extended only once that gains this much time, not on every request.
const PROLONG_AFTER_MS: i64 = 60_000;

/// All web sessions. Cloning is cheap.
#[derive(Clone, Debug)]
pub struct WebSessions {
    store: Store,
    clock: Clock,
    idle_ms: i64,
    longest_ms: i64,
    memory: Memory,
}

impl WebSessions {
    pub(super) fn new(store: Store, clock: Clock, config: &SessionConfig) -> Self {
        let idle_ms = i64::from(config.idle_minutes) * 60_000;
        let longest_ms = i64::from(config.longest_hours) * 3_600_000;
        Self { store, clock, idle_ms, longest_ms, memory: Memory::new(longest_ms) }
    }

    /// Marks all cached sessions as stale, because one may have been ended elsewhere.
    pub(super) fn stale(&self) {
        self.memory.stale(self.clock.now());
    }

    /// Returns `false` only if the session is known to have ended.
    pub(super) async fn is_live(&self, key: [u8; 32]) -> bool {
        !matches!(self.find(key).await, Ok(None))
    }

    /// Deletes expired sessions, and those that users signed out of while Postgres was unavailable.
    pub(super) async fn sweep(&self) -> Result<()> {
        for key in self.memory.left() {
            self.store.delete_session(&key).await?;
            self.memory.gone(&key);
        }
        self.store.sweep_sessions(self.clock.now()).await?;
        Ok(())
    }

    /// Returns the session from the cache if it is fresh, otherwise from Postgres.
    async fn find(&self, key: [u8; 32]) -> SessionResult<Option<SessionRow>> {
        let now = self.clock.now();
        let known = self.memory.find(&key, now).await;
        match known {
            Known::Left => return Ok(None),
            Known::Fresh(row) => return Ok(Some(row)),
            Known::Stale(_) | Known::Nothing => {}
        }
        match self.memory.unless_away(now, self.read(key)).await {
            Ok(Some(row)) => {
                self.memory.keep(row.clone(), now).await;
                Ok(Some(row))
            }
            Ok(None) => {
                self.memory.forget(&key).await;
                Ok(None)
            }
            Err(error) => match known {
                Known::Stale(row) => Ok(Some(row)),
                _ => Err(backend(error)),
            },
        }
    }

    /// Reads the session from Postgres, and extends its idle timeout when due.
    async fn read(&self, key: [u8; 32]) -> menagerie_store::Result<Option<SessionRow>> {
        let now = self.clock.now();
        let Some(mut row) = self.store.find_session(&key, now).await? else { return Ok(None) };
        let fresh_end = now.plus_ms(self.idle_ms).min(row.ends_at);
        if fresh_end.ms() - row.expires_at.ms() > PROLONG_AFTER_MS {
            self.store.touch_session(&key, fresh_end).await?;
            row.expires_at = fresh_end;
        }
        Ok(Some(row))
    }

    fn row(&self, record: &Record) -> SessionResult<SessionRow> {
        let person = record.data.get(PERSON).cloned().unwrap_or(Value::Null);
        let person: Person = serde_json::from_value(person).map_err(|error| SessionError::Encode(error.to_string()))?;
        let now = self.clock.now();
        let ends_at = now.plus_ms(self.longest_ms);
        Ok(SessionRow {
            key: key_of(&record.id),
            account: person.account,
            data: encode(record)?,
            origin: person.origin,
            started_at: now,
            expires_at: now.plus_ms(self.idle_ms).min(ends_at),
            ends_at,
        })
    }
}

pub(super) fn key_of(id: &Id) -> [u8; 32] {
    session_key(&id.0.to_le_bytes())
}

fn encode(record: &Record) -> SessionResult<Vec<u8>> {
    rmp_serde::to_vec(&record.data).map_err(|error| SessionError::Encode(error.to_string()))
}

fn backend(error: menagerie_store::Error) -> SessionError {
    SessionError::Backend(Error::from(error).chain())
}
