//! Opens the connections to Postgres, and explains why one fails.

use std::{str::FromStr, time::Duration};

use menagerie_core::config::DEFAULT_DATABASE_CONNECTIONS;
use secrecy::{ExposeSecret, SecretString};
use sqlx::{
    Connection, Executor, PgConnection,
    postgres::{PgConnectOptions, PgPoolOptions},
};

use crate::{Error, Result, Store, UnreadableRows};

/// How long a request may wait for a connection. While Postgres is down, this bounds the time that
/// a page waits for optional data.
const ACQUIRE_TIMEOUT: Duration = Duration::from_secs(2);

impl Store {
    /// Creates a store that connects on first use, so that Menagerie can start and serve reads
    /// without Postgres. Fails only if the URL is invalid.
    pub fn connect_lazy(url: &SecretString) -> Result<Self> {
        Self::with_pool_size(url, DEFAULT_DATABASE_CONNECTIONS)
    }

    /// Works like [`Self::connect_lazy`], with at most this many pooled connections.
    pub fn with_pool_size(url: &SecretString, connections: u32) -> Result<Self> {
        let options = PgConnectOptions::from_str(url.expose_secret())
            .map_err(|source| Error::failed("read the database URL", source))?
            .application_name("menagerie");
        let pool = pool_options("set statement_timeout = '4s'; set lock_timeout = '3s'")
            .max_connections(connections)
            // In place of a ping. After a failover, a connection may lead to the old primary, and
            // the next one to the new.
            .test_before_acquire(false)
            .before_acquire(|connection, _| {
                Box::pin(
                    sqlx::query_scalar!(r#"select current_setting('transaction_read_only') = 'off' as "is_writable!""#)
                        .fetch_one(connection),
                )
            })
            .connect_lazy_with(options);
        Ok(Self { pool, unreadable: UnreadableRows::default() })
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
}

/// Returns the options of a pool whose connections begin with these statements. RDS Proxy refuses
/// settings in the startup message.
pub(crate) fn pool_options(settings: &'static str) -> PgPoolOptions {
    PgPoolOptions::new().acquire_timeout(ACQUIRE_TIMEOUT).after_connect(move |connection, _| {
        Box::pin(async move { connection.execute(settings).await.map(drop) })
    })
}
