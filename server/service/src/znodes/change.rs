//! Changes znodes. A request becomes a list of writes, each with its expected version. The undo is
//! read first, and stored with the audit record before the first write. A change to a subtree is
//! read by [`super::job`], which comes back here if it fits into one transaction.
//!
//! # Invariants
//!
//! - A change or an undo never hits a znode that was recreated since it was read.
//! - A conflict never loses the user's input.
//! - A subtree is deleted only after its count was shown.
//! - A change that deletes or overwrites without an undo, and an ACL that may lock Menagerie out,
//!   are refused unless the caller confirms them.
//! - ZooKeeper's own znodes are never changed. Those of another owner are changed only after the
//!   user types their name.
//! - A change is never reported as not made while it may still be applied.
//! - Names, null data, sequence counters and the versions that applications depend on are
//!   preserved.

mod apply;
mod clear;
mod diff;
mod editor;
mod extent;
mod history;
mod inverse;
mod page;
mod prepare;
mod preview;
mod record;
mod submit;
mod undo;

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, OperationId,
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    znodes::{
        Acl, ZnodePath,
        change::{NoUndo, ZnodeBlocker, ZnodeOwner},
    },
};
use menagerie_view::znodes::change::{ZnodeChange, clear::ClearOutcome, summary::ObservedZxids};
use menagerie_zookeeper::{session::Session, znodes::Counter};
use serde_json::Value;

use self::prepare::Prepared;
use super::{ZnodeAccessError, ZnodeService};
use crate::boxed;
use crate::znodes::{
    Outcome,
    job::{Consent, Job, JobResult, Submission},
};

pub(super) use self::{
    apply::map_refusal,
    clear::is_child,
    inverse::MAX_BYTES as MAX_INLINE_UNDO_BYTES,
    prepare::{quota_writes, require_unmasked},
    submit::required_verb,
};
pub use prepare::{is_client_znode, is_forbidden};

/// The confirmation of a change by a user or API client.
#[derive(Clone, Copy, Debug, Default)]
pub struct Confirmation<'a> {
    pub reason: &'a str,
    /// The znode's name as the user typed it. Required to clear a znode, to change one that a
    /// session or operator owns, or to lose a counter.
    pub typed_name: &'a str,
    pub expected: ObservedZxids,
    /// Whether the change is refused if no undo can be stored. One that deletes or overwrites is
    /// refused then anyway, unless `without_undo` is set.
    pub needs_undo: bool,
    /// Whether the caller accepts that what is deleted or overwritten is lost for good.
    pub without_undo: bool,
    /// Whether the caller accepts an ACL that may lock Menagerie out.
    pub allows_lockout: bool,
    /// How long to wait if it runs as an operation. `None` waits for its end.
    pub wait: Option<Duration>,
}

/// The result of a completed change.
#[derive(Clone, Debug)]
pub struct AppliedChange {
    /// The audit record's number, which identifies the change for an undo.
    pub number: i64,
    /// The resulting znode.
    pub path: ZnodePath,
    /// The znode to show next: this one, or its parent if it is gone.
    pub next_path: ZnodePath,
    pub no_undo: Option<NoUndo>,
    pub cleared: Option<ClearOutcome>,
    /// Parents whose sequence counters could not be carried over.
    pub counters_behind: Vec<ZnodePath>,
}

