//! A cancellation-safe way to begin transactions.
//!
//! A caller's future can be dropped at any time. `sqlx` doesn't track a transaction whose `begin`
//! was sent but not awaited: the connection would return to the pool with it open, and later writes
//! on it would never be committed. So `begin` runs in its own task, and the transaction is rolled
//! back if the caller is gone.

use sqlx::{Error, Postgres, Result, Transaction};

use super::Store;

type Tx = Transaction<'static, Postgres>;

impl Store {
    /// Begins a read-write transaction.
    pub(super) async fn begin(&self) -> Result<Tx> {
        let pool = self.pool.clone();
        spawn_begin(async move { pool.begin().await }).await
    }

    /// Begins a read-only transaction that sees a single snapshot.
    pub(super) async fn begin_read_only(&self) -> Result<Tx> {
        let pool = self.pool.clone();
        spawn_begin(async move {
            pool.begin_with("begin isolation level repeatable read read only").await
        })
        .await
    }
}

async fn spawn_begin(begin: impl Future<Output = Result<Tx>> + Send + 'static) -> Result<Tx> {
    tokio::spawn(begin).await.map_err(|_| Error::WorkerCrashed)?
}
