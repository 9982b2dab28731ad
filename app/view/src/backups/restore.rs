//! The choice of what to restore, from either kind of backup.

use std::hash::{DefaultHasher, Hash, Hasher};

use menagerie_model::{EnsembleName, Timestamp};
use serde::{Deserialize, Serialize};

use crate::{actions::restore::RestorePointForm, checkbox};

/// Names what to import: a subtree in a backup, or an uploaded file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct BringBackQuery {
    /// Empty if the page imports a file instead.
    pub path: String,
    /// A backup's time, one that the shipped logs cover, or a zxid.
    pub at: String,
    /// For a zxid, the time of a backup of its ensemble.
    pub backup: String,
    /// Whether `at` names a portable backup.
    #[serde(with = "checkbox")]
    pub portable: bool,
    /// Whether ACLs kept branches out of that backup. It only adds a warning.
    #[serde(with = "checkbox")]
    pub partial: bool,
    /// The ensemble that was backed up, as `cluster/namespace/name`. Empty for the one that gets
    /// the znodes.
    pub from: String,
    /// Whether to overwrite znodes that have other data now.
    #[serde(with = "checkbox")]
    pub replace: bool,
    /// Another path for the subtree. Empty keeps its own.
    pub to: String,
    /// ACL entries that replace hidden digests.
    pub acl: String,
    /// The ID of the upload that holds the znodes.
    pub upload: String,
    /// The [`Self::source_key`] with which a backup was read into `upload`.
    pub read: String,
}

impl BringBackQuery {
    pub const fn is_file(&self) -> bool {
        self.path.is_empty()
    }

    /// Returns a hash of the fields that decide which znodes are read from a backup. Missing
    /// ancestors are read only without a destination.
    pub fn source_key(&self) -> String {
        let Self { path, at, backup, portable, from, to, .. } = self;
        let mut hasher = DefaultHasher::new();
        (path, at, backup, portable, from, to.trim().is_empty()).hash(&mut hasher);
        format!("{:x}", hasher.finish())
    }
}

/// The form that every restore begins with.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct RestoreChoice {
    /// Whether the form is shown although it has no point.
    #[serde(with = "checkbox")]
    pub choose: bool,
    /// A time or a zxid. Empty for the latest.
    pub point: String,
    /// For a zxid, the time of a backup of its ensemble.
    pub backup: String,
    /// Whether only `path` is restored.
    #[serde(with = "checkbox")]
    pub one_path: bool,
    pub path: String,
    /// The ensemble that gets the data, as `cluster/namespace/name`. Empty for the one that was
    /// backed up.
    pub target: String,
}

impl RestoreChoice {
    pub fn latest() -> Self {
        Self { choose: true, ..Self::default() }
    }

    pub fn at(time: Timestamp) -> Self {
        Self { point: time.rfc3339(), ..Self::default() }
    }

    pub const fn is_open(&self) -> bool {
        self.choose || !self.point.is_empty()
    }
}

/// The preview that a [`RestoreChoice`] leads to, each with the ensemble that gets the data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RestorePreview {
    /// The plan that replaces the members' files with those of an exact backup.
    ReplaceFiles(EnsembleName, RestorePointForm),
    /// The form that writes the portable backup of this time into an empty ensemble.
    FillEmpty(EnsembleName, Timestamp),
    /// The import of one subtree.
    BringBack(EnsembleName, BringBackQuery),
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn source_key_changes_only_with_what_is_read() {
        let key = |path: &str, at: &str, to: &str, replace: bool| {
            let [path, at, to] = [path, at, to].map(str::to_owned);
            BringBackQuery { path, at, to, replace, ..BringBackQuery::default() }.source_key()
        };
        let first = key("/a", "0x1", "/b", false);
        assert_eq!(key("/a", "0x1", "/c", true), first);
        assert_ne!(key("/x", "0x1", "/b", false), first);
        assert_ne!(key("/a", "0x2", "/b", false), first);
        assert_ne!(key("/a", "0x1", "", false), first);
    }
}
