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
mod submit;
mod undo;

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    znodes::{
        Acl, ZnodePath,
        change::{MAX_COUNTER_STEPS, MAX_ZNODES, NoUndo, ZnodeBlocker, ZnodeMode, ZnodeOwner},
    },
};
use menagerie_store::{AuditIntent, AuditOutcome, Store};
use menagerie_view::{
    requests::page::Submitted,
    znodes::change::{ZnodeChange, clear::ClearOutcome, summary::ObservedZxids},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, Write},
};
use serde_json::Value;

use self::{inverse::Inverse, parts::Part};
use super::{ZnodeAccessError, ZnodeService, counters, versions};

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
    pub async fn change_znode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        change: &ZnodeChange,
        confirmation: Confirmation<'_>,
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

    /// Stores the audit record and the undo, applies the writes, and records the outcome.
    ///
    /// Only for writes that the policies have admitted, such as the batches of a restore. All
    /// others go through [`Self::submit_writes`].
    pub(super) async fn write_audited(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: Session,
        writes: Vec<Write>,
        record: ChangeRecord<'_>,
    ) -> Result<AppliedChange> {
        let part = self.check_size_and_undo(name, &session, &writes, &record).await?;
        if part.len < writes.len() {
            return self.delete_in_parts(cx, name, session, writes, record, part).await;
        }
        self.write_part(cx, name, session, writes, record, part.undo, None).await
    }

    /// Records and applies writes that have one undo. `first_part` is the number of the delete's
    /// first part, if they continue one.
    #[expect(clippy::too_many_arguments, reason = "the first five are those of every change")]
    async fn write_part(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: Session,
        writes: Vec<Write>,
        record: ChangeRecord<'_>,
        undo: Result<Inverse, NoUndo>,
        first_part: Option<i64>,
    ) -> Result<AppliedChange> {
        let mut no_undo = undo.as_ref().err().copied();
        let mut undo = undo.ok();
        // The undo of a change that creates znodes is stored once they are known.
        let full_undo = undo.as_ref().and_then(|undo| undo.to_json(writes.len(), &[]));
        let intent = AuditIntent::new(cx, record.action, self.clock.now())
            .with_ensemble(name)
            .with_reason(record.reason)
            .with_change(None, Some(record.details));
        let uid = self.lookup.status_of(name)?.uid.clone();
        if let Some(undone) = record.undoes {
            // If this undo stops halfway, the next one must accept the znodes that it has brought
            // back.
            self.store.mark_znode_change_uncertain(undone).await?;
        }
        let number = self
            .store
            .begin_znode_change(&intent, name, &uid, &record.path, full_undo.as_deref(), first_part)
            .await?;
        let service = self.clone();
        let actor = cx.clone();
        let name = name.clone();
        let path = record.path;
        let undoes = record.undoes;
        let counters: Vec<Counter> =
            counters::from_writes(&writes).chain(record.counters).collect();
        let clears = record.clears;
        let task = async move {
            let mut created = Vec::new();
            let mut skipped = Vec::new();
            let result = match &clears {
                Some(_) => service.apply_deletes(&name, &session, &writes, &mut skipped).await,
                None => service.apply_writes(&actor, &name, &session, &writes, &mut created).await,
            };
            if let Some(undo) = &mut undo {
                skipped.iter().for_each(|skipped| undo.skip(skipped.index));
            }
            if undo.is_some() {
                service.fill_czxids(&actor, &name, &mut created).await;
            }
            let raised = if result.is_ok() {
                raise_versions(&session, &writes, undo.as_mut()).await
            } else {
                Ok(())
            };
            let undo_json =
                |done: usize| undo.as_ref().and_then(|undo| undo.to_json(done, &created));
            let update = match result.as_ref().err().map(|error| &error.kind) {
                Some(AppError::ZnodeBlocked {
                    blocker: ZnodeBlocker::Partial { done, .. },
                    ..
                }) => Some(UndoUpdate::Partial(undo_json(*done as usize))),
                Some(AppError::ZnodeBlocked { blocker: ZnodeBlocker::Unknown, .. }) => {
                    Some(UndoUpdate::Uncertain)
                }
                _ => None,
            };
            if let Some(update) = update {
                service
                    .update_undo(&actor, number, update)
                    .await
                    .ok_or_warn("could not record how far a change got");
            }
            result?;
            let path = match created.first() {
                Some(numbered) if is_sequential(&writes) => numbered.path.clone(),
                _ => path,
            };
            if !skipped.is_empty() && skipped.len() == writes.len() {
                no_undo = Some(NoUndo::NothingDeleted);
            }
            let mut recorded = Ok(());
            if !created.is_empty()
                || !skipped.is_empty()
                || writes.iter().any(|write| write.final_version().is_some())
            {
                let final_undo = undo_json(writes.len());
                no_undo = no_undo.or(final_undo.is_none().then_some(NoUndo::Unreadable));
                recorded = service
                    .update_undo(&actor, number, UndoUpdate::Final(path.clone(), final_undo))
                    .await;
            }
            if let Some(undone) = undoes {
                recorded = recorded
                    .and(service.update_undo(&actor, undone, UndoUpdate::UndoneBy(number)).await);
            }
            let mut budget = MAX_COUNTER_STEPS;
            let counters_behind =
                service.advance_counters(&name, &session, &counters, &mut budget).await;
            let cleared =
                clears.map(|planned| clear::without_skipped(planned, &path, &writes, &skipped));
            // The change is done, and is audited as such, even if its undo is yet to be stored.
            Ok(recorded.and(raised).map(|()| AppliedChange {
                number,
                next_path: path_to_show(&writes, &path),
                path,
                no_undo,
                cleared,
                counters_behind,
            }))
        };
        self.audit.run_and_record(cx, number, task, |_, now| AuditOutcome::done(now)).await?
    }

    async fn update_undo(
        &self,
        cx: &RequestContext,
        number: i64,
        update: UndoUpdate,
    ) -> Result<()> {
        self.audit
            .record_afterwards(cx, number, move |store| update.clone().save(store, number))
            .await
    }

    /// Returns the first part with its undo. Fails if a write is too large for the ensemble, or a
    /// promised undo can't be stored.
    async fn check_size_and_undo(
        &self,
        name: &EnsembleName,
        session: &Session,
        writes: &[Write],
        record: &ChangeRecord<'_>,
    ) -> Result<Part> {
        self.check_sizes(name, session, writes)
            .await
            .map_err(|error| error.into_error(name, &record.path))?;
        let part = self
            .prepare_first_part(session, writes)
            .await
            .map_err(|error| error.into_error(name, &record.path))?;
        part.require_undo(record)?;
        Ok(part)
    }

    pub(crate) fn is_secret(&self, path: &ZnodePath) -> bool {
        self.config.znodes.secret.iter().any(|secret| secret.contains(path))
    }

    /// Returns why a change couldn't be undone.
    async fn preview_undo(
        &self,
        session: &Session,
        writes: &[Write],
    ) -> Result<Option<NoUndo>, ZnodeAccessError> {
        Ok(self.prepare_first_part(session, writes).await?.undo.err())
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

/// What is known about a change's undo only after its writes.
#[derive(Clone)]
enum UndoUpdate {
    /// The resulting znode, and the undo as JSON.
    Final(ZnodePath, Option<String>),
    /// The undo of the writes before a failure.
    Partial(Option<String>),
    Uncertain,
    UndoneBy(i64),
}

impl UndoUpdate {
    async fn save(self, store: Store, number: i64) -> menagerie_store::Result<()> {
        match self {
            Self::Final(path, undo) => store.save_undo(number, &path, undo.as_deref()).await,
            Self::Partial(undo) => store.save_partial_undo(number, undo.as_deref()).await,
            Self::Uncertain => store.mark_znode_change_uncertain(number).await,
            Self::UndoneBy(undo) => store.mark_znode_change_undone(number, undo).await,
        }
    }
}

/// Raises the versions of the written znodes, and tells the undo about them. Goes on after a
/// failure, and returns the first.
async fn raise_versions(
    session: &Session,
    writes: &[Write],
    mut undo: Option<&mut Inverse>,
) -> Result<()> {
    let mut result = Ok(());
    for versions::NeededVersion { index, path, version, is_reachable } in
        versions::list_needed(writes)
    {
        let raised = if is_reachable {
            versions::raise(session, path, version).await
        } else {
            Err(blocked(path, ZnodeBlocker::VersionBehind { version }))
        };
        if raised.is_ok()
            && let Some(undo) = &mut undo
        {
            undo.expect_version(index, version);
        }
        result = result.and(raised);
    }
    result
}

/// Returns the znode to show next: `path` or, if the writes deleted it, its new location or else
/// its parent.
fn path_to_show(writes: &[Write], path: &ZnodePath) -> ZnodePath {
    if !writes.iter().any(|write| matches!(write, Write::Delete { .. }) && write.path() == path) {
        return path.clone();
    }
    let moved = writes
        .iter()
        .find(|write| matches!(write, Write::Create { .. }))
        .map(|write| write.path().clone());
    moved.or_else(|| path.parent()).unwrap_or_else(ZnodePath::root)
}

/// Returns whether ZooKeeper appends a sequence number to the name.
fn is_sequential(writes: &[Write]) -> bool {
    matches!(writes, [Write::Create { mode: ZnodeMode::Sequential, .. }])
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