impl ZnodeService {
    /// Authorises, checks and applies a change, or files a request for it.
    #[boxed]
    pub async fn change_znode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        change: &ZnodeChange,
        confirmation: Confirmation<'_>,
    ) -> Result<Outcome<AppliedChange>> {
        let path = change.path();
        for (verb, path) in change.required_verbs() {
            cx.authorize_at(verb, name, path)?;
        }
        self.lookup.status_of(name)?;
        let reason = self.validate_znode_reason(name, confirmation.reason).await?;
        let has_typed_name = confirmation.typed_name.trim() == path.name().trim();
        if !has_typed_name && matches!(change, ZnodeChange::Clear { .. }) {
            return Err(blocked(path, ZnodeBlocker::Unconfirmed));
        }
        let session = self.require_session(cx, name, path).await?;
        let prepared = prepare::prepare(&session, change, confirmation.expected, self.clock.now())
            .await
            .map_err(|error| error.into_error(name, path))?;
        if !has_typed_name && let Some(by) = prepared.owner(path) {
            return Err(blocked(path, ZnodeBlocker::Owned { by }));
        }
        if !confirmation.allows_lockout
            && matches!(change, ZnodeChange::Acl { .. } | ZnodeChange::Create { acl: Some(_), .. })
            && prepared.acl().is_some_and(|acl| self.locks_out(name, &session, acl))
        {
            return Err(blocked(path, ZnodeBlocker::LocksOut));
        }
        let Confirmation { needs_undo, without_undo, wait, .. } = confirmation;
        match prepared {
            Prepared::Subtree(selection) => {
                let job = Job {
                    selection,
                    consent: Consent { has_typed_name, needs_undo, accepts_loss: without_undo },
                    path: path.clone(),
                    verbs: change
                        .required_verbs()
                        .into_iter()
                        .map(|(verb, path)| (verb, path.clone()))
                        .collect(),
                    is_privileged: false,
                };
                let outcome = self.submit_job(cx, name, job, Submission { reason, wait }).await?;
                // A copy leaves out ephemeral znodes.
                require_applied(outcome, || {
                    blocked(path, ZnodeBlocker::Owned { by: ZnodeOwner::Session })
                })
            }
            Prepared::Znode { writes, details, loses_data, .. } => {
                let record = ChangeRecord {
                    action: change.action().audit_action(),
                    reason,
                    path: path.clone(),
                    details,
                    undoes: None,
                    counters: Vec::new(),
                    needs_undo: needs_undo || (loses_data && !without_undo),
                    clears: None,
                };
                self.submit_writes(cx, name, path, session, writes, record).await.map(Outcome::from)
            }
        }
    }

    /// Waits for a change that runs as this operation, for at most `wait`.
    #[boxed]
    pub async fn wait_for_change(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        id: &OperationId,
        wait: Option<Duration>,
    ) -> Result<Outcome<AppliedChange>> {
        let outcome = self.wait_for_job(cx, name, id, wait).await?;
        require_applied(outcome, || Error::internal("could not find the result of an operation"))
    }

    /// Returns whether an ACL may leave the session without READ or ADMIN.
    pub(super) fn locks_out(&self, name: &EnsembleName, session: &Session, acl: &[Acl]) -> bool {
        !self.are_acls_skipped(name) && session.identity.is_locked_out(acl)
    }

    pub(super) fn are_acls_skipped(&self, name: &EnsembleName) -> bool {
        self.state.observed(name).is_some_and(|observed| observed.startup.acls_skipped.is_some())
    }

    pub(crate) async fn require_session(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Result<Session> {
        self.sessions
            .session(cx, name, path)
            .await
            .map_err(|error| ZnodeAccessError::from(error).into_error(name, path))
    }

    pub(crate) fn is_secret(&self, path: &ZnodePath) -> bool {
        self.config.znodes.secret.iter().any(|secret| secret.contains(path))
    }
}

/// The description of a change, recorded before its writes are applied.
pub struct ChangeRecord<'a> {
    pub action: AuditAction,
    pub reason: &'a str,
    /// The resulting znode.
    pub path: ZnodePath,
    /// Details for the audit log. Never includes znode data.
    pub details: Value,
    /// The number of the change that this one undoes.
    pub undoes: Option<i64>,
    /// Counters to advance afterwards, in addition to those of the writes.
    pub counters: Vec<Counter>,
    pub needs_undo: bool,
    /// The planned counts, if the writes clear a batch of children. Such deletes skip znodes that
    /// have changed.
    pub clears: Option<ClearOutcome>,
}

/// Fails with `nothing` if the job had nothing to write.
fn require_applied(
    outcome: Outcome<JobResult>,
    nothing: impl FnOnce() -> Error,
) -> Result<Outcome<AppliedChange>> {
    Ok(match outcome {
        Outcome::Done(result) => Outcome::Done(result.applied.ok_or_else(nothing)?),
        Outcome::Running(id) => Outcome::Running(id),
        Outcome::Requested(id) => Outcome::Requested(id),
    })
}

/// Builds the error for an invalid field of a znode change.
pub fn invalid((field, error): (Field, FieldError)) -> Error {
    Error::new(AppError::Invalid { field, error }, "could not read a change of a znode")
}

pub fn blocked(path: &ZnodePath, blocker: ZnodeBlocker) -> Error {
    Error::new(
        AppError::ZnodeBlocked { path: path.clone(), blocker },
        format!("could not change znode {path}"),
    )
}
