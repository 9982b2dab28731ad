//! The size of a subtree, by branch. These types are stored as JSON, so a new field needs a
//! default.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr};

use super::{Stat, ZnodePath};
use crate::Timestamp;

/// The default `jute.maxbuffer`. A Java client rejects longer responses.
pub const PACKET_LIMIT: u64 = 0xf_ffff;

/// One measurement.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Usage {
    /// The whole tree.
    pub total: Branch,
    /// The largest children of its root, by each measure.
    pub branches: Vec<Branch>,
    /// Parents whose child list exceeds half of the packet limit, the longest first.
    pub wide: Vec<WideParent>,
    /// Znodes that have used more than half of a counter, the highest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub counters: Vec<HighCounter>,
    /// The number of znodes read.
    pub read: u64,
    /// Whether ACLs or the time limit left something out.
    pub is_partial: bool,
    pub at: Timestamp,
}

/// The sizes that a measurement saw below the root's children. They are shown, but not stored.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct UsageDetail {
    /// Deeper branches with a notable share of the bytes or znodes.
    pub nested: Vec<Branch>,
    /// The znodes with the most data among those read, with its length, the largest first.
    pub largest: Vec<(ZnodePath, u64)>,
    #[serde(skip)]
    pub outline: Outline,
}

/// The number of znodes in the root and in each notable branch, without queues, locks and ephemeral
/// znodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline {
    pub branches: BTreeMap<ZnodePath, u64>,
    /// Whether ACLs or the time limit left something out.
    pub is_partial: bool,
}

impl Outline {
    pub const MAX_DEPTH: usize = 4;

    /// Returns 0 also for a branch that is too small to be notable.
    pub fn znodes(&self, path: &ZnodePath) -> u64 {
        self.branches.get(path).copied().unwrap_or(0)
    }
}

/// The size of a znode and its descendants.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Branch {
    pub path: ZnodePath,
    /// The total size of paths and data.
    pub bytes: u64,
    /// The number of znodes, including this one.
    pub znodes: u64,
    /// The number of direct children, which is always exact.
    pub children: u64,
    /// Whether bytes and znodes come from a sample.
    pub is_estimate: bool,
}

/// A znode with very many children.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct WideParent {
    pub path: ZnodePath,
    pub children: u64,
    /// The size of the response that lists the children.
    pub list_bytes: u64,
}

/// A znode's counters. Both end at 2^31.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HighCounter {
    pub path: ZnodePath,
    /// The number of its next sequential child.
    pub sequence: u32,
    /// The version of its data, which goes on counting after it has turned negative.
    pub version: u32,
}

impl HighCounter {
    /// Returns `None` unless more than half of a counter is used.
    pub fn new(path: &ZnodePath, stat: &Stat) -> Option<Self> {
        let sequence = stat.next_sequence();
        let version = stat.version.cast_unsigned();
        // ZooKeeper gives its configuration the version -1.
        let is_built_in = path.as_str() == "/zookeeper/config";
        (sequence.max(version) > 1 << 30 && !is_built_in).then(|| Self {
            path: path.clone(),
            sequence,
            version,
        })
    }

    pub fn highest(&self) -> u32 {
        self.sequence.max(self.version)
    }
}

/// A measure of a branch's size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, EnumIter)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Measure {
    /// The total size of paths and data.
    Bytes,
    /// The number of znodes in the subtree.
    Znodes,
    /// The number of direct children.
    Children,
}

impl Measure {
    /// Returns the branch's size by this measure.
    pub const fn value(self, branch: &Branch) -> u64 {
        match self {
            Self::Bytes => branch.bytes,
            Self::Znodes => branch.znodes,
            Self::Children => branch.children,
        }
    }
}

impl Usage {
    /// Returns whether `branches` has every child of the root.
    pub const fn has_all_branches(&self) -> bool {
        self.branches.len() as u64 == self.total.children
    }

    /// Returns the size of the root or of one of its children. The branch is empty if it didn't
    /// exist, and `None` if that is unknown.
    pub fn branch(&self, path: &ZnodePath) -> Option<Branch> {
        let absent =
            || Branch { path: path.clone(), bytes: 0, znodes: 0, children: 0, is_estimate: false };
        self.branches
            .iter()
            .chain([&self.total])
            .find(|branch| branch.path == *path)
            .cloned()
            .or_else(|| self.has_all_branches().then(absent))
    }
}
