//! Checks the connection and applies the migrations embedded in the binary. Never downgrades the
//! schema.

use std::time::Duration;

use sqlx::{Connection, PgConnection, migrate::Migrator};

use super::{ACQUIRE_TIMEOUT, Error, Result, Store, error::run_query, pool_options};

static MIGRATIONS: Migrator = sqlx::migrate!("../../migrations");

impl Store {
    /// Connects outside the pool and returns a description of the server. On failure this reports
    /// the cause, whereas the pool reports only a timeout.
    pub async fn check_connection(&self) -> Result<String> {
        self.check_connection_within(ACQUIRE_TIMEOUT).await
    }

    /// Checks the connection with a custom timeout, for callers that can wait longer than a
    /// request.
    pub async fn check_connection_within(&self, timeout: Duration) -> Result<String> {
        let options = self.pool.connect_options();
        let address = match options.get_socket() {
            Some(socket_dir) => socket_dir.display().to_string(),
            None => format!("{}:{}", options.get_host(), options.get_port()),
        };
        let connect = async {
            let mut connection = PgConnection::connect_with(&options).await?;
            let info = sqlx::query!(
                r#"select current_setting('server_version') as "version!",
                     current_user::text as "role!",
                          coalesce((select ssl from pg_stat_ssl where pid = pg_backend_pid()),
                            false) as "has_tls!""#
            );
            let info = info.fetch_one(&mut connection).await?;
            let tls = if info.has_tls { "by TLS" } else { "without TLS" };
            let description =
                format!("PostgreSQL {} at {address}, as {}, {tls}", info.version, info.role);
            // A transaction pooler reuses the server connection, so the second client collides with
            // the first one's prepared statement.
            let mut second = PgConnection::connect_with(&options).await?;
            sqlx::query!("select 1 as one").fetch_one(&mut second).await?;
            tokio::try_join!(connection.close(), second.close())?;
            Ok(description)
        };
        let result = tokio::time::timeout(timeout, connect).await.unwrap_or_else(|_| {
            let message = format!("no response within {} s", timeout.as_secs());
            Err(sqlx::Error::Io(std::io::Error::new(std::io::ErrorKind::TimedOut, message)))
        });
        result.map_err(|source| Error::connect_failed(address.clone(), source))
    }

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
