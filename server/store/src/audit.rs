//! The append-only audit log. An action and its outcome are two rows, and each row is hash-chained
//! to the previous one.
//!
//! # Invariants
//!
//! - Rows can't be updated, deleted or truncated, and verification detects an altered row.
//! - Replicas that write concurrently produce one chain without gaps.

mod chain;
mod filter;
mod interrupted;
mod last_reason;
mod ledger;
mod list;
mod records;
mod verify;

pub(super) use ledger::{
    append_done, append_intent, append_operation_outcome, append_outcome, lock,
};
pub use list::AuditList;
use menagerie_core::context::RequestContext;
use menagerie_model::{
    EnsembleName, OperationId, Timestamp,
    audit::{AuditAction, AuditQuery, AuditResult},
};
pub use verify::ChainState;

/// Returns the name of the first invalid field of a query, if any.
pub fn invalid_audit_field(query: &AuditQuery) -> Option<String> {
    filter::parse(query).invalid_field
}

/// The audit entry that is written before an action runs.
#[derive(Clone, Debug)]
pub struct AuditIntent {
    pub at: Timestamp,
    /// The account's name, or the name that was entered if the caller wasn't signed in.
    pub actor: String,
    pub action: AuditAction,
    pub ensemble: Option<EnsembleName>,
    /// The reason that the user gave.
    pub reason: Option<String>,
    /// The client's address.
    pub origin: String,
    /// The request ID, as in the log.
    pub request_id: String,
    /// The related operation. `begin_operation` sets it automatically.
    pub operation: Option<OperationId>,
    /// The previous state as JSON. Must not contain secrets.
    pub before: Option<String>,
    /// The requested state as JSON. Must not contain secrets.
    pub after: Option<String>,
    /// The name and hint of the token that was used. `None` for a browser session.
    pub token: Option<String>,
}

impl AuditIntent {
    /// Creates an intent for the caller of a request, without a target.
    pub fn new(cx: &RequestContext, action: AuditAction, at: Timestamp) -> Self {
        Self {
            at,
            actor: cx.actor.clone(),
            action,
            ensemble: None,
            reason: None,
            origin: cx.origin.clone(),
            request_id: cx.request_id.clone(),
            operation: None,
            before: None,
            after: None,
            token: cx.access.token().map(str::to_owned),
        }
    }

    /// Sets the previous and the requested state.
    #[must_use]
    pub fn with_change(
        mut self,
        before: Option<serde_json::Value>,
        after: Option<serde_json::Value>,
    ) -> Self {
        self.before = before.map(|json| json.to_string());
        self.after = after.map(|json| json.to_string());
        self
    }

    #[must_use]
    pub fn with_ensemble(mut self, ensemble: &EnsembleName) -> Self {
        self.ensemble = Some(ensemble.clone());
        self
    }

    /// Sets the reason. A blank reason becomes `None`.
    #[must_use]
    pub fn with_reason(mut self, reason: &str) -> Self {
        let reason = reason.trim();
        self.reason = if reason.is_empty() { None } else { Some(reason.to_owned()) };
        self
    }

    /// Links the intent to an existing operation.
    #[must_use]
    pub fn with_operation(mut self, operation: &OperationId) -> Self {
        self.operation = Some(operation.clone());
        self
    }
}

/// The outcome of an action.
#[derive(Clone, Debug)]
pub struct AuditOutcome {
    pub at: Timestamp,
    /// `Started` isn't a final result, and is recorded as `Failed`.
    pub result: AuditResult,
    /// The kind of refusal or failure: [`menagerie_model::error::AppError::key`] or a similar key.
    /// `None` on success.
    pub refusal: Option<String>,
    /// The resulting state as JSON. Must not contain secrets.
    pub after: Option<String>,
}

impl AuditOutcome {
    pub fn done(at: Timestamp) -> Self {
        Self { at, result: AuditResult::Done, refusal: None, after: None }
    }

    /// Creates the outcome of an action that a rule or a guard refused.
    pub fn refused(at: Timestamp, kind: &str) -> Self {
        Self { at, result: AuditResult::Refused, refusal: Some(kind.to_owned()), after: None }
    }

    /// Creates the outcome of an action that was attempted and failed.
    pub fn failed(at: Timestamp, kind: &str) -> Self {
        Self { at, result: AuditResult::Failed, refusal: Some(kind.to_owned()), after: None }
    }
}
