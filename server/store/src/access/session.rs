//! Web sessions, keyed by the SHA-256 of their ID. Their content is opaque to the store.

use menagerie_model::Timestamp;
use sha2::{Digest, Sha256};
use sqlx::types::Uuid;

use crate::{Result, Store, error::run_query};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionRow {
    /// [`session_key`] of the id in the cookie.
    pub key: [u8; 32],
    /// The account that owns the session.
    pub account: Uuid,
    /// The encoded session record.
    pub data: Vec<u8>,
    /// The client address at sign-in.
    pub origin: String,
    /// When the user signed in.
    pub started_at: Timestamp,
    /// The idle expiry. Using the session extends it.
    pub expires_at: Timestamp,
    /// The absolute expiry.
    pub ends_at: Timestamp,
}

/// Hashes a session ID into its storage key, so that a copy of the database contains no usable
/// cookie value.
pub fn session_key(id: &[u8]) -> [u8; 32] {
    Sha256::digest(id).into()
}

impl Store {
    /// Inserts a session. Returns `false` if the key is taken.
    pub async fn create_session(&self, row: &SessionRow) -> Result<bool> {
        let query = sqlx::query!(
            "insert into web_session (id_hash, account, data, origin, started_at, expires_at,
               ends_at)
             values ($1, $2, $3, $4, $5, $6, $7) on conflict do nothing",
            &row.key[..],
            row.account,
            row.data,
            row.origin,
            row.started_at.to_datetime(),
            row.expires_at.to_datetime(),
            row.ends_at.to_datetime(),
        );
        Ok(run_query("record a session", query.execute(&self.pool)).await?.rows_affected() == 1)
    }

    /// Returns the session, unless it has expired or its account is disabled.
    pub async fn find_session(&self, key: &[u8; 32], now: Timestamp) -> Result<Option<SessionRow>> {
        let row = sqlx::query!(
            "select s.account, s.data, s.origin, s.started_at, s.expires_at, s.ends_at
             from web_session s join account a on a.id = s.account
             where s.id_hash = $1 and s.expires_at > $2 and a.disabled_at is null",
            &key[..],
            now.to_datetime(),
        );
        let row = run_query("read a session", row.fetch_optional(&self.pool)).await?;
        Ok(row.map(|row| SessionRow {
            key: *key,
            account: row.account,
            data: row.data,
            origin: row.origin,
            started_at: row.started_at.into(),
            expires_at: row.expires_at.into(),
            ends_at: row.ends_at.into(),
        }))
    }

    /// Replaces a session's data.
    pub async fn save_session(&self, key: &[u8; 32], data: &[u8]) -> Result<()> {
        let query =
            sqlx::query!("update web_session set data = $2 where id_hash = $1", &key[..], data);
        run_query("save a session", query.execute(&self.pool)).await.map(drop)
    }

    /// Extends a session's idle expiry, but never past its absolute expiry.
    pub async fn touch_session(&self, key: &[u8; 32], expires_at: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "update web_session set expires_at = greatest(expires_at, least($2, ends_at))
             where id_hash = $1",
            &key[..],
            expires_at.to_datetime()
        );
        run_query("extend a session", query.execute(&self.pool)).await.map(drop)
    }

    /// Ends a session.
    pub async fn delete_session(&self, key: &[u8; 32]) -> Result<()> {
        let query = sqlx::query!("delete from web_session where id_hash = $1", &key[..]);
        run_query("end a session", query.execute(&self.pool)).await.map(drop)
    }

    /// Returns up to 100 unexpired sessions of an account, newest first.
    pub async fn account_sessions(&self, account: Uuid, now: Timestamp) -> Result<Vec<SessionRow>> {
        let rows = sqlx::query!(
            "select id_hash, data, origin, started_at, expires_at, ends_at
             from web_session where account = $1 and expires_at > $2 order by started_at desc
             limit 100",
            account,
            now.to_datetime(),
        );
        let rows = run_query("read the sessions of an account", rows.fetch_all(&self.pool)).await?;
        let sessions = rows.into_iter().filter_map(|row| {
            Some(SessionRow {
                key: row.id_hash.try_into().ok()?,
                account,
                data: row.data,
                origin: row.origin,
                started_at: row.started_at.into(),
                expires_at: row.expires_at.into(),
                ends_at: row.ends_at.into(),
            })
        });
        Ok(sessions.collect())
    }

    /// Deletes expired sessions and returns their number.
    pub async fn sweep_sessions(&self, now: Timestamp) -> Result<u64> {
        let query =
            sqlx::query!("delete from web_session where expires_at <= $1", now.to_datetime());
        Ok(run_query("remove expired sessions", query.execute(&self.pool)).await?.rows_affected())
    }
}
