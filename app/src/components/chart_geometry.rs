//! SVG paths for charts, in a view box that is one unit wide per point and 100 units high.

use std::ops::Range;

use menagerie_model::timeline::series::{Metric, Series};

use super::member_class;

/// Builds the CSS class and the line of each member.
pub fn member_paths(series: &Series, metric: Metric, max: u32) -> Vec<(String, String)> {
    series
        .lines_for(metric)
        .map(|line| (format!("series {}", member_class(line.myid)), step_path(&line.values, max)))
        .collect()
}

/// Builds a step line from left to right, with gaps where values are missing.
pub fn step_path(values: &[Option<u32>], max: u32) -> String {
    let mut path = String::new();
    let mut is_open = false;
    for Run { from, to, value } in runs(values) {
        if let Some(value) = value {
            let y = 100 - u64::from(value) * 100 / u64::from(max);
            path += &if is_open { format!("V{y}H{to}") } else { format!("M{from} {y}H{to}") };
        }
        is_open = value.is_some();
    }
    path
}

/// Builds a horizontal bar for each run of values equal to `target`.
pub fn bar_path(values: &[Option<u32>], target: u32) -> String {
    runs(values)
        .filter(|run| run.value == Some(target))
        .map(|Run { from, to, .. }| format!("M{from} 50H{to}"))
        .collect()
}

/// Builds a rectangle of the whole height.
pub fn band_path(points: Range<usize>) -> String {
    format!("M{} 0V100H{}V0Z", points.start, points.end)
}

/// Returns a round number above `peak`. It is even, so that the middle of an axis has a whole
/// number too.
pub fn axis_max(peak: u32) -> u32 {
    let unit = 10_u32.pow(peak.max(1).ilog10());
    (peak / unit + 1).saturating_mul(unit).checked_next_multiple_of(2).unwrap_or(u32::MAX)
}

/// Adjacent points with the same value. `to` is exclusive.
struct Run {
    from: usize,
    to: usize,
    value: Option<u32>,
}

fn runs(values: &[Option<u32>]) -> impl Iterator<Item = Run> {
    values.chunk_by(PartialEq::eq).scan(0, |end, run| {
        *end += run.len();
        Some(Run { from: *end - run.len(), to: *end, value: run[0] })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_keep_gaps_and_single_points() {
        let values = [None, Some(0), Some(0), Some(5), None, Some(5)];
        assert_eq!(step_path(&values, 10), "M1 100H3V50H4M5 50H6");
        assert_eq!(bar_path(&values, 5), "M3 50H4M5 50H6");
        assert_eq!([0, 9, 10, 1_842, u32::MAX].map(axis_max), [2, 10, 20, 2_000, u32::MAX]);
    }
}
