//! Znodes: their paths, stats, ACLs and data views.

use serde::{Deserialize, Serialize};

use crate::{Timestamp, Zxid};

mod acl;
mod cesu8;
pub mod change;
mod format;
mod path;
pub mod usage;
pub mod versions;

pub use acl::{Acl, AclPermission, ParseAclError};
pub use cesu8::join_surrogates;
pub use format::DataFormat;

pub use path::{
    MAX_PATH_BYTES, MAX_PATH_DEPTH, PathError, ZnodePath, cmp_walk_order, escape_invisible,
    is_sequential,
};

/// `Stat` of `zookeeper.jute`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stat {
    /// The transaction that created the znode.
    pub czxid: Zxid,
    /// The transaction that last changed its data.
    pub mzxid: Zxid,
    /// The transaction that last changed its children.
    pub pzxid: Zxid,
    /// The creation time.
    pub ctime: Timestamp,
    /// The time of the last data change.
    pub mtime: Timestamp,
    /// The number of changes to the data.
    pub version: i32,
    /// The number of changes to the children.
    pub cversion: i32,
    /// The number of changes to the ACL.
    pub aversion: i32,
    /// The session that owns an ephemeral znode, in hex. Its top byte is the ID of the server that
    /// created the session.
    pub ephemeral_owner: Option<String>,
    /// The size of the data in bytes.
    pub data_length: i32,
    pub num_children: i32,
}

impl Stat {
    pub const fn is_ephemeral(&self) -> bool {
        self.ephemeral_owner.is_some()
    }

    /// Returns the number of the next sequential child, which is how many children were ever
    /// created.
    ///
    /// Servers report `cversion` as twice that, minus the children that exist.
    pub const fn next_sequence(&self) -> u32 {
        self.cversion.wrapping_add(self.num_children).cast_unsigned() / 2
    }
}

/// One child in the tree.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Child {
    /// The last path segment.
    pub name: String,
    /// `None` if the child couldn't be read, because READ is missing or it was just deleted.
    pub num_children: Option<i32>,
    /// The version of the data. `None` like `num_children`.
    pub version: Option<i32>,
    pub ephemeral: bool,
}

impl Child {
    /// Creates a child from its stat, if that could be read.
    pub fn new(name: String, stat: Option<&Stat>) -> Self {
        let (num_children, version) = stat.map(|stat| (stat.num_children, stat.version)).unzip();
        Self { name, num_children, version, ephemeral: stat.is_some_and(Stat::is_ephemeral) }
    }
}

/// A change to a znode that is shown in the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeRowChange {
    /// The data was written.
    Changed,
    /// The znode was deleted.
    Gone,
}
