//! Znodes from a file: what an import would do, before it does it.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName,
    znode::{ZnodePath, compare::Difference},
};

/// The page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportPage {
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// Bytes that a file may have.
    pub most: u64,
    /// What was found in one.
    pub found: Option<ImportFound>,
}

/// A file that was read, and compared with what there is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportFound {
    /// Its lines, which go on with the form.
    pub lines: String,
    /// Where its first znode goes; empty for the path that it has.
    pub to: String,
    /// The entries that replace hidden digests, as they were typed.
    pub acl: String,
    /// Whether znodes that hold something else are replaced.
    pub replace: bool,
    /// Znodes that are missing.
    pub created: u64,
    /// Those that get other data.
    pub replaced: u64,
    /// Those that are so already.
    pub same: u64,
    /// Those that hold something else and stay as they are.
    pub conflicts: u64,
    /// Parents whose sequence counters are too large to be carried over.
    pub counters_behind: Vec<ZnodePath>,
    /// The first paths of the file that were left out.
    pub skipped: Vec<String>,
    /// The first differences between the file and what there is.
    pub rows: Vec<Difference>,
    /// Whether they are all.
    pub is_all: bool,
}
