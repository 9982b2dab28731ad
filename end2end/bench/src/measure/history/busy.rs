//! Generates the metrics of a constantly busy ensemble, in the storage format of `server/store/src/history`.
//!
//! Random numbers compress worse than real ones.

use std::io::Read;

use flate2::{Compression, bufread::DeflateEncoder};
use rand::{Rng, SeedableRng, rngs::StdRng};

use crate::{Outcome, fleet::Ensemble};

const STEP_MS: i64 = 10_000;
const POINTS: usize = 360;
const METRICS: u8 = 9;

/// The last value of each metric of each member.
pub struct Members {
    lines: Vec<(u8, u8, i64)>,
    random: StdRng,
}

impl Members {
    pub fn of(ensemble: Ensemble) -> Self {
        let lines = (0..METRICS).flat_map(|metric| (1..=ensemble.size()).map(move |myid| (metric, myid, 0))).collect();
        Self { lines, random: StdRng::seed_from_u64(ensemble.0.into()) }
    }

    /// Returns the packed row for the next hour.
    pub fn next_hour(&mut self) -> Outcome<Vec<u8>> {
        let mut lines = Vec::new();
        for (metric, myid, value) in &mut self.lines {
            let mut last = 0;
            let difference = |_| {
                *value = next(*metric, *myid, *value, &mut self.random);
                *value - std::mem::replace(&mut last, *value)
            };
            lines.push((*metric, *myid, (0..POINTS).map(difference).collect::<Vec<_>>()));
        }
        let mut packed = Vec::new();
        DeflateEncoder::new(&rmp_serde::to_vec(&(STEP_MS, lines))?[..], Compression::default()).read_to_end(&mut packed)?;
        Ok(packed)
    }
}

/// Returns the next value of a metric.
///
/// In order, the metrics are role, latency, outstanding requests, lag, connections, znodes, data in kB, fsync time, and heap in MB, which
/// grows until a garbage collection.
fn next(metric: u8, myid: u8, before: i64, random: &mut StdRng) -> i64 {
    let spike = if random.random_ratio(1, 200) { random.random_range(2..20) } else { 1 };
    match metric {
        0 => 1 + i64::from(myid == 1),
        1 => random.random_range(5..15) * spike,
        2 => random.random_range(-8..3).max(0) * spike,
        3 => 0,
        4 => (before + random.random_range(-1..=1)).clamp(100, 300),
        5 | 6 => (before + random.random_range(-10..=10)).clamp(50_000, 90_000),
        7 => random.random_range(10..30) * spike,
        _ if before > 800 => random.random_range(200..220),
        _ => before + random.random_range(10..20),
    }
}
