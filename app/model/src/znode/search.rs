//! A search below a znode, piece by piece: each says where the next one goes on, so that it ends when nobody asks any more.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Timestamp, znode::ZnodePath};

/// What the address asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct FindQuery {
    /// Below which znode; empty for the root.
    pub path: String,
    /// What names or data contain, in capitals or not.
    pub text: String,
    /// The path behind which to go on; empty for the beginning.
    pub after: String,
}

/// A piece of a search.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FindPage {
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// Below this znode.
    pub path: ZnodePath,
    /// What was found, in the order of the tree.
    pub hits: Vec<Hit>,
    /// Znodes that were read.
    pub read: u64,
    /// Those that the ACL hides.
    pub denied: u64,
    /// All that stand there; nothing where the servers cannot count them.
    pub all: Option<u64>,
    /// Whether the ensemble was busy, and was spared.
    pub slowed: bool,
    /// The path behind which the next piece goes on; nothing at the end.
    pub next: Option<ZnodePath>,
    /// When.
    pub read_at: Timestamp,
}

/// A znode that was found.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Hit {
    /// Where.
    pub path: ZnodePath,
    /// What stands around the text in its data, with the text in the middle; nothing where its name has it.
    pub excerpt: Option<[String; 3]>,
    /// Bytes of its data.
    pub bytes: u64,
    /// The version of its data.
    pub version: i32,
    /// Whether it goes with a session.
    pub ephemeral: bool,
    /// When its data last changed.
    pub changed_at: Timestamp,
}

impl FindPage {
    /// This piece and the one that follows it.
    pub fn join(&mut self, next: Self) {
        self.hits.extend(next.hits);
        self.read += next.read;
        self.denied += next.denied;
        self.all = next.all.or(self.all);
        (self.slowed, self.next, self.read_at) = (next.slowed, next.next, next.read_at);
    }
}
