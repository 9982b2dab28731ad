//! The znode explorer's data: the selected znode, the table of its children, and windows of the
//! tree's branches.

use menagerie_model::{
    Timestamp,
    znodes::{Stat, ZnodePath},
};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use super::{ChildrenPage, ZnodeQuery, page::ZnodePage};

/// The number of rows on one page of the table of children.
pub const TABLE_PAGE_SIZE: u32 = 50;
/// The size of the first window in a branch that doesn't fit into one. It covers the rows that a
/// tree renders.
pub const FIRST_WINDOW_ROWS: u32 = 100;
/// The number of branches that one request reads. Further ones are ignored.
pub const MAX_WINDOWS: usize = 16;

/// The parts that an open page already has, and doesn't need again. The default reads everything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ExplorerOptions {
    /// Leaves out the levels of the ancestors.
    pub has_tree: bool,
    /// Marks a periodic refresh, which doesn't repeat an expensive sort.
    pub is_refresh: bool,
    /// The [`revision`] that the page shows, if any.
    pub revision: String,
}

/// Returns a text that changes whenever the znode, its ACL or its list of children does.
pub fn revision(stat: &Stat) -> String {
    format!("{}.{}.{}", stat.mzxid.0, stat.pzxid.0, stat.aversion)
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExplorerPage {
    /// The query that this answers.
    pub query: ZnodeQuery,
    /// The selected znode. It differs from the query's if the user may read only subtrees of that.
    pub path: ZnodePath,
    /// The children of the znodes along the path, from the top down.
    pub levels: Vec<ChildrenPage>,
    pub detail: ZnodeDetail,
    /// `None` if the znode can't be read, or a refresh skipped the sort.
    pub table: Option<ChildTable>,
    pub read_at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeDetail {
    /// The znode, without its `levels`.
    Found(Box<ZnodePage>),
    /// The znode still has the revision that the page shows.
    Unchanged,
    /// The znode doesn't exist. Holds an ancestor that does, if the user may read one.
    Missing(Option<ZnodePath>),
    /// The ACL hides even the stat.
    Denied,
}

/// Selects the part of a branch around one child.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct WindowQuery {
    /// The parent.
    pub path: String,
    /// The child's name, which needn't exist. Unlike an index, it keeps its meaning while siblings
    /// come and go.
    pub name: String,
    /// The child's index, used if `name` is empty.
    pub index: u32,
}

/// One page of the table of a znode's children.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChildTable {
    pub rows: Vec<ChildRow>,
    /// The number of children, or of those that match the prefix.
    pub total: u32,
    pub offset: u32,
    pub state: TableState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TableState {
    /// In the requested order, which refreshes keep current.
    Live,
    /// In the requested order as of this time. There are too many children to sort them at each
    /// refresh.
    SortedAt(Timestamp),
    /// In the order of names, because not all stats could be read in time.
    Unsorted,
    /// The list is too long, or an ACL hides it.
    Unlisted,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChildRow {
    pub name: String,
    /// `None` if an ACL hides the child, or it was just deleted.
    pub stat: Option<Stat>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, EnumString, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ChildColumn {
    #[default]
    Name,
    Size,
    Version,
    Modified,
    Owner,
}

/// The order of the table. In URLs it is the column, after a minus sign if descending.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChildOrder {
    pub column: ChildColumn,
    pub is_descending: bool,
}

impl ChildOrder {
    /// Falls back to the order of names, because users can edit any URL.
    pub fn from_key(key: &str) -> Self {
        let column = key.strip_prefix('-').unwrap_or(key).parse();
        column
            .map(|column| Self { column, is_descending: key.starts_with('-') })
            .unwrap_or_default()
    }

    pub fn key(self) -> String {
        [if self.is_descending { "-" } else { "" }, self.column.into_str()].concat()
    }

    /// Returns the order after a click on a column's heading. Figures start with the largest.
    pub fn toggled(self, column: ChildColumn) -> Self {
        Self {
            column,
            is_descending: if column == self.column {
                !self.is_descending
            } else {
                column != ChildColumn::Name
            },
        }
    }
}
