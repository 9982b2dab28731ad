use serde::{Deserialize, Serialize};

use crate::znode::{PathFault, ZnodePath};

/// Why a znode cannot be changed as it was asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeObstacle {
    /// It has this version by now.
    Changed { version: i32 },
    /// The znode that was read has been deleted, and another created at its path.
    Recreated,
    /// There is one of that path already.
    Exists,
    /// Its parent is missing.
    NoParent,
    /// Its parent is ephemeral, and those have no children.
    EphemeralParent,
    /// It has children.
    NotEmpty { children: u64 },
    /// At and below it are so many znodes, not as many as were seen.
    Others { count: u64 },
    /// More than are changed at once.
    TooMany { most: u64 },
    /// More bytes than are held at once.
    TooManyBytes { most: u64 },
    /// Below `/zookeeper` stands what the ensemble keeps for itself.
    Reserved,
    /// It would go into itself.
    Within,
    /// Its name must be typed: somebody else keeps it.
    Kept { by: Keeper },
    /// Its name must be typed: its children would be deleted.
    Unconfirmed,
    /// It has no children that could be deleted, and so many that stay.
    NothingToClear { skipped: u64 },
    /// The servers know no such identity, or nobody to give the permissions to.
    BadAcl,
    /// The servers hide a part of the ACL, which cannot be copied.
    HiddenAcl,
    /// The ACL may leave Menagerie without READ or ADMIN, and that was not confirmed.
    LocksOut,
    /// A quota does not let it grow.
    Quota,
    /// It has a quota, and ZooKeeper counts by one alone on the way down from the root.
    HasQuota,
    /// It has no quota that could be removed.
    NoQuota,
    /// The ensemble has no quorum, so it takes no writes.
    ReadOnly,
    /// The servers do not offer it: containers need 3.5, and times to live a setting.
    NotOffered,
    /// What was there before the change was not kept, or has been forgotten.
    NotKept,
    /// The plan promised an undo, which can't be kept.
    NoUndo(NoUndo),
    /// The change failed, or its outcome is unknown.
    NotCompleted,
    /// It was undone already, or something else was written since.
    Superseded,
    /// So many of the znodes are changed, and the rest is not.
    Partly { done: u64, all: u64 },
    /// The change was made, but the counters of this parent and so many more were not carried over.
    CountersBehind { more: u64 },
    /// The connection broke before the answer: what became of it cannot be told.
    Unknown,
}

/// Who keeps a znode that a person is about to change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Keeper {
    /// A client's session: it is ephemeral.
    Session,
    /// An operator, for which it is a record.
    Operator,
}

/// What is wrong with something typed about a znode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeFault {
    /// A path that ZooKeeper refuses.
    Path(PathFault),
    /// No JSON; where it ends to be.
    Json { line: u32, column: u32 },
    /// No pairs of hexadecimal digits.
    Hex,
    /// A batch of no children, or of too many.
    BatchSize,
    /// No base64.
    Base64,
    /// An entry of an ACL that is none.
    Acl { entry: String },
    /// A digest entry without a hash.
    NotADigest,
    /// A line of a file that is no exported znode, and why where that is known.
    Line { line: u32, fault: Option<Box<ZnodeFault>> },
    /// The znode with this position in a JSON document, counted from 1.
    Entry { number: u32, fault: Box<ZnodeFault> },
    /// A file that can't be imported.
    File(FileFault),
    /// More bytes than a znode may hold.
    TooLong { bytes: u64, most: u64 },
    /// A write of so many bytes, which the ensemble doesn't take.
    AboveMaxBuffer { path: ZnodePath, bytes: u64 },
}

/// Why a file, or a part of it, can't be imported.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FileFault {
    /// It has no znodes.
    Empty,
    /// A snapshot or a transaction log.
    ServerData,
    /// Commands for zkCli.
    ZkCliScript,
    /// zip, tar and the like.
    Archive,
    /// XML or HTML.
    Xml,
    /// No known kind.
    Unknown,
    /// It can't be read or unpacked to its end.
    Damaged,
    /// Neither UTF-8 nor UTF-16.
    Encoding,
    /// More than so many bytes, unpacked.
    TooLarge { most: u64 },
    /// More JSON values than fit into memory.
    TooManyValues,
    /// A key that its format doesn't have.
    UnknownKey { key: String },
    /// A key that is missing, or has a value of another type.
    WrongValue { key: String },
    /// One path with two different contents.
    Duplicate { path: String },
    /// A line of zkui that deletes.
    Deletion,
    /// The file goes to another path, and this znode isn't below its first one.
    Outside { path: String },
}

impl ZnodeFault {
    /// Quotes a malformed ACL entry, unless it may hold a password.
    pub fn bad_acl_entry(text: &str) -> Self {
        if text.to_lowercase().contains("digest") { Self::NotADigest } else { Self::Acl { entry: text.chars().take(200).collect() } }
    }
}

/// Why a change can't be undone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoUndo {
    /// It has more znodes or data than are stored.
    TooLarge,
    /// It touches `znodes.secret`.
    Secret,
    /// An ACL hides data or digests.
    Unreadable,
    /// It only deletes ephemeral znodes.
    Ephemeral,
    /// Clients deleted or changed all of its znodes first, so it deleted none.
    NothingDeleted,
}

impl NoUndo {
    /// The word in answers.
    pub const fn key(self) -> &'static str {
        match self {
            NoUndo::TooLarge => "too_large",
            NoUndo::Secret => "secret",
            NoUndo::Unreadable => "unreadable",
            NoUndo::Ephemeral => "ephemeral",
            NoUndo::NothingDeleted => "nothing_deleted",
        }
    }
}
