//! The explorer's view of a znode and its children.

pub mod change;
pub mod compare;
pub mod explorer;
pub mod import;
pub mod page;
pub mod pasted;
pub mod reason;
pub mod search;
pub mod usage;

use menagerie_model::znodes::{Child, DataFormat, ZnodePath};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr, VariantArray};

/// The number of children on one page of the tree.
pub const CHILDREN_PAGE_SIZE: u32 = 200;

/// A representation of znode data for display.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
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
    /// The compression format and the decompressed size. The display modes show the decompressed
    /// bytes.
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
