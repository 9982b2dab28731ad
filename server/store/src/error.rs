//! Errors of the store. The message says what was attempted, and the cause goes only to the log.

use std::{future::Future, io::ErrorKind, time::Duration};

use menagerie_model::error::AppError;

use crate::Store;

pub type Result<T, E = Error> = std::result::Result<T, E>;

/// The time limit for one query. If Postgres accepts the connection and then hangs, it counts as
/// unavailable.
const QUERY_TIMEOUT: Duration = Duration::from_secs(5);

/// A failed database operation.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// Postgres is unreachable, or isn't accepting work.
    #[error("could not {what}")]
    Unavailable { what: &'static str, source: sqlx::Error },
    /// A connection attempt failed.
    #[error("could not connect to Postgres at {address}")]
    Connect { address: String, source: sqlx::Error },
    /// The connection goes through a pooler in transaction mode.
    #[error(
        "Postgres at {address} is behind a pooler in transaction mode, but Menagerie needs \
         `pool_mode = session`"
    )]
    TransactionPooler { address: String, source: sqlx::Error },
    /// Postgres responded, but the query failed.
    #[error("could not {what}")]
    Failed { what: &'static str, source: sqlx::Error },
    /// This version can't parse a stored value.
    #[error("could not read `{value}` as {what}")]
    Unreadable { what: &'static str, value: String },
    /// A migration has to wait, because these replicas may still use the schema.
    #[error(
        "can't migrate schema {found} to {known} while replicas of an earlier release are \
         connected, so stop them: {}",
        replicas.join(", ")
    )]
    EarlierReplicas { found: i64, known: i64, replicas: Vec<String> },
    /// A later release has migrated the database.
    #[error(
        "the database has schema {found} of a later release, and this one knows only {known}: run \
         that release, or restore the database's backup from before the upgrade"
    )]
    NewerSchema { found: i64, known: i64 },
    /// A migration failed.
    #[error("could not bring the schema up to date")]
    Migrate(#[source] sqlx::migrate::MigrateError),
}

impl Error {
    pub(super) fn failed(what: &'static str, source: sqlx::Error) -> Self {
        if is_unavailable(&source) {
            Error::Unavailable { what, source }
        } else {
            Error::Failed { what, source }
        }
    }

    pub(super) fn connect_failed(address: String, source: sqlx::Error) -> Self {
        // The codes for a duplicate and for a missing prepared statement.
        let is_pooler = source
            .as_database_error()
            .and_then(|db_error| db_error.code())
            .is_some_and(|code| ["42P05", "26000"].contains(&&*code));
        if is_pooler {
            Error::TransactionPooler { address, source }
        } else {
            Error::Connect { address, source }
        }
    }

    pub(super) fn unreadable(what: &'static str, value: &str) -> Self {
        Error::Unreadable { what, value: value.to_owned() }
    }

    /// Creates the error for a schema above [`Store::latest_known_migration`].
    pub fn newer_schema(found: i64) -> Self {
        Error::NewerSchema { found, known: Store::latest_known_migration() }
    }

    /// Creates the error for a query that timed out, or that was skipped because Postgres was just
    /// unavailable.
    pub fn unavailable(what: &'static str) -> Self {
        Error::Unavailable { what, source: sqlx::Error::PoolTimedOut }
    }

    /// Returns whether a connection failed in the network, and not because of a refusal by
    /// Postgres, a wrong certificate or a missing file.
    pub fn is_unanswered(&self) -> bool {
        let Error::Connect { source: sqlx::Error::Io(error), .. } = self else { return false };
        !matches!(error.kind(), ErrorKind::InvalidData | ErrorKind::NotFound)
    }

    /// Returns whether Postgres was unavailable, so that a later retry may succeed.
    pub fn is_unavailable(&self) -> bool {
        match self {
            Error::Unavailable { .. } | Error::Connect { .. } | Error::TransactionPooler { .. } => {
                true
            }
            Error::Migrate(sqlx::migrate::MigrateError::Execute(source)) => is_unavailable(source),
            _ => false,
        }
    }
}

/// Matches transport and pool errors, and the SQLSTATEs 08 (connection), 53 (insufficient
/// resources), 57P (shutting down or starting up) and 25006 (read-only standby).
fn is_unavailable(error: &sqlx::Error) -> bool {
    match error {
        sqlx::Error::Database(db_error) => db_error.code().is_some_and(|code| {
            ["08", "53", "57P"].iter().any(|class| code.starts_with(class)) || code == "25006"
        }),
        sqlx::Error::Io(_)
        | sqlx::Error::Tls(_)
        | sqlx::Error::Protocol(_)
        | sqlx::Error::PoolTimedOut
        | sqlx::Error::PoolClosed
        | sqlx::Error::WorkerCrashed => true,
        _ => false,
    }
}

/// Runs a query with a timeout. `what` completes the error message "could not …".
pub(super) async fn run_query<T>(
    what: &'static str,
    query: impl Future<Output = sqlx::Result<T>>,
) -> Result<T> {
    match tokio::time::timeout(QUERY_TIMEOUT, query).await {
        Ok(result) => result.map_err(|source| Error::failed(what, source)),
        Err(_) => Err(Error::unavailable(what)),
    }
}

impl From<Error> for menagerie_core::error::Error {
    fn from(error: Error) -> Self {
        let message = error.to_string();
        if error.is_unavailable() {
            menagerie_core::error::Error::new(AppError::CannotRecord, message).with_source(error)
        } else {
            menagerie_core::error::Error::internal(message).with_source(error)
        }
    }
}
