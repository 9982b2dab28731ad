//! Tells which ACLs a move needn't read again. Each costs a request of its own, which would be most
//! of the stop.
//!
//! A pass compares every path that both trees have throughout, and sets the target's ACL if it
//! differs. So two znodes that are older than a finished pass, and whose ACLs were never set, have
//! the same ACL.

use serde::{Deserialize, Serialize};

use crate::{Timestamp, Zxid, znodes::Stat};

/// The znodes that both trees had before a pass that has finished.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparedZnodes {
    pub source: Creations,
    pub target: Creations,
}

impl ComparedZnodes {
    /// Returns whether these are still the same trees. An address may lead to another ensemble by
    /// now.
    pub fn is_continued_by(&self, later: &Self) -> bool {
        self.source.first_at == later.source.first_at
            && self.target.first_at == later.target.first_at
    }

    /// Returns whether the znodes of one path are known to have the same ACL.
    pub fn have_equal_acls(&self, source: &Stat, target: &Stat) -> bool {
        source.aversion == 0
            && target.aversion == 0
            && self.source.includes(source)
            && self.target.includes(target)
    }
}

/// When the znodes of a tree were created.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Creations {
    first_at: Timestamp,
    /// A server that was restored from older files uses its zxids again.
    last_at: Timestamp,
    last_zxid: Zxid,
}

impl Creations {
    pub const fn of(stat: &Stat) -> Self {
        Self { first_at: stat.ctime, last_at: stat.ctime, last_zxid: stat.czxid }
    }

    pub fn with(self, stat: &Stat) -> Self {
        Self {
            first_at: self.first_at.min(stat.ctime),
            last_at: self.last_at.max(stat.ctime),
            last_zxid: self.last_zxid.max(stat.czxid),
        }
    }

    pub fn includes(&self, stat: &Stat) -> bool {
        stat.czxid <= self.last_zxid && (self.first_at..=self.last_at).contains(&stat.ctime)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stat(czxid: u64, ms: i64, aversion: i32) -> Stat {
        let (zxid, at) = (Zxid(czxid), Timestamp::from_ms(ms));
        Stat {
            czxid: zxid,
            mzxid: zxid,
            pzxid: zxid,
            ctime: at,
            mtime: at,
            version: 0,
            cversion: 0,
            aversion,
            ephemeral_owner: None,
            data_length: 0,
            num_children: 0,
        }
    }

    fn compared(first_ms: i64) -> ComparedZnodes {
        let creations = Creations::of(&stat(9, 900, 0)).with(&stat(1, first_ms, 0));
        ComparedZnodes { source: creations, target: creations }
    }

    #[test]
    fn only_an_older_znode_whose_acl_was_never_set_is_known() {
        let old = stat(5, 500, 0);
        for (other, is_known) in [
            (stat(9, 900, 0), true),
            (stat(5, 500, 1), false),
            (stat(10, 900, 0), false),
            (stat(5, 901, 0), false),
        ] {
            assert_eq!(compared(100).have_equal_acls(&old, &other), is_known, "{other:?}");
            assert_eq!(compared(100).have_equal_acls(&other, &old), is_known, "{other:?}");
        }
    }

    #[test]
    fn tree_with_another_oldest_znode_is_another_tree() {
        assert!(compared(100).is_continued_by(&compared(100)));
        assert!(!compared(100).is_continued_by(&compared(99)));
    }
}
