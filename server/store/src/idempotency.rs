//! Responses stored under the caller's idempotency key, so that a retried request runs only once.

use menagerie_model::{OperationId, Timestamp, requests::RequestId};
use sqlx::types::Uuid;

use super::{Result, Store, error::run_query, sanitize_text};

/// How long a key stays bound to its request.
const RETENTION_MS: i64 = 86_400_000;
/// The time after which a request without a response is assumed to have died with its replica, so
/// that a retry may run.
const ABANDONED_AFTER_MS: i64 = 60_000;
/// The time within which a request that has started an operation responds, unless it has died.
const RESPONSE_GRACE_MS: i64 = 2_000;

/// The state of an idempotency key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyState {
    /// The key was free, so this request should run.
    Acquired,
    /// The same request is still running.
    InProgress,
    /// The same request started this operation, but its response was never stored.
    OperationStarted(OperationId),
    /// The same request filed this change request, but its response was never stored.
    RequestFiled(RequestId),
    /// The same request has completed with this response.
    Completed(StoredResponse),
    /// The key belongs to a different request.
    Mismatch,
}

/// An HTTP response to replay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredResponse {
    pub status: u16,
    pub content_type: Option<String>,
    /// The `Location` header.
    pub location: Option<String>,
    pub body: String,
}

impl Store {
    /// Acquires a key for a request, or returns its state if it is in use.
    pub async fn acquire_idempotency_key(
        &self,
        account: Uuid,
        key: &str,
        hash: &[u8; 32],
        request_id: &str,
        now: Timestamp,
    ) -> Result<KeyState> {
        let key = sanitize_text(key, 200);
        let query = sqlx::query!(
            "insert into idempotency_key as kept (account, key, request_hash, taken_at, request_id)
             values ($1, $2, $3, $4, $7)
             on conflict (account, key) do update
             set request_hash = $3, taken_at = $4, request_id = $7, status = null,
               content_type = null, location = null, body = null
             where kept.taken_at < $5 or (kept.status is null and kept.taken_at < $6
                and not exists (select from operation where operation.request_id = kept.request_id)
                and not exists (select from change_request
                  where change_request.request_id = kept.request_id))",
            account,
            key,
            &hash[..],
            now.to_datetime(),
            now.plus_ms(-RETENTION_MS).to_datetime(),
            now.plus_ms(-ABANDONED_AFTER_MS).to_datetime(),
            request_id,
        );
        if run_query("acquire an idempotency key", query.execute(&self.pool)).await?.rows_affected()
            == 1
        {
            return Ok(KeyState::Acquired);
        }
        let row = sqlx::query!(
            "select request_hash, status, content_type, location, body,
                (select id from operation where operation.request_id = kept.request_id
                  and kept.taken_at < $3) as begun,
                (select id from change_request where change_request.request_id = kept.request_id
                  and kept.taken_at < $3) as filed
             from idempotency_key as kept where account = $1 and key = $2",
            account,
            key,
            now.plus_ms(-RESPONSE_GRACE_MS).to_datetime(),
        );
        let row = run_query("read an idempotency key", row.fetch_optional(&self.pool)).await?;
        Ok(match row {
            None => KeyState::InProgress,
            Some(row) if row.request_hash != hash => KeyState::Mismatch,
            Some(row) => match row.status {
                None => match (row.begun, row.filed) {
                    (Some(id), _) => KeyState::OperationStarted(OperationId(id.to_string())),
                    (None, Some(id)) => KeyState::RequestFiled(RequestId(id.to_string())),
                    (None, None) => KeyState::InProgress,
                },
                Some(status) => KeyState::Completed(StoredResponse {
                    status: status as u16,
                    content_type: row.content_type,
                    location: row.location,
                    body: row.body.unwrap_or_default(),
                }),
            },
        })
    }

    /// Stores a request's response under its key.
    pub async fn save_response(
        &self,
        account: Uuid,
        key: &str,
        response: &StoredResponse,
    ) -> Result<()> {
        let query = sqlx::query!(
            "update idempotency_key set status = $3, content_type = $4, location = $5, body = $6
             where account = $1 and key = $2",
            account,
            sanitize_text(key, 200),
            response.status as i16,
            response.content_type,
            response.location,
            response.body,
        );
        run_query("save a response", query.execute(&self.pool)).await.map(drop)
    }

    /// Releases a key so that the request can be retried, unless it has started an operation or
    /// filed a change request.
    pub async fn release_idempotency_key(&self, account: Uuid, key: &str) -> Result<()> {
        let query = sqlx::query!(
            "delete from idempotency_key as kept where account = $1 and key = $2
                and not exists (select from operation where operation.request_id = kept.request_id)
                and not exists (select from change_request
                  where change_request.request_id = kept.request_id)",
            account,
            sanitize_text(key, 200)
        );
        run_query("release an idempotency key", query.execute(&self.pool)).await.map(drop)
    }

    /// Deletes expired keys.
    pub async fn sweep_idempotency_keys(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "delete from idempotency_key where taken_at < $1",
            now.plus_ms(-RETENTION_MS).to_datetime()
        );
        run_query("remove old idempotency keys", query.execute(&self.pool)).await.map(drop)
    }
}
