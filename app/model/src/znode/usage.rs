//! How much a tree holds, branch by branch. Measurements are stored in this form: a new field needs a default.

use serde::{Deserialize, Serialize};

use super::ZnodePath;
use crate::Timestamp;

/// `jute.maxbuffer`, unless somebody raised it: a Java client takes no longer answer.
pub const PACKET_LIMIT: u64 = 0xf_ffff;

/// One measurement.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Usage {
    /// The whole tree.
    pub total: Branch,
    /// The largest children of its root, by each measure.
    pub branches: Vec<Branch>,
    /// Parents whose list of children takes more than half of the packet limit, the longest first.
    pub wide: Vec<Wide>,
    /// Znodes that were looked at.
    pub read: u64,
    /// Whether ACLs or the time limit left something out.
    pub is_partial: bool,
    /// When.
    pub at: Timestamp,
}

/// A znode with everything below it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Branch {
    /// Where.
    pub path: ZnodePath,
    /// Paths and data.
    pub bytes: u64,
    /// Itself included.
    pub znodes: u64,
    /// Its own children, always exact.
    pub children: u64,
    /// Whether bytes and znodes come from a sample.
    pub is_estimate: bool,
}

/// A parent of very many.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Wide {
    /// Where.
    pub path: ZnodePath,
    /// Of how many.
    pub children: u64,
    /// The size of the answer that lists them.
    pub list_bytes: u64,
}

/// What makes a branch large.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// Paths and data.
    Bytes,
    /// All its znodes.
    Znodes,
    /// Its own children.
    Children,
}

impl Measure {
    /// All of them.
    pub const ALL: [Self; 3] = [Self::Bytes, Self::Znodes, Self::Children];

    /// The word in addresses.
    pub const fn key(self) -> &'static str {
        match self {
            Self::Bytes => "bytes",
            Self::Znodes => "znodes",
            Self::Children => "children",
        }
    }

    /// How large a branch is by it.
    pub const fn of(self, branch: &Branch) -> u64 {
        match self {
            Self::Bytes => branch.bytes,
            Self::Znodes => branch.znodes,
            Self::Children => branch.children,
        }
    }
}

impl Usage {
    /// Whether every child of the root is among the branches.
    pub const fn names_all(&self) -> bool {
        self.branches.len() as u64 == self.total.children
    }

    /// The root or one of its children: an empty one where it was not there, and nothing where that is not known.
    pub fn branch(&self, path: &ZnodePath) -> Option<Branch> {
        let absent = || Branch { path: path.clone(), bytes: 0, znodes: 0, children: 0, is_estimate: false };
        self.branches.iter().chain([&self.total]).find(|branch| branch.path == *path).cloned().or_else(|| self.names_all().then(absent))
    }
}
