//! How transactions begin. Whoever asked may be gone at any moment, and what was done for them is dropped where it stands. `sqlx` does not count a
//! transaction whose `begin` was sent and whose answer nobody awaited: the connection would go back to the pool with it, and what others write there
//! later would wait for a commit that never comes. So the beginning runs to its end by itself, and is rolled back when nobody takes it.

use sqlx::{Error, Postgres, Result, Transaction};

use super::Store;

type Begun = Transaction<'static, Postgres>;

impl Store {
    /// A transaction that writes.
    pub(super) async fn begin(&self) -> Result<Begun> {
        let pool = self.pool.clone();
        taken(async move { pool.begin().await }).await
    }

    /// One that only reads, and sees one moment.
    pub(super) async fn begin_reading(&self) -> Result<Begun> {
        let pool = self.pool.clone();
        taken(async move { pool.begin_with("begin isolation level repeatable read read only").await }).await
    }
}

async fn taken(begins: impl Future<Output = Result<Begun>> + Send + 'static) -> Result<Begun> {
    tokio::spawn(begins).await.map_err(|_| Error::WorkerCrashed)?
}
