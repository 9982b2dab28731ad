//! Data of an ensemble's backups page.

use menagerie_model::{
    EnsembleName, Timestamp, Zxid,
    backups::{Backup, BackupState, Restore, exact::ExactBackup, mode::Coverage},
};
use serde::{Deserialize, Serialize};

use crate::backups::{rehearsal::Rehearsals, schedule::ScheduleSettings};

/// An ensemble's backups and restores, and the actions available to the viewer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BackupsPage {
    /// The ensemble, which might no longer exist.
    pub ensemble: EnsembleName,
    /// `None` if the ensemble is gone.
    pub coverage: Option<Coverage>,
    /// `None` if no backups are scheduled.
    pub schedule: Option<ScheduleSettings>,
    /// Newest first.
    pub backups: Vec<Backup>,
    /// The time of the first of `backups` that is of the ensemble which has the name now.
    pub own_portable_since: Option<Timestamp>,
    pub exact: ExactBackups,
    pub rehearsals: Rehearsals,
    /// Newest first, each with the client address of its target ensemble.
    pub restores: Vec<(Restore, Option<String>)>,
    /// Whether the viewer can create, download and restore backups.
    pub can_manage: bool,
    /// Whether the viewer can download backups, and bring their znodes back.
    pub can_restore: bool,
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
        self.backups
            .iter()
            .map(|backup| &backup.state)
            .chain(exact)
            .chain(restores)
            .any(|state| *state == BackupState::Running)
    }
}

/// The backup summary on an ensemble's page.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct BackupSummary {
    /// The newest successful backup.
    pub last: Option<Backup>,
    /// A failed backup that is newer than `last`.
    pub failed: Option<Backup>,
    /// Whether the viewer can download the file.
    pub can_download: bool,
    /// Whether an earlier ensemble of this name had its own schedule, and none has been chosen for
    /// this one.
    pub needs_schedule: bool,
}

/// The form that requests a restore.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct RestoreForm {
    /// The backup's time; empty for the newest.
    pub at: String,
    /// `cluster/namespace/name`.
    pub into: String,
    /// ACL entries that replace hidden digests.
    pub acl: String,
    pub reason: String,
}

/// A period in which every second can be restored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreRange {
    pub from: Timestamp,
    pub until: Timestamp,
    /// The last shipped transaction, which can be within the second `until`.
    pub last_zxid: Zxid,
    /// Whether logs are still added to it.
    pub is_open: bool,
    /// Why the last shipment failed, or why the range ended.
    pub error: Option<String>,
}

/// The exact backups on an ensemble's page.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExactBackups {
    /// Whether new ones are made.
    pub is_on: bool,
    /// Whether Menagerie is known to lack the Kubernetes permission for them.
    pub lacks_permission: bool,
    /// Newest first.
    pub backups: Vec<ExactBackup>,
    /// Newest first.
    pub ranges: Vec<RestoreRange>,
    /// The ensembles to offer for a restore: this one, and empty ones.
    pub targets: Vec<EnsembleName>,
    /// Whether the viewer can upload a server's files for this ensemble.
    pub can_upload: bool,
}
