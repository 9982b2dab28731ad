//! Makes the copy of an exact move: a backup of the source, which is restored on the target.

use backon::{ConstantBuilder, Retryable};
use menagerie_core::error::{Error, LogError, Result};
use menagerie_model::{
    OperationId, actions::intent::Intent, audit::AuditAction, backups::BackupBlocker,
    error::AppError, moves::MoveBlocker, operations::OperationState, plan::GuardFact,
};
use menagerie_store::AuditIntent;
use menagerie_view::requests::page::Submitted;
use tokio::time::sleep;

use super::{POLL_INTERVAL, Run};
use crate::moves::blocked;

const BACKUP_BACKOFF: ConstantBuilder =
    ConstantBuilder::new().with_delay(POLL_INTERVAL).without_max_times();

impl Run<'_> {
    /// Backs up the source's files, and restores them on the target.
    pub(super) async fn restore(&mut self) -> Result<()> {
        let source = self.stored.state.source.clone();
        let backups = &self.moves.backups;
        let another_is_running = AppError::BackupBlocked { blocker: BackupBlocker::Running };
        let at = (|| Box::pin(backups.back_up_for_move(&source)))
            .retry(BACKUP_BACKOFF)
            .when(|error| error.kind == another_is_running)
            .await
            .map_err(|error| blocked(MoveBlocker::BackupFailed).with_source(error))?;
        // The backup may have taken minutes.
        let (source_tree, target) = self.open_trees().await?;
        // No restored znode is newer than the source's mark. A client's write after the restore is,
        // because it has a later epoch.
        let (saved, _) = tokio::try_join!(source_tree.mark(), self.claim_target(&target))?;
        self.own_writes().begin_restore(saved.newest_write);
        self.stored.state.operation = None;
        self.save().await?;
        let unrecorded = self.unrecorded;
        let guard = unrecorded.lock().await;
        let Submitted::Started(id) =
            Box::pin(self.request_restore(Intent::Restore { source, at, zxid: None })).await?
        else {
            return Err(Error::new(
                AppError::ApprovalRequired,
                "could not start the restore of a move",
            ));
        };
        self.stored.state.operation = Some(id.clone());
        if let Err(error) = self.save().await {
            // Whoever has cancelled or taken over the move doesn't know of this restore.
            let intent = AuditIntent::new(&self.cx, AuditAction::Abort, self.moves.clock.now());
            self.moves.abort(&id, intent.with_ensemble(&self.stored.state.target)).await?;
            return Err(error);
        }
        drop(guard);
        if self.wait_for_restore(&id).await {
            Ok(())
        } else {
            Err(blocked(MoveBlocker::RestoreFailed))
        }
    }

    /// Confirms the plan's doubts about the backup, because the move compares both trees
    /// afterwards. Any other loss stops it.
    async fn request_restore(&self, intent: Intent) -> Result<Submitted<OperationId>> {
        let operations = &self.moves.operations;
        let state = &self.stored.state;
        let request = async {
            let plan = self.moves.actions.plan(&self.cx, &state.target, &intent).await?;
            let is_accepted = plan.losses().all(|loss| matches!(loss, GuardFact::Restore(_)));
            let fingerprint = is_accepted.then(|| plan.fingerprint.clone());
            let parent = Some(self.work.lease.operation.clone());
            operations
                .begin_operation_for(&self.cx, plan, &state.reason, fingerprint.as_deref(), parent)
                .await
        };
        let result = request.await;
        operations
            .audit_refused_request(&self.cx, intent.action(), &state.target, &state.reason, result)
            .await
    }

    /// Waits for the restore that an interrupted run has started, and for any other operation on
    /// the target.
    pub(super) async fn wait_for_operation(&mut self) {
        if let Some(id) = self.stored.state.operation.clone() {
            self.wait_for_restore(&id).await;
        }
        if let Some(id) = self.moves.lookup.running_operation(&self.stored.state.target) {
            self.wait_for_end(&id).await;
        }
    }

    /// Returns whether the move's restore has succeeded.
    async fn wait_for_restore(&mut self, id: &OperationId) -> bool {
        let has_succeeded = self.wait_for_end(id).await == Some(OperationState::Succeeded);
        if has_succeeded {
            self.own_writes().end_restore();
        }
        has_succeeded
    }

    /// Returns `None` if there is no such operation.
    async fn wait_for_end(&self, id: &OperationId) -> Option<OperationState> {
        loop {
            if let Some(found) = self
                .moves
                .store
                .find_operation(id)
                .await
                .ok_or_debug("could not read the operation of a move")
            {
                let row = found?.row;
                if row.ended_at.is_some() {
                    return Some(row.state);
                }
            }
            sleep(POLL_INTERVAL / 2).await;
        }
    }
}
