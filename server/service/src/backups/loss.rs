//! Records that an ensemble's data has vanished, with the backup that still has it, and ends that
//! record after a restore.

use menagerie_core::error::Result;
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member, Timestamp, Uid,
    actions::{ActionKind, data::DataAction, restore::RestoreStep},
    audit::{AuditAction, AuditResult},
    backups::BackupState,
    ensemble::data_loss::{DataLoss, LastBackup, TreeSample},
    operations::{Operation, OperationState},
    plan::Step,
    timeline::Event,
    znodes::ZnodePath,
};
use menagerie_store::Incarnation;

use super::BackupService;
use crate::boxed;

/// How many of the latest operations and changes are searched for a restore.
const SEARCHED: u32 = 100;

impl BackupService {
    /// Records a loss that the polls have shown, unless Menagerie has replaced the data itself.
    #[boxed]
    pub async fn record_loss(&self, name: &EnsembleName, uid: &Uid, loss: DataLoss) -> Result<()> {
        for row in self.store.recent_operations(name, SEARCHED).await? {
            let may_be_cause = matches!(row.action, ActionKind::Restore | ActionKind::Recover)
                && row.requested_at <= loss.after.at
                && row.ended_at.is_none_or(|end| end >= loss.before.at);
            if may_be_cause && self.store.find_operation(&row.id).await?.is_some_and(has_switched) {
                return Ok(());
            }
        }
        let last = self.last_moment_until(name, loss.before.at).await?;
        let backup = last.map_or(LastBackup::None, LastBackup::At);
        Ok(self.store.save_data_loss(uid, &DataLoss { backup, ..loss }).await?)
    }

    /// While this is so, retention removes nothing, because any backup may be the one to restore.
    pub(super) fn has_lost_data(&self, name: &EnsembleName) -> bool {
        self.lookup.status_of(name).is_ok_and(|status| status.data_loss().is_some())
    }

    /// Ends the ensemble's loss if its tree has been restored since.
    #[boxed]
    pub async fn end_restored_loss(&self, status: &EnsembleStatus) -> Result<()> {
        let Some(loss) = status.data_loss() else { return Ok(()) };
        if self.is_restored(&status.name, loss).await? || self.is_imported(status, loss).await? {
            self.store.end_data_loss(&status.uid, loss.after.at, None, self.clock.now()).await?;
        }
        Ok(())
    }

    async fn is_restored(&self, name: &EnsembleName, loss: &DataLoss) -> Result<bool> {
        let since = loss.after.at..self.clock.now();
        let operations = self.store.operations_within(name, &since, SEARCHED).await?;
        Ok(operations.iter().any(|(_, event)| {
            let Event::Operation(operation) = event else { return false };
            operation.state == OperationState::Succeeded
                && (operation.action == ActionKind::Restore
                    || operation.action == ActionKind::Data(DataAction::RestoreBackup))
        }))
    }

    /// Bringing back the root is the restore of an ensemble whose files Menagerie can't replace.
    async fn is_imported(&self, status: &EnsembleStatus, loss: &DataLoss) -> Result<bool> {
        // A small import at the root restores nothing.
        let is_refilled = |tree: TreeSample| tree.client_znodes() * 2 > loss.before.client_znodes();
        let leader = status.leader.and_then(|index| status.members.get(usize::from(index)));
        if is_refilled(loss.after) || !leader.and_then(Member::tree_sample).is_some_and(is_refilled)
        {
            return Ok(false);
        }
        let root = ZnodePath::root();
        let incarnation = Incarnation { uid: status.uid.clone(), since: loss.after.at };
        let changes = self.store.znode_changes(&status.name, &incarnation, &root, SEARCHED.into());
        Ok(changes.await?.iter().any(|change| {
            change.at > loss.after.at
                && (change.action, change.result) == (AuditAction::ImportZnodes, AuditResult::Done)
                && change.path == root
        }))
    }

    /// Returns the last moment up to `until` that the ensemble's own backups and logs have.
    async fn last_moment_until(
        &self,
        name: &EnsembleName,
        until: Timestamp,
    ) -> Result<Option<Timestamp>> {
        let backups = self.current_backups(name).await?;
        let done = backups.iter().filter(|backup| backup.state == BackupState::Done);
        let portable = done.map(|backup| backup.at).filter(|at| *at <= until).max();
        Ok(portable.max(self.last_exact_moment_until(name, until).await?))
    }
}

/// Returns whether the members may have been told to use other files.
fn has_switched(operation: Operation) -> bool {
    let mut begun = operation.steps.iter().filter(|record| record.started_at.is_some());
    begun.any(|record| record.step == Step::Restore(RestoreStep::Switch))
}
