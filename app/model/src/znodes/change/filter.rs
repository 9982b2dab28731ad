//! The choice of the children to delete.

use serde::{Deserialize, Serialize};

/// The conditions that a child must all meet to be deleted. The default selects every child.
///
/// The audit and change requests store it as JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ClearFilter {
    /// Nothing in the child's subtree was created or written for this many seconds.
    pub older_than_s: Option<u32>,
    pub no_children: bool,
    /// Nothing in the child's subtree has data.
    pub no_data: bool,
    /// The whole name, where `*` stands for any text and `?` for one character.
    pub name_pattern: Option<String>,
    /// This many of the children whose names match stay, those created last.
    pub keep_newest: u16,
}
