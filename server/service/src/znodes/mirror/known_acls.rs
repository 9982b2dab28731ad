//! Tells which ACLs a pass needn't read, also if the source was restored since the pass that
//! compared them.
//!
//! A restore brings back earlier znodes that look as if they had never changed. So the source's
//! znodes are put into groups, each with a checksum of what decides their ACLs. A group whose
//! checksum has changed is read again.

use menagerie_model::{
    moves::{ComparedZnodes, Creations},
    znodes::{Stat, ZnodePath},
};
use sha2::{Digest, Sha256};

const GROUPS: usize = 1_024;
/// Znodes that were created together share a group, because clients mostly delete recent ones.
const ZXIDS_PER_RUN: u64 = 64;

/// The checksums of a tree's groups.
pub struct Checksums {
    /// The znodes that the tree had at an earlier pass.
    earlier: Option<Creations>,
    of_earlier: Vec<u32>,
    pub of_all: Vec<u32>,
}

impl Checksums {
    pub fn new(earlier: Option<Creations>) -> Self {
        Self { earlier, of_earlier: vec![0; GROUPS], of_all: vec![0; GROUPS] }
    }

    /// Adds a znode. The checksums are stored, so after a change of their computation all ACLs are
    /// read once more.
    pub fn add(&mut self, path: &ZnodePath, stat: &Stat) {
        let mut hasher = Sha256::new();
        hasher.update(path.as_str());
        hasher.update(stat.czxid.0.to_be_bytes());
        hasher.update(stat.ctime.ms().to_be_bytes());
        hasher.update(stat.aversion.to_be_bytes());
        let hash = hasher.finalize().first_chunk().copied().map_or(0, u32::from_be_bytes);
        let group = group_of(stat);
        self.of_all[group] ^= hash;
        if self.earlier.is_some_and(|earlier| earlier.includes(stat)) {
            self.of_earlier[group] ^= hash;
        }
    }
}

/// The ACLs that are known to be equal in both trees. The default knows none.
#[derive(Default)]
pub struct KnownAcls {
    compared: Option<ComparedZnodes>,
    /// By group.
    is_unchanged: Vec<bool>,
}

impl KnownAcls {
    /// Returns what remains of an earlier pass, before which the source had the checksums
    /// `earlier`.
    pub fn since(compared: Option<ComparedZnodes>, earlier: &[u32], present: &Checksums) -> Self {
        Self {
            compared,
            is_unchanged: earlier
                .iter()
                .zip(&present.of_earlier)
                .map(|(earlier, present)| earlier == present)
                .collect(),
        }
    }

    /// Returns what the pass that has just ended has compared.
    pub fn after_pass(compared: Option<ComparedZnodes>) -> Self {
        Self { compared, is_unchanged: vec![true; GROUPS] }
    }

    pub fn are_equal(&self, source: &Stat, target: &Stat) -> bool {
        self.is_unchanged.get(group_of(source)) == Some(&true)
            && self.compared.is_some_and(|compared| compared.have_equal_acls(source, target))
    }
}

const fn group_of(stat: &Stat) -> usize {
    (stat.czxid.0 / ZXIDS_PER_RUN % GROUPS as u64) as usize
}
