//! Detects from ZooKeeper's digests whether a member's tree differs from the leader's.

use menagerie_model::Zxid;

/// A member's count of transactions after which its tree differed from the leader's, since the server started.
///
/// The count may jump during a catch-up that ends consistently. A member that has really diverged counts every further transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mismatches {
    count: u64,
    /// The member's zxid when the count was read.
    zxid: Zxid,
    pub differ: bool,
}

impl Mismatches {
    /// Returns the state after reading `count` at `zxid`.
    pub fn told(before: Option<Self>, count: u64, zxid: Zxid) -> Self {
        let differ = match before {
            // Mismatches from before the first poll or a server restart may be from a catch-up that ended well.
            None => false,
            Some(before) if count != before.count => count > before.count,
            // Transactions were applied without a new mismatch.
            Some(before) if zxid > before.zxid && zxid.counter() > 0 => false,
            Some(before) => before.differ,
        };
        Self { count, zxid, differ }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn member_is_diverged_only_while_count_rises() {
        let told = |before, count, zxid| Some(Mismatches::told(before, count, Zxid(zxid)));
        let first = told(None, 121, 0x1_0000_0010);
        assert!(!first.unwrap().differ, "the first count may be old");
        let counts = told(first, 122, 0x1_0000_0011);
        assert!(counts.unwrap().differ);
        assert!(told(counts, 122, 0x1_0000_0011).unwrap().differ, "no transaction since the mismatch");
        assert!(told(counts, 122, 0x2_0000_0000).unwrap().differ, "an election is not a transaction");
        assert!(!told(counts, 122, 0x1_0000_0012).unwrap().differ);
        assert!(!told(counts, 3, 0x2_0000_0001).unwrap().differ, "the server restarted");
    }
}
