//! The znode data and ACLs of requested changes. A trigger erases them when their request ends.

use menagerie_model::{EnsembleName, Timestamp};
use serde_json::json;
use sqlx::PgConnection;
use uuid::Uuid;

use crate::{Result, Store, error::run_query};

/// Stores a payload in the transaction that files its request.
pub async fn save_payload(tx: &mut PgConnection, request: Uuid, payload: &str) -> sqlx::Result<()> {
    sqlx::query!("insert into request_payload (request, payload) values ($1, $2)", request, payload)
        .execute(tx)
        .await
        .map(drop)
}

impl Store {
    /// Returns `None` once the request has run or ended.
    pub async fn find_payload(&self, request: Uuid) -> Result<Option<String>> {
        let query =
            sqlx::query_scalar!("select payload from request_payload where request = $1", request);
        run_query("read the data of a request", query.fetch_optional(&self.pool)).await
    }

    /// Returns the times of an ensemble's backups that open requests want to restore.
    pub async fn requested_backups(&self, source: &EnsembleName) -> Result<Vec<Timestamp>> {
        let query = sqlx::query_scalar!(
            r#"select (subject #>> '{direct,effect,restore,backup_at}')::bigint as "at!"
               from change_request
               where due_at is not null
                 and subject #> '{direct,effect,restore,source}' = $1::text::jsonb"#,
            json!(source).to_string(),
        );
        Ok(run_query("read the requested restores", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(Timestamp::from_ms)
            .collect())
    }

    /// Erases a payload and returns it. Only one caller gets it.
    pub async fn take_payload(&self, request: Uuid) -> Result<Option<String>> {
        let query = sqlx::query_scalar!(
            "delete from request_payload where request = $1 returning payload",
            request
        );
        run_query("take the data of a request", query.fetch_optional(&self.pool)).await
    }
}
