//! Responses stored under the caller's idempotency key, so that a retried request runs only once.

use menagerie_model::{OperationId, Timestamp};
use sqlx::types::Uuid;

use super::{Result, Store, error::ask, storable};

/// How long a key stays bound to its request.
const KEPT_MS: i64 = 86_400_000;
/// The time after which a request without a response is assumed to have died with its replica, so that a retry may run.
const LOST_MS: i64 = 60_000;
/// The time within which a request that has started an operation responds, unless it has died.
const ANSWERS_MS: i64 = 2_000;

/// The state of an idempotency key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kept {
    /// The key was free, so this request should run.
    Mine,
    /// The same request is still running.
    UnderWay,
    /// The same request started this operation, but its response was never stored.
    Begun(OperationId),
    /// The same request has completed with this response.
    Answered(KeptAnswer),
    /// The key belongs to a different request.
    Other,
}

/// An HTTP response to replay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeptAnswer {
    pub status: u16,
    pub content_type: Option<String>,
    /// The `Location` header.
    pub location: Option<String>,
    pub body: String,
}

impl Store {
    /// Acquires a key for a request, or returns its state if it is in use.
    pub async fn take_key(&self, account: Uuid, key: &str, hash: &[u8; 32], request_id: &str, now: Timestamp) -> Result<Kept> {
        let key = storable(key, 200);
        let taken = sqlx::query!(
            "insert into idempotency_key as kept (account, key, request_hash, taken_at, request_id) values ($1, $2, $3, $4, $7)
             on conflict (account, key) do update
             set request_hash = $3, taken_at = $4, request_id = $7, status = null, content_type = null, location = null, body = null
             where kept.taken_at < $5 or (kept.status is null and kept.taken_at < $6
                and not exists (select from operation where operation.request_id = kept.request_id))",
            account,
            key,
            &hash[..],
            now.to_datetime(),
            now.plus_ms(-KEPT_MS).to_datetime(),
            now.plus_ms(-LOST_MS).to_datetime(),
            request_id,
        );
        if ask("acquire an idempotency key", taken.execute(&self.pool)).await?.rows_affected() == 1 {
            return Ok(Kept::Mine);
        }
        let row = sqlx::query!(
            "select request_hash, status, content_type, location, body,
                (select id from operation where operation.request_id = kept.request_id and kept.taken_at < $3) as begun
             from idempotency_key as kept where account = $1 and key = $2",
            account,
            key,
            now.plus_ms(-ANSWERS_MS).to_datetime(),
        );
        let row = ask("read an idempotency key", row.fetch_optional(&self.pool)).await?;
        Ok(match row {
            None => Kept::UnderWay,
            Some(row) if row.request_hash != hash => Kept::Other,
            Some(row) => match row.status {
                None => row.begun.map_or(Kept::UnderWay, |id| Kept::Begun(OperationId(id.to_string()))),
                Some(status) => Kept::Answered(KeptAnswer {
                    status: status as u16,
                    content_type: row.content_type,
                    location: row.location,
                    body: row.body.unwrap_or_default(),
                }),
            },
        })
    }

    /// Stores a request's response under its key.
    pub async fn keep_answer(&self, account: Uuid, key: &str, answer: &KeptAnswer) -> Result<()> {
        let kept = sqlx::query!(
            "update idempotency_key set status = $3, content_type = $4, location = $5, body = $6 where account = $1 and key = $2",
            account,
            storable(key, 200),
            answer.status as i16,
            answer.content_type,
            answer.location,
            answer.body,
        );
        ask("save a response", kept.execute(&self.pool)).await.map(drop)
    }

    /// Releases a key so that the request can be retried, unless it has started an operation.
    pub async fn give_key_back(&self, account: Uuid, key: &str) -> Result<()> {
        let given = sqlx::query!(
            "delete from idempotency_key as kept where account = $1 and key = $2
                and not exists (select from operation where operation.request_id = kept.request_id)",
            account,
            storable(key, 200)
        );
        ask("release an idempotency key", given.execute(&self.pool)).await.map(drop)
    }

    /// Deletes expired keys.
    pub async fn sweep_keys(&self, now: Timestamp) -> Result<()> {
        let swept = sqlx::query!("delete from idempotency_key where taken_at < $1", now.plus_ms(-KEPT_MS).to_datetime());
        ask("remove old idempotency keys", swept.execute(&self.pool)).await.map(drop)
    }
}
