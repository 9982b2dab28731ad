//! The Postgres storage layer. It contains all of Menagerie's SQL, as compile-time checked queries
//! with private row structs.
//!
//! Every query is a method of [`Store`] and fails with [`Error`]. This crate must not depend on the
//! Kubernetes, ZooKeeper or state crates, and makes no authorisation decisions. Rules that a
//! constraint can enforce belong in `migrations/`.

mod access;
mod addresses;
mod alerts;
mod audit;
mod backups;
mod clusters;
mod connect;
mod ensemble;
mod error;
mod fleet;
mod idempotency;
mod moves;
mod opensaola;
mod operations;
mod requests;
mod schema;
mod scopes;
mod self_service;
mod tenants;
mod timeline;
mod transaction;
mod unreadable;
mod znodes;

pub use access::account::Account;
pub use access::attempt::{Attempt, FREE_TRIES_BY_NAME, FREE_TRIES_BY_ORIGIN};
pub use access::credential::EncryptedCredential;
pub use access::email::AccountEmail;
pub use access::oidc::{Identity, LinkedAccount, OidcSession};
pub use access::session::{SessionRow, session_key};
pub use access::{AccessChange, ChangeOutcome, GroupMember, NewToken};
pub use addresses::{AddressChange, FoundMembers, StoredAddress};
pub use alerts::receiver::{ReceiverChange, StoredReceiver};
pub use alerts::subscription::{EventBatch, Subscription, SubscriptionLease};
pub use alerts::{AlertChange, ResolvedAlerts};
pub use audit::{AuditIntent, AuditList, AuditOutcome, ChainState, invalid_audit_field};
pub use backups::{
    BackupClaim, BackupGroup, BackupModes, LogChain, LogSegment, NewRestore, RehearsalOwner,
    RehearsalWrite, SavedQuota, StoredRehearsal, StoredRehearsalSchedule,
};
pub use clusters::{ConnectionConflict, StoredConnection};
pub use ensemble::status_link::LinkTarget;
use error::run_query;
pub use error::{Error, Result};
pub use fleet::StoredView;
pub use idempotency::{KeyState, StoredResponse};
use menagerie_model::Uid;
pub use moves::{MoveWrite, StoredMove, TargetMark};
pub use operations::{
    BeginError, BeginOptions, ControlOutcome, Lease, Leaseholder, NewOperation, OperationList,
    OperationOutcome, Progress, Room, SubjectWrite,
};
pub use requests::{
    Audience, AuditedNotice, NewRequest, Principal, RequestEffect, RequestError, RequestFilter,
    RequestList, StoredRequest,
};
pub use self_service::onboarding::NamedAccount;
pub use self_service::policy::{PolicyDeletion, PolicyEntry, UnreadablePolicy};
use sqlx::PgPool;
pub use tenants::{NewTenant, StoredSharing, StoredTenant, TenantUpdate, TenantWrite};
pub use timeline::{PackedSeries, PathMinute, StoredState, TimelineRow};
use tokio::sync::watch;
pub use unreadable::UnreadableRows;
pub use znodes::change::{Incarnation, Undo};
pub use znodes::spool::{PartId, PartKind, Spool, StoredPart, UnusedPart};

// Makes Cargo expand the query macros again when `make sqlx` names a new folder for their output.
const _: Option<&str> = option_env!("SQLX_OFFLINE_DIR");

/// A handle to the Postgres connection pool. Cloning is cheap.
#[derive(Clone, Debug)]
pub struct Store {
    pool: PgPool,
    /// The version of a later release's schema, once a connection has found one.
    newer_schema: watch::Sender<Option<i64>>,
    /// The unreadable rows that were skipped or that failed a request.
    pub unreadable: UnreadableRows,
}

impl Store {
    /// Checks that Postgres responds.
    pub async fn ping(&self) -> Result<()> {
        run_query("ping Postgres", sqlx::query!("select 1 as one").fetch_one(&self.pool)).await?;
        Ok(())
    }

    /// Collects rows that must not be skipped. An unreadable row is recorded by its value and fails
    /// the request.
    fn all_or_error<T>(
        &self,
        table: &'static str,
        rows: impl Iterator<Item = Result<T>>,
    ) -> Result<Vec<T>> {
        rows.map(|row| self.require_row(table, row)).collect()
    }

    /// Passes a row through, and records it if it is unreadable.
    fn require_row<T>(&self, table: &'static str, row: Result<T>) -> Result<T> {
        if let Err(error @ Error::Unreadable { value, .. }) = &row {
            self.unreadable.record(table, format_args!("with the value {value:?}"), error);
        }
        row
    }

    /// Closes all connections.
    pub async fn close(&self) {
        self.pool.close().await;
    }
}

/// Prepares user input for Postgres: replaces NUL characters and truncates to `max_chars`.
fn sanitize_text(text: &str, max_chars: usize) -> String {
    text.chars().take(max_chars).map(|c| if c == '\0' { '\u{fffd}' } else { c }).collect()
}

/// Prepares the text of a search field, or returns `None` if it is blank.
fn search_text(input: &str) -> Option<String> {
    let input = input.trim();
    if input.is_empty() {
        return None;
    }
    Some(sanitize_text(&input.to_lowercase(), 300))
}

/// Converts UIDs to the parameter for a `text[]`.
fn uid_strings<'a>(uids: impl IntoIterator<Item = &'a Uid>) -> Vec<String> {
    uids.into_iter().map(Uid::to_string).collect()
}

#[cfg(test)]
mod tests {
    use super::sanitize_text;

    #[test]
    fn sanitize_text_replaces_nul_and_truncates() {
        assert_eq!(sanitize_text("a\0b", 10), "a\u{fffd}b");
        assert_eq!(sanitize_text("äöü", 2), "äö");
    }
}
