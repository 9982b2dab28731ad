//! Turns a member's counters for each top-level znode into rates.

use std::cmp::Reverse;

use menagerie_model::{Timestamp, ensemble::activity::PathCounters};

/// They are kept for every member of the fleet, so only those with the most requests are, and none
/// with a longer name.
const MAX_PATHS: usize = 100;
const MAX_NAME_BYTES: usize = 200;
/// Members are also polled on request. Between two such polls, a short burst would look like a
/// flood.
const MIN_INTERVAL_MS: i64 = 5_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PathRates {
    /// Sorted by name.
    pub rates: Box<[PathRate]>,
    at: Option<Timestamp>,
}

impl PathRates {
    pub fn update(&mut self, counters: Vec<PathCounters>, at: Timestamp) {
        let elapsed_ms = self.at.map_or(i64::MAX, |earlier| at.ms() - earlier.ms());
        if !(0..MIN_INTERVAL_MS).contains(&elapsed_ms) {
            *self = Self { rates: path_rates(counters, &self.rates, elapsed_ms), at: Some(at) };
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathRate {
    pub name: Box<str>,
    /// In tenths per second since the response before, or 0 if that lacked the path. Reads are this
    /// member's, writes those of all.
    pub reads: u32,
    pub writes: u32,
    total_reads: u64,
    total_writes: u64,
}

/// Returns the rates since `earlier`, sorted by name as that is.
fn path_rates(
    mut counters: Vec<PathCounters>,
    earlier: &[PathRate],
    elapsed_ms: i64,
) -> Box<[PathRate]> {
    counters.retain(|path| path.name.len() <= MAX_NAME_BYTES && !path.name.is_empty());
    counters.sort_unstable_by_key(|path| {
        Reverse(path.activity.reads.saturating_add(path.activity.writes))
    });
    counters.truncate(MAX_PATHS);
    counters.sort_unstable_by(|a, b| a.name.cmp(&b.name));
    let rate = |total: u64, before: Option<u64>| {
        let tenths = total
            .checked_sub(before?)?
            .saturating_mul(10_000)
            .checked_div(u64::try_from(elapsed_ms).ok()?)?;
        Some(u32::try_from(tenths).unwrap_or(u32::MAX))
    };
    let to_rate = |PathCounters { name, activity, .. }: PathCounters| {
        let before = earlier
            .binary_search_by(|other| (*other.name).cmp(&name))
            .map_or(None, |index| earlier.get(index));
        PathRate {
            name: name.into(),
            reads: rate(activity.reads, before.map(|before| before.total_reads)).unwrap_or(0),
            writes: rate(activity.writes, before.map(|before| before.total_writes)).unwrap_or(0),
            total_reads: activity.reads,
            total_writes: activity.writes,
        }
    };
    counters.into_iter().map(to_rate).collect()
}

#[cfg(test)]
mod tests {
    use menagerie_model::ensemble::activity::Activity;

    use super::*;

    #[test]
    fn new_path_or_reset_counter_has_no_rate() {
        let path = |name: &str, reads, writes| PathCounters {
            name: name.into(),
            activity: Activity { reads, writes, ..Activity::default() },
            quota_rejections: 0,
        };
        let first = path_rates(vec![path("reset", 900, 900), path("busy", 10, 10)], &[], 0);
        let second = path_rates(
            vec![path("reset", 5, 5), path("new", 7_000, 0), path("busy", 50, 13)],
            &first,
            2_000,
        );
        let rates: Vec<_> =
            second.iter().map(|path| (&*path.name, path.reads, path.writes)).collect();
        assert_eq!(rates, [("busy", 200, 15), ("new", 0, 0), ("reset", 0, 0)]);
    }
}
