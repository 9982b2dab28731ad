//! Samples the busiest top-level znodes of one ensemble into a one-minute series each.

use std::collections::BTreeMap;

use menagerie_model::{
    Timestamp,
    timeline::series::{Metric, Series},
    timestamp::MINUTE,
};

use super::sampler::{Sampler, to_two_digits};

/// The requests for a top-level znode and everything below it, in tenths per second.
#[derive(Debug, PartialEq, Eq)]
pub struct BusyPath {
    pub name: String,
    pub reads: u32,
    pub writes: u32,
}

/// A buffer for the current minute. The series are by the znode's name, and their lines have the
/// member ID 0.
#[derive(Debug, Default)]
pub struct PathSampler(BTreeMap<String, Series>);

impl PathSampler {
    /// Returns the previous minute once it is complete.
    pub fn sample(&mut self, paths: Vec<BusyPath>, now: Timestamp) -> BTreeMap<String, Series> {
        let from = now.floor(MINUTE);
        let is_complete = self.0.values().any(|series| series.from != from);
        let completed = if is_complete { std::mem::take(&mut self.0) } else { BTreeMap::new() };
        for BusyPath { name, reads, writes } in paths {
            let series =
                self.0.entry(name).or_insert_with(|| Series::new(from, MINUTE, Sampler::STEP_MS));
            for (metric, rate) in [(Metric::Reads, reads), (Metric::Writes, writes)] {
                series.record(
                    metric,
                    0,
                    now,
                    u32::try_from(to_two_digits(rate.into())).unwrap_or(u32::MAX),
                );
            }
        }
        completed
    }

    /// Returns the last, possibly incomplete minute.
    pub fn finish(self) -> BTreeMap<String, Series> {
        self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn minute_is_returned_once_also_if_its_path_has_calmed_down() {
        let mut sampler = PathSampler::default();
        let busy = vec![BusyPath { name: "locks".into(), reads: 1_234, writes: 0 }];
        assert!(sampler.sample(busy, Timestamp::from_ms(15_000)).is_empty());
        let minute = sampler.sample(Vec::new(), Timestamp::from_ms(MINUTE));
        assert_eq!(
            minute["locks"].peaks(Metric::Reads),
            [None, Some(1_200), None, None, None, None]
        );
        assert!(sampler.finish().is_empty());
    }
}
