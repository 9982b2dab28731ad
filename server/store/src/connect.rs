//! Opens the connections to Postgres, and explains why one fails.

use std::{io, str::FromStr, time::Duration};

use menagerie_core::config::DEFAULT_DATABASE_CONNECTIONS;
use secrecy::{ExposeSecret, SecretString};
use sqlx::{
    Connection, Executor, PgConnection,
    postgres::{PgConnectOptions, PgPoolOptions},
};
use tokio::sync::watch;

use crate::{Error, Result, Store, UnreadableRows, schema};

/// How long a request may wait for a connection. While Postgres is down, this bounds the time that
/// a page waits for optional data.
const ACQUIRE_TIMEOUT: Duration = Duration::from_secs(2);

/// The same for a connection outside the pool, which no request waits for.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// These settings are statements, because RDS Proxy refuses them in the startup message.
const TIME_LIMITS: &str = "set statement_timeout = '4s'; set lock_timeout = '3s'";
/// Makes Postgres end the connections of a lost machine after a minute, not after hours. They would
/// block a migration.
pub(crate) const KEEPALIVES: &str =
    "set tcp_keepalives_idle = 30; set tcp_keepalives_interval = 10; set tcp_keepalives_count = 3";

impl Store {
    /// Creates the store of a replica, which runs queries only on this release's schema. On another
    /// one they fail as if Postgres were unavailable.
    ///
    /// It connects on first use, so that Menagerie can start and serve reads without Postgres.
    /// Fails only if the URL is invalid.
    pub fn for_current_schema(url: &SecretString, connections: u32) -> Result<Self> {
        let newer_schema = watch::Sender::default();
        let reported = newer_schema.clone();
        let known = Self::latest_known_migration();
        let pool = pool_options(connections)
            .after_connect(move |connection, _| {
                let reported = reported.clone();
                Box::pin(async move {
                    apply_settings(connection).await?;
                    schema::wait_for_own_schema(connection, &reported).await
                })
            })
            // In place of a ping.
            .test_before_acquire(false)
            .before_acquire(move |connection, _| Box::pin(is_usable(connection, known)))
            .connect_lazy_with(connect_options(url)?);
        Ok(Self { pool, newer_schema, unreadable: UnreadableRows::default() })
    }

    /// Creates a store for commands that inspect or migrate a database of any schema. It connects
    /// on first use.
    pub fn connect_lazy(url: &SecretString) -> Result<Self> {
        let pool = pool_options(DEFAULT_DATABASE_CONNECTIONS)
            .after_connect(|connection, _| Box::pin(apply_settings(connection)))
            .connect_lazy_with(connect_options(url)?);
        let newer_schema = watch::Sender::default();
        Ok(Self { pool, newer_schema, unreadable: UnreadableRows::default() })
    }

    /// Opens a connection outside the pool.
    pub(crate) async fn connect(&self) -> Result<PgConnection> {
        let options = self.pool.connect_options();
        connect_within(CONNECT_TIMEOUT, &options, PgConnection::connect_with(&options)).await
    }

    /// Connects outside the pool and returns a description of the server. On failure this reports
    /// the cause, whereas the pool reports only a timeout.
    pub async fn check_connection(&self) -> Result<String> {
        self.check_connection_within(ACQUIRE_TIMEOUT).await
    }

    /// Checks the connection with a custom timeout, for callers that can wait longer than a
    /// request.
    pub async fn check_connection_within(&self, timeout: Duration) -> Result<String> {
        let options = self.pool.connect_options();
        let address = address(&options);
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
        connect_within(timeout, &options, connect).await
    }
}

fn connect_options(url: &SecretString) -> Result<PgConnectOptions> {
    let options = PgConnectOptions::from_str(url.expose_secret())
        .map_err(|source| Error::failed("read the database URL", source))?;
    Ok(options.application_name(&schema::application_name()))
}

fn pool_options(connections: u32) -> PgPoolOptions {
    PgPoolOptions::new().max_connections(connections).acquire_timeout(ACQUIRE_TIMEOUT)
}

async fn apply_settings(connection: &mut PgConnection) -> sqlx::Result<()> {
    connection.execute(TIME_LIMITS).await?;
    connection.execute(KEEPALIVES).await?;
    Ok(())
}

/// Returns whether an idle connection still leads to the primary, and to the schema that it began
/// with. After a failover it may lead to the old primary, and the next one to the new.
///
/// The query is unchecked because sqlx owns the table.
async fn is_usable(connection: &mut PgConnection, schema: i64) -> sqlx::Result<bool> {
    sqlx::query_scalar(
        "select current_setting('transaction_read_only') = 'off'
           and max(version) is not distinct from $1
         from _sqlx_migrations where success",
    )
    .bind(schema)
    .fetch_one(connection)
    .await
}

/// Limits the time of an attempt to connect, and names the address if it fails.
async fn connect_within<T>(
    timeout: Duration,
    options: &PgConnectOptions,
    attempt: impl Future<Output = sqlx::Result<T>>,
) -> Result<T> {
    let result = tokio::time::timeout(timeout, attempt).await.unwrap_or_else(|_| {
        let message = format!("no response within {} s", timeout.as_secs());
        Err(sqlx::Error::Io(io::Error::new(io::ErrorKind::TimedOut, message)))
    });
    result.map_err(|source| Error::connect_failed(address(options), source))
}

fn address(options: &PgConnectOptions) -> String {
    match options.get_socket() {
        Some(socket_dir) => socket_dir.display().to_string(),
        None => format!("{}:{}", options.get_host(), options.get_port()),
    }
}
