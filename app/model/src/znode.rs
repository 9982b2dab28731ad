//! Znodes: their paths, stats, ACLs and data views.

use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

use crate::{Timestamp, Zxid, variants::variants};

mod acl;
mod cesu8;
pub mod change;
pub mod compare;
pub mod explorer;
mod format;
pub mod import;
pub mod page;
mod pasted;
mod path;
pub mod search;
pub mod usage;
pub mod usage_page;

pub use acl::{Acl, AclPermission, ParseAclError};
pub use cesu8::join_surrogates;
pub use format::DataFormat;
pub use pasted::extract_path;
pub use path::{MAX_PATH_BYTES, MAX_PATH_DEPTH, PathError, ZnodePath, escape_invisible};

/// The number of children on one page of the tree.
pub const CHILDREN_PAGE_SIZE: u32 = 200;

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
    /// The session that owns an ephemeral znode, in hex. Its top byte is the ID of the server that created the session.
    pub ephemeral_owner: Option<String>,
    /// The size of the data in bytes.
    pub data_length: i32,
    pub num_children: i32,
}

impl Stat {
    pub const fn is_ephemeral(&self) -> bool {
        self.ephemeral_owner.is_some()
    }

    /// Returns the number of the next sequential child, which is how many children were ever created.
    ///
    /// Servers report `cversion` as twice that, minus the children that exist.
    pub const fn next_sequence(&self) -> u32 {
        self.cversion.wrapping_add(self.num_children).cast_unsigned() / 2
    }
}

/// A representation of znode data for display.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr, VariantArray)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum DisplayMode {
    /// An application-specific format, decoded into lines.
    Decoded,
    /// Indented JSON.
    Json,
    /// UTF-8 text.
    Text,
    /// Offsets, bytes and printable characters.
    Hex,
    /// A hex dump of compressed data, as it is stored.
    Raw,
}

impl DisplayMode {
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the value used in URLs and API responses.
    pub const fn key(self) -> &'static str {
        self.into_str()
    }
}

/// The compression format of znode data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DataCompression {
    Gzip,
    Zlib,
    Zstd,
    Lz4,
    Snappy,
}

impl DataCompression {
    /// Returns the name used on pages and in API responses.
    pub const fn name(self) -> &'static str {
        match self {
            DataCompression::Gzip => "gzip",
            DataCompression::Zlib => "zlib",
            DataCompression::Zstd => "zstd",
            DataCompression::Lz4 => "lz4",
            DataCompression::Snappy => "snappy",
        }
    }
}

/// A znode's data, rendered for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DataView {
    /// The total size.
    pub bytes: u64,
    /// Whether the data is null, which some clients treat differently from empty data.
    pub is_null: bool,
    /// The compression format and the decompressed size. The display modes show the decompressed bytes.
    #[serde(rename = "packing")]
    pub compression: Option<(DataCompression, u64)>,
    /// The application format, if one was recognised.
    pub format: Option<DataFormat>,
    /// The mode in which `text` is rendered.
    pub form: DisplayMode,
    /// The modes available for this data. Always includes `Hex`.
    pub forms: Vec<DisplayMode>,
    /// The rendered data, truncated at a limit.
    pub text: String,
    /// The number of bytes that `text` covers if it was truncated.
    pub shown_bytes: u64,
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

/// One page of a znode's children, sorted by name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChildrenPage {
    /// The parent.
    pub path: ZnodePath,
    pub children: Vec<Child>,
    /// The number of children, or of those that match the prefix.
    pub total: u32,
    /// The zero-based index of the first child on this page.
    pub offset: u32,
    /// False if the list is too long, or an ACL hides it. `children` is then empty.
    pub is_listed: bool,
}

/// The query parameters of the znode page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct ZnodeQuery {
    /// The path; empty for the root.
    pub path: String,
    /// The key of a `DisplayMode`. Empty selects the best one.
    pub form: String,
    /// The index of the selected znode's first listed child. Empty means 0.
    pub offset: String,
    /// Lists only the children whose name starts with this.
    pub prefix: String,
    /// The key of the table's `ChildOrder`. Empty sorts by name.
    pub sort: String,
}
