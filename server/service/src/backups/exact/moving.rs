//! The exact backups from which a move restores.

use menagerie_core::error::Result;
use menagerie_model::{
    EnsembleName, Timestamp,
    actions::intent::Intent,
    backups::{BackupBlocker, exact::BackupCause},
    moves::InexactReason,
};

use crate::{
    backups::{BackupService, blocked},
    self_service::policy::is_free,
};

impl BackupService {
    /// Returns why the files of `source` can't be restored on `target`, if they can't.
    pub(crate) async fn exact_move_obstacle(
        &self,
        source: &EnsembleName,
        target: &EnsembleName,
    ) -> Result<Option<InexactReason>> {
        if [source, target].iter().any(|name| self.may_read_files(name) != Some(true))
            || self.serving_files(source).is_err()
        {
            return Ok(Some(InexactReason::NoFiles));
        }
        let coverage = self.coverage(source);
        if !coverage.has_storage || coverage.is_fixed && !coverage.kinds().exact {
            return Ok(Some(InexactReason::NoStorage));
        }
        let restore = Intent::Restore { source: source.clone(), at: self.clock.now(), zxid: None };
        let policies = self.policies.covering_policies(target).await?;
        if !is_free(&restore, &policies) {
            return Ok(Some(InexactReason::Restricted));
        }
        Ok(None)
    }

    /// Makes a backup, and returns its time. It has the cause of the others that Menagerie adds, so
    /// that it pushes out no scheduled one.
    pub(crate) async fn back_up_for_move(&self, name: &EnsembleName) -> Result<Timestamp> {
        let backup = self
            .begin_exact_backup(name, BackupCause::Gap, None)
            .await?
            .ok_or_else(|| blocked(BackupBlocker::Running))?;
        let at = backup.at;
        self.copy_serving_member(name, backup).await?;
        Ok(at)
    }
}
