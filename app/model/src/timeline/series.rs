//! Time series of member metrics.
//!
//! Each point is the peak of its interval, so short spikes survive downsampling and merging is
//! idempotent.

use std::ops::Range;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator, VariantArray};

use crate::{MyId, Timestamp, VoterState};

/// A recorded metric. The discriminants are stored and must not change.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
pub enum Metric {
    /// An index into [`ROLES`].
    Role = 0,
    /// The mean time of requests between two polls, in tenths of a millisecond.
    Latency = 1,
    /// Queued requests.
    Outstanding = 2,
    /// Transactions behind the leader.
    Lag = 3,
    /// Client connections.
    Connections = 4,
    Znodes = 5,
    /// Data in kB.
    Bytes = 6,
    /// The mean time of fsyncs between two polls, in tenths of a millisecond.
    Fsync = 7,
    /// Heap in use, in MB.
    Heap = 8,
    /// Reads and pings between two polls, in tenths per second.
    Reads = 9,
    /// Changed znodes in the whole ensemble, in tenths per second. Recorded for the leader, as are
    /// the next and `Ephemerals`.
    Writes = 10,
    /// The paths and data of those changes, in bytes per second.
    WrittenBytes = 11,
    Watches = 12,
    Ephemerals = 13,
    /// Requests for a new or resumed session, in tenths per second.
    NewSessions = 14,
    /// The time to open a session, sync and read, in tenths of a millisecond.
    Canary = 15,
    /// In tenths per second.
    ExpiredSessions = 16,
}

/// The values of [`Metric::Role`]. If two occur in one interval, the later entry wins. The indexes
/// are stored, so the order must not change.
pub const ROLES: [VoterState; 8] = [
    VoterState::Stopped,
    VoterState::Follower,
    VoterState::Leader,
    VoterState::Unknown,
    VoterState::Lagging,
    VoterState::Syncing,
    VoterState::Electing,
    VoterState::Down,
];

impl Metric {
    /// Returns the numeric metrics.
    pub fn charted() -> impl Iterator<Item = Self> {
        Self::iter().filter(|metric| *metric != Self::Role)
    }

    /// Converts a value to milliseconds, bytes, a count, or one of the last two per second.
    pub fn in_base_unit(self, value: u32) -> f64 {
        match self {
            Self::Latency
            | Self::Fsync
            | Self::Reads
            | Self::Writes
            | Self::NewSessions
            | Self::ExpiredSessions
            | Self::Canary => f64::from(value) / 10.0,
            Self::Bytes => f64::from(value) * 1e3,
            Self::Heap => f64::from(value) * 1e6,
            _ => value.into(),
        }
    }
}

/// One metric of one member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    pub metric: Metric,
    pub myid: MyId,
    /// `None` for intervals without a measurement.
    pub values: Vec<Option<u32>>,
}

/// Lines over the same intervals.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Series {
    /// The start of the first interval.
    pub from: Timestamp,
    /// The length of each interval.
    pub step_ms: i64,
    /// The number of intervals.
    pub points: usize,
    /// Sorted by metric, then by member.
    pub lines: Vec<Line>,
}

impl Series {
    /// Clears the points that end by `since`, and drops the lines that are then empty.
    #[must_use]
    pub fn without_before(mut self, since: Timestamp) -> Self {
        let earlier = (0..self.points).take_while(|point| self.at(point + 1) <= since).count();
        self.lines.retain_mut(|line| {
            line.values.iter_mut().take(earlier).for_each(|value| *value = None);
            earlier == 0 || line.values.iter().any(Option::is_some)
        });
        self
    }

    /// Creates an empty series.
    pub const fn new(from: Timestamp, span_ms: i64, step_ms: i64) -> Self {
        Self { from, step_ms, points: (span_ms / step_ms) as usize, lines: Vec::new() }
    }

    /// Returns the start of an interval.
    pub const fn at(&self, point: usize) -> Timestamp {
        self.from.plus_ms(point as i64 * self.step_ms)
    }

    /// Returns the time range that the series covers.
    pub const fn span(&self) -> Range<Timestamp> {
        self.from..self.at(self.points)
    }

