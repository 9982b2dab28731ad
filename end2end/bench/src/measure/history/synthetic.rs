//! Generates the metrics of a constantly busy ensemble, in the storage format of `server/store/src/history`.
//!
//! Random numbers compress worse than real ones.

use std::io::Read;

use flate2::{Compression, bufread::DeflateEncoder};
use rand::{Rng, SeedableRng, rngs::StdRng};

use crate::{BenchResult, fleet::Ensemble};

const STEP_MS: i64 = 10_000;
const POINTS: usize = 360;
const METRICS: u8 = 9;

/// The last value of each metric of each member.
pub struct Generator {
    series: Vec<(u8, u8, i64)>,
    rng: StdRng,
}

impl Generator {
    pub fn new(ensemble: Ensemble) -> Self {
        let series = (0..METRICS).flat_map(|metric| (1..=ensemble.size()).map(move |myid| (metric, myid, 0))).collect();
        Self { series, rng: StdRng::seed_from_u64(ensemble.0.into()) }
    }

    /// Returns the packed row for the next hour.
    pub fn next_hour(&mut self) -> BenchResult<Vec<u8>> {
        let mut series = Vec::new();
        for (metric, myid, value) in &mut self.series {
            let mut last = 0;
            let delta = |_| {
                *value = next_value(*metric, *myid, *value, &mut self.rng);
                *value - std::mem::replace(&mut last, *value)
            };
            series.push((*metric, *myid, (0..POINTS).map(delta).collect::<Vec<_>>()));
        }
        let mut packed = Vec::new();
        DeflateEncoder::new(&rmp_serde::to_vec(&(STEP_MS, series))?[..], Compression::default()).read_to_end(&mut packed)?;
        Ok(packed)
    }
}

/// Returns the next value of a metric.
///
/// In order, the metrics are role, latency, outstanding requests, lag, connections, znodes, data in kB, fsync time, and heap in MB, which
/// grows until a garbage collection.
fn next_value(metric: u8, myid: u8, previous: i64, rng: &mut StdRng) -> i64 {
    let spike = if rng.random_ratio(1, 200) { rng.random_range(2..20) } else { 1 };
    match metric {
        0 => 1 + i64::from(myid == 1),
        1 => rng.random_range(5..15) * spike,
        2 => rng.random_range(-8..3).max(0) * spike,
        3 => 0,
        4 => (previous + rng.random_range(-1..=1)).clamp(100, 300),
        5 | 6 => (previous + rng.random_range(-10..=10)).clamp(50_000, 90_000),
        7 => rng.random_range(10..30) * spike,
        _ if previous > 800 => rng.random_range(200..220),
        _ => previous + rng.random_range(10..20),
    }
}
