//! A record of acknowledged writes and of the stalls between them.

use std::{collections::BTreeMap, sync::Mutex, time::Duration};

use super::ROOT;
use crate::{clock::At, story::held};

/// Writes per parent znode, so that listing the children stays cheap.
const BUCKET: u32 = 2_000;
/// Shorter gaps are just the normal pace of writing.
const STALL: Duration = Duration::from_millis(500);

#[derive(Default)]
pub struct Ledger(Mutex<Pages>);

#[derive(Default)]
struct Pages {
    next: u32,
    acknowledged: BTreeMap<u32, Vec<u32>>,
    accepted: u64,
    last: Option<At>,
    stalls: Vec<(At, At)>,
}

pub fn path(bucket: u32) -> String {
    format!("{ROOT}/{bucket}")
}

impl Ledger {
    /// Returns the bucket and number of the next write. Numbers are never reused.
    pub fn next(&self) -> (u32, u32) {
        let mut pages = held(&self.0);
        pages.next += 1;
        (pages.next / BUCKET, pages.next)
    }

    pub fn accept(&self, at: At, bucket: u32, number: u32) {
        let mut pages = held(&self.0);
        pages.acknowledged.entry(bucket).or_default().push(number);
        pages.accepted += 1;
        if let Some(last) = pages.last.replace(at).filter(|last| at.since(*last) > STALL) {
            pages.stalls.push((last, at));
        }
    }

    pub fn accepted(&self) -> u64 {
        held(&self.0).accepted
    }

    pub fn acknowledged(&self) -> BTreeMap<u32, Vec<u32>> {
        held(&self.0).acknowledged.clone()
    }

    /// Returns the longest stall that overlaps this interval.
    pub fn longest_stall(&self, from: At, to: At) -> Duration {
        let pages = held(&self.0);
        let touching = pages.stalls.iter().filter(|(began, ended)| *began < to && *ended > from);
        touching.map(|(began, ended)| ended.since(*began)).max().unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longest_stall_counts_only_overlapping_stalls() {
        let ledger = Ledger::default();
        for ms in [1_000, 1_100, 4_100, 4_200, 9_200] {
            let (bucket, number) = ledger.next();
            ledger.accept(At(ms), bucket, number);
        }
        assert_eq!((ledger.accepted(), ledger.acknowledged()[&0].len()), (5, 5));
        assert_eq!(ledger.longest_stall(At(0), At(1_050)), Duration::ZERO);
        assert_eq!(ledger.longest_stall(At(2_000), At(3_000)), Duration::from_secs(3));
        assert_eq!(ledger.longest_stall(At(0), At(10_000)), Duration::from_secs(5));
    }
}
