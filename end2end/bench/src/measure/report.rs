//! The table of results: each measurement with its baseline, ratio and target.

use std::fmt::{self, Display, Formatter};

use super::lists::Comparison;
use crate::BenchResult;

/// The rows collected so far.
#[derive(Debug, Default)]
pub struct Report(Vec<[String; 6]>);

const HEADER: [&str; 6] = ["figure", "Menagerie", "baseline", "ratio", "target", "met"];

impl Report {
    /// Adds a value that must stay below `target`.
    pub fn add_limit(&mut self, label: &str, value: f64, target: f64, unit: &str) {
        self.add_row([
            label,
            &format!("{value:.1} {unit}"),
            "",
            &format!("{:.2}", value / target),
            &format!("below {target} {unit}"),
            yes_no(value < target),
        ]);
    }

    /// Adds a value that has no target.
    pub fn add_value(&mut self, label: &str, value: f64, unit: &str) {
        self.add_row([label, &format!("{value:.1} {unit}"), "", "", "", ""]);
    }

    /// Adds a request rate and its baseline. `target` is the minimum ratio, if there is one.
    pub fn add_rates(&mut self, label: &str, results: Comparison, target: Option<f64>) {
        let ratio = results.server.per_second / results.baseline.per_second;
        let describe = |load: super::load::LoadStats| {
            format!(
                "{:.0}/s, p50 {:.2} ms, p99 {:.2} ms",
                load.per_second, load.p50_ms, load.p99_ms
            )
        };
        self.add_row([
            label,
            &describe(results.server),
            &describe(results.baseline),
            &format!("{ratio:.2}"),
            &target.map(|target| format!("at least {target}")).unwrap_or_default(),
            target.map_or("", |target| yes_no(ratio >= target)),
        ]);
    }

    /// Adds a duration and its baseline.
    pub fn add_times(&mut self, label: &str, ms: f64, baseline_ms: f64) {
        self.add_row([
            label,
            &format!("{ms:.1} ms"),
            &format!("{baseline_ms:.1} ms"),
            &format!("{:.2}", ms / baseline_ms),
            "",
            "",
        ]);
    }

    /// Adds a duration and its baseline. `target` is the maximum ratio.
    pub fn add_time_limit(&mut self, label: &str, ms: f64, baseline_ms: f64, target: f64) {
        let ratio = ms / baseline_ms;
        let [time, baseline] = [ms, baseline_ms].map(|ms| format!("{:.2} s", ms / 1_000.0));
        self.add_row([
            label,
            &time,
            &baseline,
            &format!("{ratio:.2}"),
            &format!("at most {target}"),
            yes_no(ratio <= target),
        ]);
    }

    /// Adds a cost and its baseline, which it should not exceed.
    pub fn add_cost(&mut self, label: &str, value: f64, baseline: f64, unit: &str) {
        let [cost, other] = [value, baseline].map(|value| format!("{value:.1} {unit}"));
        self.add_row([
            label,
            &cost,
            &other,
            &format!("{:.2}", value / baseline),
            "at most 1",
            yes_no(value <= baseline),
        ]);
    }

    fn add_row(&mut self, cells: [&str; 6]) {
        eprintln!("{}", cells.join("  "));
        self.0.push(cells.map(str::to_owned));
    }
}

fn yes_no(is_met: bool) -> &'static str {
    if is_met { "yes" } else { "no" }
}

impl Display for Report {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let rows = || std::iter::once(HEADER.map(str::to_owned)).chain(self.0.iter().cloned());
        let width = |column: usize| {
            rows().map(|cells| cells[column].chars().count()).max().unwrap_or_default()
        };
        let widths: [usize; 6] = std::array::from_fn(width);
        for (i, cells) in rows().enumerate() {
            for (cell, width) in cells.iter().zip(widths) {
                write!(f, "| {cell:width$} ")?;
            }
            writeln!(f, "|")?;
            if i == 0 {
                widths.iter().try_for_each(|width| write!(f, "|{}", "-".repeat(width + 2)))?;
                writeln!(f, "|")?;
            }
        }
        Ok(())
    }
}

/// Returns the middle value. Fails if there is none.
pub fn median(values: &mut [f64]) -> BenchResult<f64> {
    percentile(values, 50)
}

/// Returns the given percentile. Fails if there are no values.
pub fn percentile(values: &mut [f64], percent: usize) -> BenchResult<f64> {
    values.sort_by(f64::total_cmp);
    let last = values.len().checked_sub(1).ok_or("nothing was measured")?;
    Ok(values[(values.len() * percent / 100).min(last)])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_select_measured_values() {
        let mut values: Vec<f64> = (1..=200).rev().map(f64::from).collect();
        assert_eq!(
            (median(&mut values).unwrap(), percentile(&mut values, 99).unwrap()),
            (101.0, 199.0)
        );
        assert!(median(&mut []).is_err());
    }
}