    /// Returns the index of the interval that contains `at`.
    pub fn point(&self, at: Timestamp) -> Option<usize> {
        self.overlapping(at, 1).next()
    }

    pub fn lines_for(&self, metric: Metric) -> impl Iterator<Item = &Line> {
        self.lines.iter().filter(move |line| line.metric == metric)
    }

    /// Returns the highest value of any member in each interval.
    pub fn peaks(&self, metric: Metric) -> Vec<Option<u32>> {
        (0..self.points)
            .map(|point| self.lines_for(metric).filter_map(|line| line.values[point]).max())
            .collect()
    }

    /// Records a measurement. Ignores it if it is outside the series' time range.
    pub fn record(&mut self, metric: Metric, myid: MyId, at: Timestamp, value: u32) {
        if let Some(point) = self.point(at) {
            let peak = &mut self.values(metric, myid)[point];
            *peak = Some(value).max(*peak);
        }
    }

    /// Merges the overlapping part of a finer or coarser series.
    pub fn merge(&mut self, other: &Self) {
        let runs = self.runs(other);
        for line in &other.lines {
            let peak_of = |source: &Range<usize>| {
                line.values.get(source.clone())?.iter().flatten().copied().max()
            };
            let mut updates = runs
                .iter()
                .filter_map(|(source, target)| Some((peak_of(source)?, target.clone())))
                .peekable();
            if updates.peek().is_some() {
                let peaks = self.values(line.metric, line.myid);
                updates.for_each(|(value, target)| {
                    peaks[target].iter_mut().for_each(|peak| *peak = Some(value).max(*peak))
                });
            }
        }
    }

    /// Groups adjacent points of `other` that overlap the same points of this series. Returns pairs
    /// of their range and ours.
    fn runs(&self, other: &Self) -> Vec<(Range<usize>, Range<usize>)> {
        let mut runs: Vec<(Range<usize>, Range<usize>)> = Vec::new();
        for point in 0..other.points {
            let target = self.overlapping(other.at(point), other.step_ms);
            match runs.last_mut() {
                Some((source, last_target)) if *last_target == target => source.end += 1,
                _ if target.is_empty() => {}
                _ => runs.push((point..point + 1, target)),
            }
        }
        runs
    }

    /// Fills missing values from a series with the same intervals.
    pub fn fill_gaps(&mut self, other: &Self) {
        for line in &other.lines {
            self.values(line.metric, line.myid)
                .iter_mut()
                .zip(&line.values)
                .for_each(|(target, source)| *target = target.or(*source));
        }
    }

    fn overlapping(&self, from: Timestamp, ms: i64) -> Range<usize> {
        let point = |ms: i64| {
            (ms - self.from.ms()).div_euclid(self.step_ms).clamp(0, self.points as i64) as usize
        };
        point(from.ms())..point(from.ms() + ms + self.step_ms - 1)
    }

    fn values(&mut self, metric: Metric, myid: MyId) -> &mut [Option<u32>] {
        let index = self
            .lines
            .binary_search_by_key(&(metric, myid), |line| (line.metric, line.myid))
            .unwrap_or_else(|index| {
                self.lines.insert(index, Line { metric, myid, values: vec![None; self.points] });
                index
            });
        &mut self.lines[index].values
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spikes_and_gaps_survive_at_every_resolution() {
        let at = Timestamp::from_ms;
        let mut fine = Series::new(at(100), 90, 10);
        for (ms, value) in [(99, 500), (100, 1), (121, 80), (129, 2), (189, 0), (190, 500)] {
            fine.record(Metric::Lag, 1, at(ms), value);
        }
        let mut coarse = Series::new(at(100), 90, 30);
        let mut upsampled = Series::new(at(110), 30, 10);
        let mut gap = Series::new(at(130), 30, 30);
        coarse.merge(&fine);
        assert_eq!(coarse.peaks(Metric::Lag), [Some(80), None, Some(0)]);
        upsampled.merge(&coarse);
        assert_eq!(upsampled.peaks(Metric::Lag), [Some(80), Some(80), None]);
        gap.merge(&fine);
        assert_eq!(gap.lines, []);
    }
}
