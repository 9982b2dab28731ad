//! Detects from ZooKeeper's digests whether a member's tree differs from the leader's.

use menagerie_model::Zxid;

/// A member's count of transactions after which its tree differed from the leader's, since the server started.
///
/// The count may jump during a catch-up that ends consistently. A member that has really diverged counts every further transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DigestMismatches {
    count: u64,
    /// The member's zxid when the count was read.
    zxid: Zxid,
    pub is_diverged: bool,
}

impl DigestMismatches {
    /// Returns the state after reading `count` at `zxid`.
    pub fn update(previous: Option<Self>, count: u64, zxid: Zxid) -> Self {
        let is_diverged = match previous {
            // Mismatches from before the first poll or a server restart may be from a catch-up that ended well.
            None => false,
            Some(previous) if count != previous.count => count > previous.count,
            // Transactions were applied without a new mismatch.
            Some(previous) if zxid > previous.zxid && zxid.counter() > 0 => false,
            Some(previous) => previous.is_diverged,
        };
        Self { count, zxid, is_diverged }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn member_is_diverged_only_while_count_rises() {
        let update = |previous, count, zxid| Some(DigestMismatches::update(previous, count, Zxid(zxid)));
        let first = update(None, 121, 0x1_0000_0010);
        assert!(!first.unwrap().is_diverged, "the first count may be old");
        let rising = update(first, 122, 0x1_0000_0011);
        assert!(rising.unwrap().is_diverged);
        assert!(update(rising, 122, 0x1_0000_0011).unwrap().is_diverged, "no transaction since the mismatch");
        assert!(update(rising, 122, 0x2_0000_0000).unwrap().is_diverged, "an election is not a transaction");
        assert!(!update(rising, 122, 0x1_0000_0012).unwrap().is_diverged);
        assert!(!update(rising, 3, 0x2_0000_0001).unwrap().is_diverged, "the server restarted");
    }
}
