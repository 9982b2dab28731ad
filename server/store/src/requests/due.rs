//! Shares the due requests among replicas. A claim only avoids duplicate work; the revision decides
//! who starts a request.

use menagerie_model::{Timestamp, requests::Cause};
use serde_json::json;
use uuid::Uuid;

use super::StoredRequest;
use crate::{Result, Store, error::run_query};

impl Store {
    /// Claims up to `limit` of the requests that have been due the longest. They become due again
    /// at `until`, in case this replica dies.
    pub async fn claim_due_requests(
        &self,
        now: Timestamp,
        until: Timestamp,
        limit: usize,
    ) -> Result<Vec<Uuid>> {
        let query = sqlx::query_scalar!(
            "update change_request set due_at = $2
             where id = any (array(select id from change_request where due_at <= $1
               order by due_at, id limit $3 for update skip locked))
             returning id",
            now.to_datetime(),
            until.to_datetime(),
            limit as i64,
        );
        run_query("claim due requests", query.fetch_all(&self.pool)).await
    }

    /// Sets when a request is next due, and why it waits. Does nothing if the request has changed
    /// since it was read.
    pub async fn defer_request(
        &self,
        stored: &StoredRequest,
        until: Timestamp,
        cause: Option<&Cause>,
    ) -> Result<()> {
        let query = sqlx::query!(
            "update change_request set due_at = $3, cause = $4 where id = $1 and revision = $2",
            stored.id,
            stored.revision,
            until.to_datetime(),
            cause.map(|cause| json!(cause)),
        );
        run_query("defer a request", query.execute(&self.pool)).await.map(drop)
    }
}
