//! The choice of what to restore, from either kind of backup.

use serde::{Deserialize, Serialize};

use crate::checkbox;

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
    #[serde(with = "checkbox::any_value")]
    pub portable: bool,
    /// The ensemble that was backed up, as `cluster/namespace/name`. Empty for the one that gets the znodes.
    pub from: String,
    /// Whether to overwrite znodes that have other data now.
    #[serde(with = "checkbox::any_value")]
    pub replace: bool,
    /// Another path for the subtree. Empty keeps its own.
    pub to: String,
    /// ACL entries that replace hidden digests.
    pub acl: String,
}
