//! An ensemble's backups, and what can be done with them.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Timestamp,
    backup::{Backup, BackupState, Restore},
};

/// The page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BackupsPage {
    /// The ensemble, which may be gone.
    pub ensemble: EnsembleName,
    /// Hours between two, and how many are kept; nothing where none are made.
    pub schedule: Option<(u16, u16)>,
    /// Newest first.
    pub backups: Vec<Backup>,
    /// Newest first, each with the address for clients of the ensemble that it went into.
    pub restores: Vec<(Restore, Option<String>)>,
    /// Whether whoever looks may make, download and restore them.
    pub can_manage: bool,
    /// Ensembles that look empty, and that they administer.
    pub targets: Vec<String>,
    /// Whether a member may be able to write a snapshot.
    pub has_snapshots: bool,
    /// When this was read.
    pub read_at: Timestamp,
}

impl BackupsPage {
    /// Whether it will be different in a moment.
    pub fn is_busy(&self) -> bool {
        let restores = self.restores.iter().map(|(restore, _)| &restore.state);
        self.backups.iter().map(|backup| &backup.state).chain(restores).any(|state| *state == BackupState::Running)
    }
}
