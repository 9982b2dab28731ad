//! Checks the connection and applies the migrations embedded in the binary. Never downgrades the schema.

use std::time::Duration;

use sqlx::{Connection, PgConnection, migrate::Migrator, postgres::PgPoolOptions};

use super::{ACQUIRE, Error, Result, Store, error::ask};

static MIGRATIONS: Migrator = sqlx::migrate!("../../migrations");

impl Store {
    /// Connects outside the pool and returns a description of the server. On failure this reports the cause, whereas the pool reports only
    /// a timeout.
    pub async fn reach(&self) -> Result<String> {
        self.reach_within(ACQUIRE).await
    }

    /// Checks the connection with a custom timeout, for callers that can wait longer than a request.
    pub async fn reach_within(&self, patience: Duration) -> Result<String> {
        let options = self.pool.connect_options();
        let place = match options.get_socket() {
            Some(folder) => folder.display().to_string(),
            None => format!("{}:{}", options.get_host(), options.get_port()),
        };
        let connected = async {
            let mut connection = PgConnection::connect_with(&options).await?;
            let found = sqlx::query!(
                r#"select current_setting('server_version') as "version!", current_user::text as "role!",
                          coalesce((select ssl from pg_stat_ssl where pid = pg_backend_pid()), false) as "has_tls!""#
            );
            let found = found.fetch_one(&mut connection).await?;
            let tls = if found.has_tls { "by TLS" } else { "without TLS" };
            let said = format!("PostgreSQL {} at {place}, as {}, {tls}", found.version, found.role);
            // A transaction pooler reuses the server connection, so the second client collides with the first one's prepared statement.
            let mut another = PgConnection::connect_with(&options).await?;
            sqlx::query!("select 1 as one").fetch_one(&mut another).await?;
            tokio::try_join!(connection.close(), another.close())?;
            Ok(said)
        };
        let answer = tokio::time::timeout(patience, connected).await.unwrap_or_else(|_| {
            let silence = format!("no response within {} s", patience.as_secs());
            Err(sqlx::Error::Io(std::io::Error::new(std::io::ErrorKind::TimedOut, silence)))
        });
        answer.map_err(|source| Error::unreached(place.clone(), source))
    }

    /// Returns the version of the latest embedded migration.
    pub fn newest_known() -> i64 {
        MIGRATIONS.iter().map(|migration| migration.version).max().unwrap_or_default()
    }

    /// Applies pending migrations. Idempotent, and safe on several replicas at once, because an advisory lock serialises them.
    ///
    /// A schema that is current or newer isn't touched, so Menagerie can run under a role that lacks permission to change it.
    pub async fn migrate(&self) -> Result<()> {
        if self.newest_applied().await?.is_some_and(|applied| applied >= Self::newest_known()) {
            return Ok(());
        }
        // Use a separate connection without timeouts, because a migration may take longer than a request is allowed to.
        let options = (*self.pool.connect_options()).clone().options([("statement_timeout", "0"), ("lock_timeout", "0")]);
        let alone = PgPoolOptions::new().max_connections(1).acquire_timeout(ACQUIRE).connect_lazy_with(options);
        let applied = MIGRATIONS.run(&alone).await.map_err(Error::Migrate);
        alone.close().await;
        applied
    }

    /// Returns the version of the latest applied migration. The query is unchecked because sqlx owns the table, which doesn't exist before
    /// the first migration.
    pub async fn newest_applied(&self) -> Result<Option<i64>> {
        let is_there = ask(
            "check for the migrations table",
            sqlx::query_scalar!(r#"select to_regclass('_sqlx_migrations') is not null as "is_there!""#).fetch_one(&self.pool),
        )
        .await?;
        if !is_there {
            return Ok(None);
        }
        let newest = sqlx::query_scalar::<_, Option<i64>>("select max(version) from _sqlx_migrations where success");
        ask("read the newest migration", newest.fetch_one(&self.pool)).await
    }
}
