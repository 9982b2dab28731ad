//! The storage format of a series: delta-encoded values in MessagePack, compressed with deflate.
//! Most deltas take less than a byte.

use std::{io::Read, ops::Range};

use flate2::{
    Compression,
    bufread::{DeflateDecoder, DeflateEncoder},
};
use menagerie_core::error::LogError;
use menagerie_model::{
    MyId, Timestamp, VariantArray,
    timeline::series::{Line, Metric, Series},
};
use rmp::decode::{read_array_len, read_int};

/// The step in milliseconds, and each line's metric index, member ID and deltas.
type Stored = (i64, Vec<(u8, MyId, Vec<Option<i64>>)>);

/// A compressed series, stored as one row.
#[derive(Debug)]
pub struct PackedSeries {
    pub(super) span: Range<Timestamp>,
    pub(super) bytes: Vec<u8>,
}

impl PackedSeries {
    /// Packs a series. Returns `None` if it has no values.
    pub fn pack(series: &Series) -> Option<Self> {
        series.lines.first()?;
        let line = |line: &Line| {
            let mut last = 0;
            let deltas = line.values.iter().map(|value| {
                value.map(|value| i64::from(value) - std::mem::replace(&mut last, i64::from(value)))
            });
            (line.metric as u8, line.myid, deltas.collect())
        };
        let stored: Stored = (series.step_ms, series.lines.iter().map(line).collect());
        let mut bytes = Vec::new();
        let encoded = rmp_serde::to_vec(&stored).ok_or_warn("could not encode a series")?;
        DeflateEncoder::new(&encoded[..], Compression::default())
            .read_to_end(&mut bytes)
            .ok_or_warn("could not compress a series")?;
        Some(Self { span: series.span(), bytes })
    }

    /// Returns the series and whether it is complete, or `None` if it is corrupt. Metrics of a
    /// later release are skipped.
    pub(super) fn unpack(&self) -> Option<(Series, bool)> {
        let mut inflated = Vec::new();
        DeflateDecoder::new(&self.bytes[..]).read_to_end(&mut inflated).ok()?;
        let rest = &mut &inflated[..];
        read_array_len(rest).ok().filter(|fields| *fields == 2)?;
        let step_ms = read_int(rest).ok().filter(|step_ms| *step_ms >= 1_000)?;
        let mut series =
            Series::new(self.span.start, self.span.end.ms() - self.span.start.ms(), step_ms);
        let lines = read_array_len(rest).ok()?;
        for _ in 0..lines {
            read_array_len(rest).ok().filter(|fields| *fields == 3)?;
            let metric = read_int::<usize, _>(rest).ok()?;
            let myid = read_int(rest).ok()?;
            let values = read_values(rest)?;
            series.lines.extend(Metric::VARIANTS.get(metric).map(|&metric| Line {
                metric,
                myid,
                values,
            }));
        }
        let is_complete = series.lines.len() == lines as usize;
        Some((series, is_complete))
    }
}

/// Decodes the values of one line by hand. A week has a million values, which is too many for
/// serde.
fn read_values(rest: &mut &[u8]) -> Option<Vec<Option<u32>>> {
    const NIL: i8 = 0xc0_u8.cast_signed();
    let count = read_array_len(rest)
        .ok()
        .map(|count| count as usize)
        .filter(|count| *count <= rest.len())?;
    let mut values = vec![None; count];
    let mut last = 0_i64;
    for value in &mut values {
        let (first, after) = rest.split_first()?;
        let delta = match first.cast_signed() {
            NIL => {
                *rest = after;
                continue;
            }
            // MessagePack's fixints are their own value.
            small @ -32.. => {
                *rest = after;
                small.into()
            }
            _ => read_int(rest).ok()?,
        };
        last = last.saturating_add(delta);
        *value = u32::try_from(last).ok();
    }
    Some(values)
}

#[cfg(test)]
mod tests {
    use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

    use super::*;

    #[test]
    fn series_round_trips_and_truncation_is_detected() {
        let mut rng = StdRng::seed_from_u64(20);
        for _ in 0..200 {
            let mut series = Series::new(Timestamp::from_ms(0), 60_000, 10_000);
            for _ in 0..rng.random_range(1..150) {
                let metric = Metric::VARIANTS[rng.random_range(0..Metric::VARIANTS.len())];
                let at = Timestamp::from_ms(rng.random_range(0..60_000));
                series.record(
                    metric,
                    rng.random_range(0..3),
                    at,
                    [0, u32::MAX, rng.random()][rng.random_range(0..3)],
                );
            }
            let mut packed = PackedSeries::pack(&series).unwrap();
            assert_eq!(packed.unpack(), Some((series, true)));
            packed.bytes.truncate(packed.bytes.len() / 2);
            assert_eq!(packed.unpack(), None);
        }
    }
}
