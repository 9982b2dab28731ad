//! Errors of the store. The message says what was attempted, and the cause goes only to the log.

use std::{future::Future, time::Duration};

use menagerie_model::error::AppError;

pub type Result<T, E = Error> = std::result::Result<T, E>;

/// The time limit for one query. If Postgres accepts the connection and then hangs, it counts as unavailable.
const LIMIT: Duration = Duration::from_secs(5);

/// A failed database operation.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// Postgres is unreachable, or isn't accepting work.
    #[error("could not {what}")]
    Away { what: &'static str, source: sqlx::Error },
    /// A connection attempt failed.
    #[error("could not connect to Postgres at {place}")]
    Unreached { place: String, source: sqlx::Error },
    /// The connection goes through a pooler in transaction mode.
    #[error("Postgres at {place} is behind a pooler in transaction mode, but Menagerie needs `pool_mode = session`")]
    Lent { place: String, source: sqlx::Error },
    /// Postgres responded, but the query failed.
    #[error("could not {what}")]
    Failed { what: &'static str, source: sqlx::Error },
    /// This version can't parse a stored value.
    #[error("could not read `{value}` as {what}")]
    Unreadable { what: &'static str, value: String },
    /// A migration failed.
    #[error("could not bring the schema up to date")]
    Migrate(#[source] sqlx::migrate::MigrateError),
}

impl Error {
    pub(super) fn failed(what: &'static str, source: sqlx::Error) -> Self {
        if is_away(&source) { Error::Away { what, source } } else { Error::Failed { what, source } }
    }

    pub(super) fn unreached(place: String, source: sqlx::Error) -> Self {
        // The codes for a duplicate and for a missing prepared statement.
        let is_lent =
            source.as_database_error().and_then(|refused| refused.code()).is_some_and(|code| ["42P05", "26000"].contains(&&*code));
        if is_lent { Error::Lent { place, source } } else { Error::Unreached { place, source } }
    }

    /// Creates the error for a query that timed out, or that was skipped because Postgres was just unavailable.
    pub fn away(what: &'static str) -> Self {
        Error::Away { what, source: sqlx::Error::PoolTimedOut }
    }

    /// Returns whether Postgres was unavailable, so that a later retry may succeed.
    pub fn is_away(&self) -> bool {
        match self {
            Error::Away { .. } | Error::Unreached { .. } | Error::Lent { .. } => true,
            Error::Migrate(sqlx::migrate::MigrateError::Execute(source)) => is_away(source),
            _ => false,
        }
    }
}

/// Matches transport and pool errors, and the SQLSTATEs 08 (connection), 53 (insufficient resources), 57P (shutting down or starting up)
/// and 25006 (read-only standby).
fn is_away(error: &sqlx::Error) -> bool {
    match error {
        sqlx::Error::Database(refused) => {
            refused.code().is_some_and(|code| ["08", "53", "57P"].iter().any(|class| code.starts_with(class)) || code == "25006")
        }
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
pub(super) async fn ask<T>(what: &'static str, question: impl Future<Output = sqlx::Result<T>>) -> Result<T> {
    match tokio::time::timeout(LIMIT, question).await {
        Ok(answer) => answer.map_err(|source| Error::failed(what, source)),
        Err(_) => Err(Error::away(what)),
    }
}

impl From<Error> for menagerie_core::error::Error {
    fn from(error: Error) -> Self {
        let what = error.to_string();
        if error.is_away() {
            menagerie_core::error::Error::new(AppError::CannotRecord, what).because(error)
        } else {
            menagerie_core::error::Error::internal(what).because(error)
        }
    }
}
