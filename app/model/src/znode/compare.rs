//! Two trees beside each other, piece by piece.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Timestamp, znode::ZnodePath};

/// What the address asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct CompareQuery {
    /// The tree here; empty for the root.
    pub path: String,
    /// The other ensemble as `cluster/namespace/name`; empty for the same.
    pub with: String,
    /// The tree there; empty for the same path.
    pub other: String,
    /// Where to go on, below both.
    pub after: String,
}

/// A piece of a comparison.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ComparePage {
    /// This ensemble.
    pub ensemble: EnsembleName,
    /// The tree here.
    pub path: ZnodePath,
    /// The other ensemble.
    pub with: EnsembleName,
    /// The tree there.
    pub other: ZnodePath,
    /// Ensembles to compare with.
    pub choices: Vec<String>,
    /// What differs, in the order of the tree.
    pub rows: Vec<Difference>,
    /// Znodes that were compared.
    pub read: u64,
    /// Branches that an ACL hides in one tree or both: nothing is said of them.
    pub denied: u64,
    /// Whether whoever looks may write there.
    pub can_carry: bool,
    /// Where the next piece goes on; nothing at the end.
    pub next: Option<String>,
    /// When.
    pub read_at: Timestamp,
}

/// A znode that is not the same in both trees.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    /// Its path below both trees; empty for those themselves.
    pub below: String,
    /// Bytes here; nothing where it is missing.
    pub here: Option<u64>,
    /// Bytes there; nothing where it is missing.
    pub there: Option<u64>,
}
