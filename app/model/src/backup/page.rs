//! Data of an ensemble's backups page.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Timestamp,
    backup::{Backup, BackupState, Restore, exact::ExactBackups, rehearsal::Rehearsals, schedule::ScheduleSettings},
};

/// An ensemble's backups and restores, and the actions available to the viewer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BackupsPage {
    /// The ensemble, which might no longer exist.
    pub ensemble: EnsembleName,
    /// `None` if no backups are scheduled.
    pub schedule: Option<ScheduleSettings>,
    /// Newest first.
    pub backups: Vec<Backup>,
    #[serde(default)]
    pub exact: ExactBackups,
    #[serde(default)]
    pub rehearsals: Rehearsals,
    /// Newest first, each with the client address of its target ensemble.
    pub restores: Vec<(Restore, Option<String>)>,
    /// Whether the viewer can create, download and restore backups.
    pub can_manage: bool,
    /// Possible restore targets: ensembles that appear empty and that the viewer administers.
    pub targets: Vec<String>,
    /// Whether a member may be able to write a snapshot.
    pub has_snapshots: bool,
    /// The number of listed backups that are of deleted ensembles.
    pub earlier: u32,
    /// Whether their ensemble could be running where Menagerie doesn't see it.
    pub may_still_run: bool,
    /// Whether the viewer can give those to the ensemble that has the name now.
    pub can_assign: bool,
    /// The number of backups that were given to it, if the viewer can delete them.
    pub assigned: u32,
    pub read_at: Timestamp,
}

impl BackupsPage {
    /// Returns whether a backup or a restore is running.
    pub fn is_busy(&self) -> bool {
        let restores = self.restores.iter().map(|(restore, _)| &restore.state);
        let exact = self.exact.backups.iter().map(|backup| &backup.state);
        self.backups.iter().map(|backup| &backup.state).chain(exact).chain(restores).any(|state| *state == BackupState::Running)
    }
}
