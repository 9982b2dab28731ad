//! ZooKeeper's transaction id: the epoch in the high 32 bits, a counter in the low 32 bits. Lag is
//! meaningful within one epoch only.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A transaction id as `srvr` prints it (`Zxid: 0x100000042`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Zxid(pub u64);

impl Zxid {
    /// Returns the epoch, which identifies the leader's term.
    pub const fn epoch(self) -> u32 {
        (self.0 >> 32) as u32
    }

    /// Returns the transaction's number within the epoch.
    pub const fn counter(self) -> u32 {
        self.0 as u32
    }

    /// Returns the used percentage of the epoch's 2^32 transactions, rounded down. The leader
    /// resigns when they run out.
    pub const fn used_percent(self) -> u8 {
        ((self.counter() as u64 * 100) >> 32) as u8
    }

    /// Returns how many transactions `self` is behind `leader`.
    ///
    /// Returns `None` across epochs, where the difference is meaningless: right after an election,
    /// the leader reports `0x100000000` and its followers an older zxid.
    pub const fn behind(self, leader: Zxid) -> Option<u32> {
        if self.epoch() == leader.epoch() {
            Some(leader.counter().saturating_sub(self.counter()))
        } else {
            None
        }
    }

    /// Returns whether `self` is as far as `needed`. No transaction has an epoch's first zxid, so
    /// the previous epoch reaches that.
    pub const fn has_reached(self, needed: Zxid) -> bool {
        self.0 >= needed.0 || needed.counter() == 0 && self.epoch() + 1 == needed.epoch()
    }

    /// Parses the `0x…` format of `srvr` and `mntr`.
    pub fn parse_hex(text: &str) -> Option<Self> {
        u64::from_str_radix(text.trim().strip_prefix("0x")?, 16).ok().map(Self)
    }
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:#x}", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lag_is_known_only_within_one_epoch() {
        let leader = Zxid(0x1_0000_0042);
        assert_eq!(Zxid(0x1_0000_0040).behind(leader), Some(2));
        assert_eq!(Zxid(0x1_0000_0050).behind(leader), Some(0));
        assert_eq!(Zxid(0xf_0000_0000).behind(leader), None);
        assert_eq!(Zxid::parse_hex("0x100000042"), Some(leader));
        assert_eq!(Zxid::parse_hex("100000042"), None);
        assert_eq!(leader.to_string(), "0x100000042");
    }

    #[test]
    fn used_percent_rounds_down() {
        let used = |counter: u64| Zxid(0x7_0000_0000 | counter).used_percent();
        assert_eq!(
            (used(0), used(0xe666_6666), used(0xe666_6667), used(0xffff_ffff)),
            (0, 89, 90, 99)
        );
    }
}
