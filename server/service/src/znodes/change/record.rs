//! Records a change in the audit with its undo, applies its writes, and then completes both
//! records.

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleName,
    error::AppError,
    znodes::{
        ZnodePath,
        change::{MAX_COUNTER_STEPS, NoUndo, ZnodeBlocker, ZnodeMode},
    },
};
use menagerie_store::{AuditIntent, AuditOutcome, Store};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, Write},
};

use super::{
    AppliedChange, ChangeRecord, blocked, clear,
    inverse::{self, Inverse},
};
use crate::znodes::{ZnodeAccessError, ZnodeService, counters, versions};

impl ZnodeService {
    /// Stores the audit record and the undo, applies the writes, and records the outcome.
    ///
    /// Only for writes that the policies have admitted. All others go through
    /// [`Self::submit_writes`].
    pub(in crate::znodes) async fn write_audited(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: Session,
        writes: Vec<Write>,
        record: ChangeRecord<'_>,
    ) -> Result<AppliedChange> {
        let undo = self.check_size_and_undo(name, &session, &writes, &record).await?;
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
            .begin_znode_change(&intent, name, &uid, &record.path, full_undo.as_deref())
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

    /// Returns the undo, or why there is none. Fails if a write is too large for the ensemble, or a
    /// promised undo can't be stored.
    pub(super) async fn check_size_and_undo(
        &self,
        name: &EnsembleName,
        session: &Session,
        writes: &[Write],
        record: &ChangeRecord<'_>,
    ) -> Result<Result<Inverse, NoUndo>> {
        let to_error = |error: ZnodeAccessError| error.into_error(name, &record.path);
        self.check_sizes(name, session, writes).await.map_err(to_error)?;
        match self.read_undo(session, writes).await.map_err(to_error)? {
            // Clients have deleted all of the children first, so nothing is lost.
            undo @ Err(NoUndo::Ephemeral) if record.clears.is_some() => Ok(undo),
            Err(reason) if record.needs_undo => {
                Err(blocked(&record.path, ZnodeBlocker::NoUndo(reason)))
            }
            undo => Ok(undo),
        }
    }

    pub(super) async fn read_undo(
        &self,
        session: &Session,
        writes: &[Write],
    ) -> Result<Result<Inverse, NoUndo>, ZnodeAccessError> {
        if writes.iter().any(|write| self.is_secret(write.path())) {
            return Ok(Err(NoUndo::Secret));
        }
        inverse::build(session, writes).await
    }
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
