//! Changes znodes. A request becomes a list of writes, each with its expected version. The undo is
//! read first, and stored with the audit record before the first write.
//!
//! # Invariants
//!
//! - A change or an undo never hits a znode that was recreated since it was read.
//! - A conflict never loses the user's input.
//! - A subtree is deleted only after its exact count was shown.
//! - A delete without an undo, and an ACL that may lock Menagerie out, are refused unless the
//!   caller confirms them.
//! - ZooKeeper's own znodes are never changed. Those of another owner are changed only after the
//!   user types their name.
//! - A change is never reported as not made while it may still be applied.
//! - Names, null data, sequence counters and the versions that applications depend on are
//!   preserved.

mod apply;
mod clear;
mod diff;
mod editor;
mod history;
mod inverse;
mod page;
mod parts;
mod prepare;
mod preview;
mod record;
mod submit;
mod undo;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    znodes::{
        Acl, ZnodePath,
        change::{MAX_ZNODES, NoUndo, ZnodeBlocker, ZnodeOwner},
    },
};
use menagerie_view::{
    requests::page::Submitted,
    znodes::change::{ZnodeChange, clear::ClearOutcome, summary::ObservedZxids},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, Write},
};
use serde_json::Value;

use super::{ZnodeAccessError, ZnodeService, counters};
use crate::boxed;

pub(super) use prepare::quota_writes;
pub use prepare::{is_client_znode, is_forbidden};

/// The maximum number of znodes in one change.
const MAX_CHANGED_ZNODES: usize = MAX_ZNODES as usize;

/// The confirmation of a change by a user or API client.
#[derive(Clone, Copy, Debug, Default)]
pub struct Confirmation<'a> {
    pub reason: &'a str,
    /// The znode's name as the user typed it. Required to clear a znode, to change one that a
    /// session or operator owns, or to lose a counter.
    pub typed_name: &'a str,
    pub expected: ObservedZxids,
    /// Whether the change is refused if no undo can be stored. A delete is refused then anyway,
    /// unless `without_undo` is set.
    pub needs_undo: bool,
    /// Whether the caller accepts that deleted znodes are lost for good.
    pub without_undo: bool,
    /// Whether the caller accepts an ACL that may lock Menagerie out.
    pub allows_lockout: bool,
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
    pub async fn change_znode<'a>(
        &'a self,
        cx: &RequestContext,
        name: &EnsembleName,
        change: &ZnodeChange,
        confirmation: Confirmation<'a>,
    ) -> Result<Submitted<AppliedChange>> {
        for (verb, path) in change.required_verbs() {
            cx.authorize_at(verb, name, path)?;
        }
        self.lookup.status_of(name)?;
        let reason = self.validate_znode_reason(name, confirmation.reason).await?;
        let is_name_confirmed = confirmation.typed_name.trim() == change.path().name().trim();
        if !is_name_confirmed && matches!(change, ZnodeChange::Clear { .. }) {
            return Err(blocked(change.path(), ZnodeBlocker::Unconfirmed));
        }
        let session = self.require_session(cx, name, change.path()).await?;
        let prepared = prepare::writes(&session, change, confirmation.expected, self.clock.now())
            .await
            .map_err(|error| error.into_error(name, change.path()))?;
        if !is_name_confirmed && let Some(by) = prepared.owner {
            return Err(blocked(change.path(), ZnodeBlocker::Owned { by }));
        }
        if !is_name_confirmed {
            let lost = counters::lost_by_writes(&session, &prepared.writes)
                .await
                .map_err(|error| error.into_error(name, change.path()))?;
            if let Some((first, more)) = lost.split_first() {
                return Err(blocked(
                    first,
                    ZnodeBlocker::LosesCounters { more: more.len() as u64 },
                ));
            }
        }
        // An export of the copy would reveal digests that an export of the source hides.
        if let ZnodeChange::Copy { path, .. } = change
            && !cx.rights().may_at(Verb::ZnodeWrite, name, path)
            && prepared
                .writes
                .iter()
                .filter_map(Write::acl)
                .flatten()
                .any(|entry| entry.scheme == "digest")
        {
            return Err(blocked(path, ZnodeBlocker::HiddenAcl));
        }
        if !confirmation.allows_lockout
            && matches!(change, ZnodeChange::Acl { .. } | ZnodeChange::Create { acl: Some(_), .. })
            && let Some(acl) = prepared.writes.first().and_then(Write::acl)
            && self.locks_out(name, &session, acl)
        {
            return Err(blocked(change.path(), ZnodeBlocker::LocksOut));
        }
        // An ephemeral znode would end with its session anyway, and its name has been typed.
        let is_ephemeral =
            prepared.owner == Some(ZnodeOwner::Session) && prepared.writes.len() == 1;
        let deletes_data = matches!(change, ZnodeChange::Delete { .. } | ZnodeChange::Clear { .. })
            && !is_ephemeral;
        let record = ChangeRecord {
            action: change.action().audit_action(),
            reason,
            path: prepared.result_path,
            details: prepared.details,
            undoes: None,
            counters: Vec::new(),
            needs_undo: confirmation.needs_undo || (deletes_data && !confirmation.without_undo),
            clears: prepared.cleared,
        };
        self.submit_writes(cx, name, change.path(), session, prepared.writes, record).await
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
