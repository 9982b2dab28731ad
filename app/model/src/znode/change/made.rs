use serde::{Deserialize, Serialize};

use crate::{
    Timestamp, Zxid,
    audit::{AuditAction, AuditResult},
    znode::ZnodePath,
};

/// A znode with everything below it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Below {
    /// Znodes, with itself.
    pub count: u64,
    /// Bytes of data.
    pub bytes: u64,
    /// Those that are ephemeral.
    pub ephemeral: u64,
    /// The first of them.
    pub first: Vec<ZnodePath>,
    /// The highest `czxid` among them.
    pub newest: Option<Zxid>,
}

/// The znodes that were read before a change was asked for. The change applies to no others.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Seen {
    /// The `czxid` of the znode itself.
    pub czxid: Option<Zxid>,
    /// The highest `czxid` below it.
    pub newest: Option<Zxid>,
}

/// The children of a parent, after a batch of them was deleted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cleared {
    pub deleted: u64,
    /// Those that stay: newer ones, and those with too many, ephemeral or unreadable znodes.
    pub skipped: u64,
    /// Those that wait for the next batch.
    pub remaining: u64,
}

/// A change that was made from here.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodeChanged {
    /// Its number in the audit.
    pub number: i64,
    /// When.
    pub at: Timestamp,
    /// By whom.
    pub actor: String,
    /// What was done.
    pub action: AuditAction,
    /// To which znode.
    pub path: ZnodePath,
    /// How it ended.
    pub result: AuditResult,
    /// Whether it can be undone, as long as nobody wrote since.
    pub undoable: bool,
    /// Whether it was.
    pub undone: bool,
}
