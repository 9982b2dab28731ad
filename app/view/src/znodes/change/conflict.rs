use menagerie_model::plan::DiffLine;
use serde::{Deserialize, Serialize};

/// A concurrent write that happened while the user was editing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conflict {
    /// The znode's current version.
    pub version: i32,
    /// The other writer's changes. Empty if the original data is no longer known.
    pub theirs: Vec<DiffLine>,
    /// The changes that saving would make now.
    pub ours: Vec<DiffLine>,
    /// The text with both changes, if they don't overlap.
    pub merged: Option<String>,
}
