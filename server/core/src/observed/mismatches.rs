//! Whether a member's tree differs from the leader's, by ZooKeeper's own digests.

use menagerie_model::Zxid;

/// A member counts the transactions after which its tree was another one than the leader's, for as long as its server runs. While it catches up it may
/// count many and be like the others again: one that differs goes on counting with every transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mismatches {
    count: u64,
    /// Where the member stood.
    zxid: Zxid,
    /// Whether it differs, as far as is known.
    pub differ: bool,
}

impl Mismatches {
    /// What the count says now that the member stands there.
    pub fn told(before: Option<Self>, count: u64, zxid: Zxid) -> Self {
        let differ = match before {
            // What it counted before anybody looked, or before its server started anew, may be of a catch-up that ended well.
            None => false,
            Some(before) if count != before.count => count > before.count,
            // Transactions have passed without another one.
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
    fn who_counted_while_it_caught_up_and_counts_no_more_is_like_the_others() {
        let told = |before, count, zxid| Some(Mismatches::told(before, count, Zxid(zxid)));
        let first = told(None, 121, 0x1_0000_0010);
        assert!(!first.unwrap().differ, "that may be long ago");
        let counts = told(first, 122, 0x1_0000_0011);
        assert!(counts.unwrap().differ);
        assert!(told(counts, 122, 0x1_0000_0011).unwrap().differ, "nothing has passed that would tell");
        assert!(told(counts, 122, 0x2_0000_0000).unwrap().differ, "an election is no transaction");
        assert!(!told(counts, 122, 0x1_0000_0012).unwrap().differ);
        assert!(!told(counts, 3, 0x2_0000_0001).unwrap().differ, "its server has started anew");
    }
}
