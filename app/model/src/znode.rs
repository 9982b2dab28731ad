//! Znodes: paths as ZooKeeper's `PathUtils` allows them, the stat structure of the jute file, data and how to show it, ACLs.

use serde::{Deserialize, Serialize};

use crate::{Timestamp, Zxid};

mod acl;
pub mod change;
pub mod compare;
mod format;
pub mod import;
pub mod page;
mod pasted;
mod path;
pub mod search;
pub mod usage;
pub mod usage_page;

pub use acl::{Acl, AclFault};
pub use format::DataFormat;
pub use pasted::pasted;
pub use path::{MAX_PATH_BYTES, MAX_PATH_DEPTH, PathFault, ZnodePath, visible};

/// Children on one page of the tree.
pub const CHILDREN_PAGE: u32 = 200;

/// `Stat` of `zookeeper.jute`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stat {
    /// Transaction that made it.
    pub czxid: Zxid,
    /// Transaction that last changed its data.
    pub mzxid: Zxid,
    /// Transaction that last changed its children.
    pub pzxid: Zxid,
    /// When it was made.
    pub ctime: Timestamp,
    /// When its data last changed.
    pub mtime: Timestamp,
    /// Changes of data.
    pub version: i32,
    /// Changes of children.
    pub cversion: i32,
    /// Changes of the ACL.
    pub aversion: i32,
    /// The session that holds an ephemeral znode, as hex; its top byte is the server that made the session.
    pub ephemeral_owner: Option<String>,
    /// Bytes of data.
    pub data_length: i32,
    /// Children.
    pub num_children: i32,
}

impl Stat {
    /// Whether it goes with a session.
    pub const fn is_ephemeral(&self) -> bool {
        self.ephemeral_owner.is_some()
    }

    /// The number of its next sequential child, which is how many children were ever created.
    ///
    /// Servers report `cversion` as twice that, minus the children that exist.
    pub const fn sequence(&self) -> u32 {
        self.cversion.wrapping_add(self.num_children).cast_unsigned() / 2
    }
}

/// How data is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DataForm {
    /// What a program wrote in a format of its own, as lines.
    Decoded,
    /// Indented JSON.
    Json,
    /// UTF-8 text.
    Text,
    /// Offsets, bytes and printable characters.
    Hex,
    /// The same of the bytes as they are stored, where they are packed.
    Raw,
}

impl DataForm {
    /// All of them.
    pub const ALL: [DataForm; 5] = [DataForm::Decoded, DataForm::Json, DataForm::Text, DataForm::Hex, DataForm::Raw];

    /// The word in addresses and answers.
    pub const fn key(self) -> &'static str {
        match self {
            DataForm::Decoded => "decoded",
            DataForm::Json => "json",
            DataForm::Text => "text",
            DataForm::Hex => "hex",
            DataForm::Raw => "raw",
        }
    }
}

/// How data is packed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Packing {
    Gzip,
    Zlib,
    Zstd,
    Lz4,
    Snappy,
}

impl Packing {
    /// Its name, in pages and answers.
    pub const fn name(self) -> &'static str {
        match self {
            Packing::Gzip => "gzip",
            Packing::Zlib => "zlib",
            Packing::Zstd => "zstd",
            Packing::Lz4 => "lz4",
            Packing::Snappy => "snappy",
        }
    }
}

/// A znode's data, already in the form to show.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DataView {
    /// All bytes.
    pub bytes: u64,
    /// Whether the data is null, which some clients treat differently from empty data.
    pub is_null: bool,
    /// How it is packed, and the bytes inside: those are what the forms show.
    pub packing: Option<(Packing, u64)>,
    /// What it is, where it can be decoded.
    pub format: Option<DataFormat>,
    /// The form shown.
    pub form: DataForm,
    /// Forms that this data has; `Hex` always.
    pub forms: Vec<DataForm>,
    /// What is shown, cut at a limit.
    pub text: String,
    /// How many bytes the text stands for, when it was cut.
    pub shown_bytes: u64,
}

/// One child in the tree.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Child {
    /// Its last part.
    pub name: String,
    /// Children of its own; `None` where it could not be read (no READ, or gone between).
    pub num_children: Option<i32>,
    /// Goes away with a session.
    pub ephemeral: bool,
}

/// One page of a znode's children, in order of name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChildrenPage {
    /// The parent.
    pub path: ZnodePath,
    /// Children on this page.
    pub children: Vec<Child>,
    /// All children, or all that match the prefix.
    pub total: u32,
    /// Index of the first on this page, from 0.
    pub offset: u32,
}

/// What the URL of the znode page asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct ZnodeQuery {
    /// The path; empty for the root.
    pub path: String,
    /// The key of a form of the data; empty for the right one.
    pub form: String,
    /// Index of the first child shown of the selected znode; empty for 0.
    pub offset: String,
    /// Only children whose name starts so.
    pub prefix: String,
}
