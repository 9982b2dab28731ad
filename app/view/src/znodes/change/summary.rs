//! Summaries of a subtree before a change.

use menagerie_model::{Zxid, znodes::ZnodePath};
use serde::{Deserialize, Serialize};

/// A summary of a znode and its descendants.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SubtreeSummary {
    /// The number of znodes, including the root.
    pub count: u64,
    /// The total size of their data.
    pub bytes: u64,
    /// The number of ephemeral znodes.
    pub ephemeral: u64,
    /// The first paths of the subtree.
    pub first: Vec<ZnodePath>,
    /// The highest `czxid` in the subtree.
    pub newest: Option<Zxid>,
    /// Whether the time ran out. Only `count` then covers the whole subtree, and `newest` is
    /// unknown.
    pub is_partial: bool,
}

/// The identity of the znodes that were read before a change was requested. The change applies to
/// no others.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ObservedZxids {
    /// The `czxid` of the znode itself.
    pub czxid: Option<Zxid>,
    /// The highest `czxid` in its subtree.
    pub newest: Option<Zxid>,
}
