//! Applies the migrations embedded in the binary. Never downgrades the schema.

use sqlx::migrate::Migrator;

use crate::{Error, Result, Store, connect::pool_options, error::run_query};

static MIGRATIONS: Migrator = sqlx::migrate!("../../migrations");

impl Store {
    /// Returns the version of the latest embedded migration.
    pub fn latest_known_migration() -> i64 {
        MIGRATIONS.iter().map(|migration| migration.version).max().unwrap_or_default()
    }

    /// Applies pending migrations. Idempotent, and safe on several replicas at once, because an
    /// advisory lock serialises them.
    ///
    /// A schema that is current or newer isn't touched, so Menagerie can run under a role that
    /// lacks permission to change it.
    pub async fn migrate(&self) -> Result<()> {
        if self
            .latest_applied_migration()
            .await?
            .is_some_and(|applied| applied >= Self::latest_known_migration())
        {
            return Ok(());
        }
        // Use a separate connection without timeouts, because a migration may take longer than a
        // request is allowed to.
        let options = (*self.pool.connect_options()).clone();
        let pool = pool_options("set statement_timeout = 0; set lock_timeout = 0")
            .max_connections(1)
            .connect_lazy_with(options);
        let applied = MIGRATIONS.run(&pool).await.map_err(Error::Migrate);
        pool.close().await;
        applied
    }

    /// Returns the version of the latest applied migration. The query is unchecked because sqlx
    /// owns the table, which doesn't exist before the first migration.
    pub async fn latest_applied_migration(&self) -> Result<Option<i64>> {
        let has_table = run_query(
            "check for the migrations table",
            sqlx::query_scalar!(
                r#"select to_regclass('_sqlx_migrations') is not null as "is_there!""#
            )
            .fetch_one(&self.pool),
        )
        .await?;
        if !has_table {
            return Ok(None);
        }
        let query = sqlx::query_scalar::<_, Option<i64>>(
            "select max(version) from _sqlx_migrations where success",
        );
        run_query("read the newest migration", query.fetch_one(&self.pool)).await
    }
}
