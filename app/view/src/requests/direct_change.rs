//! The preview that the approver of a direct change sees.

use menagerie_model::{
    plan::DiffLine,
    requests::direct_change::DirectChange,
    znodes::{
        ZnodePath,
        change::{NoUndo, ZnodeMode},
    },
};
use serde::{Deserialize, Serialize};

/// The effect that a direct change would have now.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DirectPreview {
    pub change: DirectChange,
    /// The writes of a change to znodes, in order. Only deletions and ACL changes of large subtrees
    /// are left out.
    pub writes: Vec<WritePreview>,
    /// The number of writes that were left out.
    pub omitted: u64,
    /// The number of znodes whose sequence counters are advanced if they are behind.
    pub counters: u64,
    pub no_undo: Option<NoUndo>,
}

impl DirectPreview {
    /// Returns the preview of a change that has no further details.
    pub const fn new(change: DirectChange) -> Self {
        Self { change, writes: Vec::new(), omitted: 0, counters: 0, no_undo: None }
    }
}

/// One write to a znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct WritePreview {
    pub path: ZnodePath,
    pub kind: WriteKind,
    /// `None` if the write sets no data.
    pub data: Option<DataPreview>,
    /// The change of the ACL, with digests masked.
    pub acl: Vec<DiffLine>,
    /// The mode of a new znode.
    pub mode: ZnodeMode,
    pub ttl_s: Option<u32>,
}

/// The effect of a write on its znode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum WriteKind {
    Create,
    SetData,
    SetAcl,
    Delete,
}

/// The data that a write sets.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DataPreview {
    /// The differences from the current text.
    Diff(Vec<DiffLine>),
    /// Binary or long data, which the approver can compare with a file by its hash.
    Hashed { bytes: u64, sha256: String },
    /// The user is neither the requester nor an approver, or an ACL keeps the data from them.
    Hidden { bytes: u64 },
}
