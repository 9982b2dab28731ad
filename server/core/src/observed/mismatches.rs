//! Follows the counters that hint at a difference between members: ZooKeeper's digest mismatches,
//! and the number of znodes.
//!
//! They can show that two members differ. They show neither which one is right, nor that members
//! agree.

use menagerie_model::{Timestamp, Zxid};

/// A member's count of transactions after which its tree differed from the leader's, since the
/// server started.
///
/// The count may jump during a catch-up that ends consistently. While the two really differ, every
/// further transaction counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DigestMismatches {
    count: u64,
    /// The member's zxid when the count was read.
    zxid: Zxid,
    /// Whether the count has just risen. `zxid` is from an earlier poll, so it may lack the
    /// transactions that were counted.
    awaits_zxid: bool,
    at: Timestamp,
    pub trend: MismatchTrend,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MismatchTrend {
    /// No transaction was applied since the first reading.
    Unknown,
    /// Transactions were applied without a mismatch. That is also so if digests are off.
    Steady,
    /// The count has risen since `first_seen_at`, most recently after `last_after`.
    Rising { first_seen_at: Timestamp, last_after: Timestamp },
}

impl DigestMismatches {
    /// Returns the state after reading `count` at `zxid`.
    pub fn update(previous: Option<Self>, count: u64, zxid: Zxid, at: Timestamp) -> Self {
        let trend = match previous {
            Some(Self { count: before, trend, at: last_after, .. }) if count > before => {
                let first_seen_at = if let MismatchTrend::Rising { first_seen_at, .. } = trend {
                    first_seen_at
                } else {
                    at
                };
                MismatchTrend::Rising { first_seen_at, last_after }
            }
            Some(previous)
                if count == previous.count && zxid > previous.zxid && zxid.counter() > 0 =>
            {
                MismatchTrend::Steady
            }
            Some(previous) if count == previous.count => previous.trend,
            // Mismatches from before the first poll or a server restart may be from a catch-up that
            // ended well.
            _ => MismatchTrend::Unknown,
        };
        Self {
            count,
            zxid,
            awaits_zxid: previous.is_some_and(|previous| count > previous.count),
            at,
            trend,
        }
    }

    /// Takes a zxid that was read after the count.
    pub const fn follow(&mut self, zxid: Zxid) {
        if self.awaits_zxid {
            self.zxid = zxid;
            self.awaits_zxid = false;
        }
    }
}

/// A znode count that two polls in a row reported with the same zxid. In a single response it may
/// belong to the next zxid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SettledCount {
    pub zxid: Zxid,
    pub znodes: u64,
    pub first_seen_at: Timestamp,
    /// Since when it has had this value, at any zxid. Sessions move the zxid of an idle ensemble
    /// too.
    pub unchanged_since: Timestamp,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trend_rises_until_transactions_bring_no_mismatch() {
        let at = Timestamp::from_ms;
        let update = |previous, count, zxid, ms| {
            DigestMismatches::update(previous, count, Zxid(zxid), at(ms))
        };
        let first = update(None, 121, 0x1_0000_0010, 1);
        assert_eq!(first.trend, MismatchTrend::Unknown, "the first count may be old");
        let rising = update(Some(first), 122, 0x1_0000_0011, 2);
        assert_eq!(rising.trend, MismatchTrend::Rising { first_seen_at: at(2), last_after: at(1) });
        let next = |count, zxid| update(Some(rising), count, zxid, 3).trend;
        assert_eq!(
            next(123, 0x1_0000_0012),
            MismatchTrend::Rising { first_seen_at: at(2), last_after: at(2) }
        );
        assert_eq!(next(122, 0x1_0000_0011), rising.trend, "no transaction since the mismatch");
        assert_eq!(next(122, 0x2_0000_0000), rising.trend, "an election is not a transaction");
        assert_eq!(next(122, 0x1_0000_0012), MismatchTrend::Steady);
        let mut followed = rising;
        followed.follow(Zxid(0x1_0000_0012));
        assert_eq!(
            update(Some(followed), 122, 0x1_0000_0012, 3).trend,
            rising.trend,
            "that transaction may be the mismatch"
        );
        assert_eq!(next(3, 0x2_0000_0001), MismatchTrend::Unknown, "the server restarted");
    }
}
