//! The exact backups from which a move restores.

use menagerie_core::error::Result;
use menagerie_model::{
    EnsembleName, Timestamp,
    backups::{BackupBlocker, exact::BackupCause},
    moves::InexactReason,
};

use crate::backups::{BackupService, blocked};

impl BackupService {
    /// Returns why the files of `source` can't be restored on `target`, if they can't.
    pub(crate) fn exact_move_obstacle(&self, source: &EnsembleName, target: &EnsembleName) -> Option<InexactReason> {
        if [source, target].iter().any(|name| self.may_read_files(name) != Some(true)) || self.serving_files(source).is_err() {
            return Some(InexactReason::NoFiles);
        }
        let coverage = self.coverage(source);
        let may_store = coverage.has_storage && (coverage.kinds().exact || !coverage.is_fixed);
        (!may_store).then_some(InexactReason::NoStorage)
    }

    /// Makes a backup, and returns its time.
    pub(crate) async fn back_up_for_move(&self, name: &EnsembleName) -> Result<Timestamp> {
        let backup = self.begin_exact_backup(name, BackupCause::Request, None).await?.ok_or_else(|| blocked(BackupBlocker::Running))?;
        let at = backup.at;
        self.copy_serving_member(name, backup).await?;
        Ok(at)
    }
}
