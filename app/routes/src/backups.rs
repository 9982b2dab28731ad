//! URLs for an ensemble's backups.

use menagerie_model::{EnsembleName, Timestamp};

use super::{Address, below};

/// Links to the backups page. Posting to it starts a backup.
pub fn backups(name: &EnsembleName) -> Address {
    Address(below(name, "/backups"))
}

/// Links to the download of a backup.
pub fn backup(name: &EnsembleName, at: Timestamp) -> Address {
    Address(format!("/api/v1{}?at={}", below(name, "/backup"), at.rfc3339()))
}

/// Returns the form target that restores a backup.
pub fn restore_backup(name: &EnsembleName) -> Address {
    Address(below(name, "/backups/restore"))
}

/// Returns the form target that makes a member take a snapshot.
pub fn take_snapshot(name: &EnsembleName) -> Address {
    Address(below(name, "/backups/snapshot"))
}
