//! URLs for an ensemble's backups.

use menagerie_model::{EnsembleName, Timestamp, actions::ActionKind};
use menagerie_view::{
    actions::restore::{RecoverQuery, RestorePointForm},
    backups::{
        past::PastQuery,
        rehearsal::RehearsalForm,
        restore::{BringBackQuery, RestoreChoice},
        schedule::ScheduleForm,
    },
};
use serde::{Deserialize, Serialize};

use super::{Href, action_path, ensemble_path, query};

/// Links to the backups page. Posting to it starts each kind of backup that the ensemble gets.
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
    /// The chosen target.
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

/// Returns the form target that makes an exact backup of uploaded files.
pub fn upload_backup(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/upload"))
}

/// Returns the form target that deletes such a backup.
pub fn delete_uploaded_backup(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/delete-upload"))
}

/// Returns the form target that gives the backups of deleted ensembles to the one that has their
/// name.
pub fn assign_earlier_backups(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/assign"))
}

/// Returns the form target that deletes the backups of deleted ensembles.
pub fn delete_earlier_backups(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/delete-earlier"))
}

/// Returns the form target that scans the store.
pub fn scan_backup_store() -> Href {
    Href("/objects/scan".into())
}

/// Returns the form target that starts a rehearsal.
pub fn rehearse(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/rehearse"))
}

/// Returns the form target that changes the rehearsal schedule.
pub fn rehearsal_schedule(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/rehearsal-schedule"))
}

/// Links to the backups page, with the rehearsal form filled in.
pub fn backups_with_rehearsal(name: &EnsembleName, form: &RehearsalForm) -> Href {
    Href(ensemble_path(name, "/backups") + &query::suffix(form))
}

/// Links to the download of an exact backup.
pub fn exact_backup(name: &EnsembleName, at: Timestamp) -> Href {
    Href(format!("/api/v1{}?at={}", ensemble_path(name, "/exact-backup"), at.rfc3339()))
}

/// Links to the backups page, with the form that every restore begins with.
pub fn choose_restore(name: &EnsembleName, choice: &RestoreChoice) -> Href {
    Href(ensemble_path(name, "/backups") + &query::suffix(choice))
}

/// Returns the target of that form, which leads to a preview.
pub fn preview_restore(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/preview"))
}

/// Returns the form target that turns backups on or off.
pub fn backup_mode(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/backups/mode"))
}

/// Links to the form of a restore from an exact backup, or to its plan.
pub fn restore(name: &EnsembleName, form: &RestorePointForm) -> Href {
    Href(action_path(name, ActionKind::Restore) + &query::suffix(form))
}

/// Links to the plan of a recovery.
pub fn recover(name: &EnsembleName, lost: &RecoverQuery) -> Href {
    Href(action_path(name, ActionKind::Recover) + &query::suffix(lost))
}

/// Links to a znode as it was.
pub fn past_znode(name: &EnsembleName, past: &PastQuery) -> Href {
    Href(ensemble_path(name, "/backups/znode") + &query::suffix(past))
}

/// Links to the preview of importing a subtree from a backup.
pub fn bring_back(name: &EnsembleName, subtree: &BringBackQuery) -> Href {
    Href(ensemble_path(name, "/znodes/import") + &query::suffix(subtree))
}

/// Links to the download of a subtree as it was.
pub fn past_export(name: &EnsembleName, past: &PastQuery) -> Href {
    Href(format!("/api/v1{}{}", ensemble_path(name, "/exact-backup/export"), query::suffix(past)))
}
