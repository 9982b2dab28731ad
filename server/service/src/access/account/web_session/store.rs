//! The tower-sessions `SessionStore` implementation.

use async_trait::async_trait;
use menagerie_core::error::Error;
use tower_sessions::{
    SessionStore,
    session::{Id, Record},
    session_store::{Error as SessionError, Result as SessionResult},
};
use tracing::warn;

use super::{WebSessions, backend_error, cache::Lookup, encode, storage_key};

#[async_trait]
impl SessionStore for WebSessions {
    async fn create(&self, record: &mut Record) -> SessionResult<()> {
        loop {
            let row = self.new_row(record)?;
            if self.store.create_session(&row).await.map_err(backend_error)? {
                self.cache.insert(row, self.clock.now()).await;
                return Ok(());
            }
            record.id = Id::default();
        }
    }

    /// Skips the write if the data is unchanged, because the session layer saves again after a
    /// handler has saved.
    async fn save(&self, record: &Record) -> SessionResult<()> {
        let key = storage_key(&record.id);
        let data = encode(record)?;
        if matches!(
            self.cache.find(&key, self.clock.now()).await,
            Lookup::Fresh(row) if row.data == data
        ) {
            return Ok(());
        }
        self.store.save_session(&key, &data).await.map_err(backend_error)?;
        self.cache.invalidate(&key).await;
        Ok(())
    }

    async fn load(&self, id: &Id) -> SessionResult<Option<Record>> {
        let key = storage_key(id);
        let Some(row) = self.find(key).await? else { return Ok(None) };
        let Ok(data) = rmp_serde::from_slice(&row.data) else {
            // The parser's message could quote the session's data.
            let cause = "its data is not understood";
            self.store.unreadable.record("web_session", hex::encode(&key[..8]), cause);
            return Err(SessionError::Decode(cause.into()));
        };
        Ok(Some(Record { id: *id, data, expiry_date: row.expires_at.to_datetime() }))
    }

    /// Ends a session on this replica immediately. If Postgres is unavailable, the row is deleted
    /// once it is back.
    async fn delete(&self, id: &Id) -> SessionResult<()> {
        let key = storage_key(id);
        self.cache.mark_signed_out(key).await;
        match self.store.delete_session(&key).await {
            Ok(()) => self.cache.mark_deleted(&key),
            Err(error) => warn!("ended a session in memory only: {}", Error::from(error).chain()),
        }
        Ok(())
    }
}
