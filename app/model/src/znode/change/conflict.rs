use serde::{Deserialize, Serialize};

use crate::plan::DiffLine;

/// Somebody else wrote while this was being written.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conflict {
    /// The version that the znode has now.
    pub version: i32,
    /// What they changed; nothing where what was read first is not known any more.
    pub theirs: Vec<DiffLine>,
    /// What saving would change now.
    pub own: Vec<DiffLine>,
    /// Both changes in one text, where they are apart.
    pub merged: Option<String>,
}
