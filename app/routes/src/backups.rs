//! URLs for an ensemble's backups.

use menagerie_model::{EnsembleName, Timestamp, backup::schedule::ScheduleForm};
use serde::{Deserialize, Serialize};

use super::{Href, ensemble_path, query};

/// Links to the backups page. Posting to it starts a backup.
pub fn backups(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups"))
}

/// Links to the download of a backup.
pub fn backup(name: &EnsembleName, at: Timestamp) -> Href {
    Href(format!("/api/v1{}?at={}", ensemble_path(name, "/backup"), at.rfc3339()))
}

/// The URL parameters that open the restore form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct RestoreQuery {
    /// The backup's time.
    pub restore: String,
    /// The target of a rejected form.
    pub into: String,
}

/// Links to the backups page, with the form that restores one.
pub fn restore_form(name: &EnsembleName, restore: &RestoreQuery) -> Href {
    Href(ensemble_path(name, "/backups") + &query::suffix(restore))
}

/// Returns the form target that restores a backup.
pub fn restore_backup(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/restore"))
}

/// Returns the form target that makes a member take a snapshot.
pub fn take_snapshot(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/snapshot"))
}

/// Returns the form target that changes the schedule.
pub fn backup_schedule(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/schedule"))
}

/// Links to the backups page, with the schedule form filled in.
pub fn backups_with(name: &EnsembleName, form: &ScheduleForm) -> Href {
    Href(ensemble_path(name, "/backups") + &query::suffix(form))
}
