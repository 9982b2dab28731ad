//! Tells a move's writes to its target from those of clients.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{Creations, ListedPaths};
use crate::{
    Zxid,
    znodes::{Stat, ZnodePath},
};

/// The transactions of the target whose znodes a copy may replace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnWrites {
    /// The move wrote each znode that was last written up to here, or found it equal to the
    /// source's.
    until: Zxid,
    /// The move's transactions since then.
    later: BTreeSet<Zxid>,
    /// The sum of the versions of the target's ACLs, when the move last noted its writes. A new ACL
    /// leaves no zxid in its znode.
    pub acl_changes: u64,
    /// The source's znodes before the last whole pass. That pass has left each of them on the
    /// target.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    copied: Option<Creations>,
    /// The znodes that the user was told to delete on the target since then.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    in_the_way: BTreeSet<ZnodePath>,
}

impl OwnWrites {
    pub fn new(until: Zxid, acl_changes: u64) -> Self {
        Self {
            until,
            later: BTreeSet::new(),
            acl_changes,
            copied: None,
            in_the_way: BTreeSet::new(),
        }
    }

    pub fn includes(&self, zxid: Zxid) -> bool {
        zxid <= self.until || self.later.contains(&zxid)
    }

    pub fn insert(&mut self, zxid: Zxid) {
        self.later.insert(zxid);
    }

    /// Includes all transactions up to `zxid`.
    pub fn extend_to(&mut self, zxid: Zxid) {
        self.until = self.until.max(zxid);
        self.later.retain(|later| *later > zxid);
    }

    /// Records that a pass has brought these znodes of the source to the target.
    pub fn end_pass(&mut self, copied: Option<Creations>) {
        self.copied = copied;
        self.in_the_way.clear();
    }

    /// Lets the next pass create the listed znodes and their descendants again, once the user has
    /// deleted them.
    pub fn allow_deletion(&mut self, znodes: &ListedPaths) {
        self.in_the_way.extend(znodes.first.iter().cloned());
    }

    /// Returns whether a znode of the source must be on the target, unless a client has deleted it
    /// there.
    pub fn expects(&self, path: &ZnodePath, source: &Stat) -> bool {
        let was_in_the_way = self.in_the_way.iter().any(|listed| listed.contains(path));
        !was_in_the_way && self.copied.is_some_and(|copied| copied.includes(source))
    }

    /// Expects a restore, after which this is the target's newest write. Until that has succeeded,
    /// lower zxids may be those of clients.
    pub fn begin_restore(&mut self, newest_write: Zxid) {
        self.later = BTreeSet::from([newest_write]);
    }

    /// Takes the zxids of a restore that has succeeded, which may be lower than those before it.
    pub fn end_restore(&mut self) {
        self.until = self.later.pop_last().unwrap_or(self.until);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn transaction_between_two_of_the_move_is_a_clients() {
        let mut own = OwnWrites::new(Zxid(2), 0);
        own.insert(Zxid(5));
        own.insert(Zxid(7));
        own.extend_to(Zxid(3));
        assert_eq!(
            (1..9).filter(|zxid| own.includes(Zxid(*zxid))).collect::<Vec<_>>(),
            [1, 2, 3, 5, 7]
        );
    }

    #[test]
    fn restore_covers_earlier_zxids_only_once_it_has_succeeded() {
        let mut own = OwnWrites::new(Zxid(2), 0);
        own.begin_restore(Zxid(9));
        assert!(own.includes(Zxid(9)) && !own.includes(Zxid(5)));
        own.end_restore();
        assert!(own.includes(Zxid(5)) && !own.includes(Zxid(10)));
    }
}
