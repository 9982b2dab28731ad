//! The choice of what to restore, from either kind of backup.

use menagerie_model::{EnsembleName, Timestamp};
use serde::{Deserialize, Serialize};

use crate::{actions::restore::RestorePointForm, checkbox};

/// Names a subtree in a backup, to import it.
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
