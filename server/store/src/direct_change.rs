//! The znode data and ACLs of requested changes. A trigger erases them when their request ends.

use sqlx::PgConnection;
use uuid::Uuid;

use super::{Result, Store, error::run_query};

/// Stores a payload in the transaction that files its request.
pub async fn save_payload(tx: &mut PgConnection, request: Uuid, payload: &str) -> sqlx::Result<()> {
    sqlx::query!("insert into request_payload (request, payload) values ($1, $2)", request, payload).execute(tx).await.map(drop)
}

impl Store {
    /// Returns `None` once the request has run or ended.
    pub async fn find_payload(&self, request: Uuid) -> Result<Option<String>> {
        let query = sqlx::query_scalar!("select payload from request_payload where request = $1", request);
        run_query("read the data of a request", query.fetch_optional(&self.pool)).await
    }

    /// Erases a payload and returns it. Only one caller gets it.
    pub async fn take_payload(&self, request: Uuid) -> Result<Option<String>> {
        let query = sqlx::query_scalar!("delete from request_payload where request = $1 returning payload", request);
        run_query("take the data of a request", query.fetch_optional(&self.pool)).await
    }
}
