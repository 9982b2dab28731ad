//! Addresses of an ensemble's backups.

use menagerie_model::{EnsembleName, Timestamp};

use super::{Address, below};

/// The page, and where a new backup is asked for.
pub fn backups(name: &EnsembleName) -> Address {
    Address(below(name, "/backups"))
}

/// One of them as a file.
pub fn backup(name: &EnsembleName, at: Timestamp) -> Address {
    Address(format!("/api/v1{}?at={}", below(name, "/backup"), at.rfc3339()))
}

/// Where a restore is asked for.
pub fn restore_backup(name: &EnsembleName) -> Address {
    Address(below(name, "/backups/restore"))
}

/// Where a member's own snapshot is asked for.
pub fn take_snapshot(name: &EnsembleName) -> Address {
    Address(below(name, "/backups/snapshot"))
}
