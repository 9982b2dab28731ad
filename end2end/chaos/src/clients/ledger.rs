//! A record of acknowledged writes and of the stalls between them.

use std::{collections::BTreeMap, ops::Range, time::Duration};

use parking_lot::Mutex;

use super::ROOT;
use crate::clock::Timestamp;

/// Writes per parent znode, so that listing the children stays cheap.
const BUCKET_SIZE: u32 = 2_000;
/// Shorter gaps are just the normal pace of writing.
const MIN_STALL: Duration = Duration::from_millis(500);

#[derive(Default)]
pub struct Ledger(Mutex<Inner>);

#[derive(Default)]
struct Inner {
    next: u32,
    acknowledged: BTreeMap<u32, Vec<u32>>,
    accepted: u64,
    last: Option<Timestamp>,
    stalls: Vec<(Timestamp, Timestamp)>,
}

pub fn bucket_path(bucket: u32) -> String {
    format!("{ROOT}/{bucket}")
}

pub fn by_bucket(numbers: Range<u32>) -> BTreeMap<u32, Vec<u32>> {
    let mut buckets: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
    numbers.for_each(|number| buckets.entry(number / BUCKET_SIZE).or_default().push(number));
    buckets
}

impl Ledger {
    /// Returns the bucket and number of the next write. Numbers are never reused.
    pub fn next(&self) -> (u32, u32) {
        let mut inner = self.0.lock();
        inner.next += 1;
        (inner.next / BUCKET_SIZE, inner.next)
    }

    pub fn record_ack(&self, at: Timestamp, bucket: u32, number: u32) {
        let mut inner = self.0.lock();
        inner.acknowledged.entry(bucket).or_default().push(number);
        inner.accepted += 1;
        if let Some(last) = inner.last.replace(at).filter(|last| at.since(*last) > MIN_STALL) {
            inner.stalls.push((last, at));
        }
    }

    pub fn position(&self) -> u32 {
        self.0.lock().next
    }

    pub fn forget_from(&self, first: u32) {
        self.0
            .lock()
            .acknowledged
            .values_mut()
            .for_each(|numbers| numbers.retain(|number| *number < first));
    }

    pub fn accepted(&self) -> u64 {
        self.0.lock().accepted
    }

    pub fn acknowledged(&self) -> BTreeMap<u32, Vec<u32>> {
        self.0.lock().acknowledged.clone()
    }

    /// Returns the longest stall that overlaps this interval.
    pub fn longest_stall(&self, from: Timestamp, to: Timestamp) -> Duration {
        let inner = self.0.lock();
        let overlapping =
            inner.stalls.iter().filter(|(started, ended)| *started < to && *ended > from);
        overlapping.map(|(started, ended)| ended.since(*started)).max().unwrap_or_default()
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
            ledger.record_ack(Timestamp(ms), bucket, number);
        }
        assert_eq!((ledger.accepted(), ledger.acknowledged()[&0].len()), (5, 5));
        assert_eq!(ledger.longest_stall(Timestamp(0), Timestamp(1_050)), Duration::ZERO);
        assert_eq!(
            ledger.longest_stall(Timestamp(2_000), Timestamp(3_000)),
            Duration::from_secs(3)
        );
        assert_eq!(ledger.longest_stall(Timestamp(0), Timestamp(10_000)), Duration::from_secs(5));
    }
}
