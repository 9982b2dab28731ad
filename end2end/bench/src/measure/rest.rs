//! Measures the resource use of a server that has no users.

use std::time::Instant;

use super::{panel::Panel, process, report::Report};
use crate::{Outcome, size::size};

/// Measures CPU and memory. `targets` are a percentage of a core and megabytes.
pub async fn measure(panel: &Panel, how: &str, targets: Option<[f64; 2]>, report: &mut Report) -> Outcome {
    tokio::time::sleep(size().settle).await;
    let (used, began) = (process::processor(panel.pid())?, Instant::now());
    tokio::time::sleep(size().at_rest).await;
    let used = process::processor(panel.pid())?.saturating_sub(used);
    let percent = used.as_secs_f64() / began.elapsed().as_secs_f64() * 100.0;
    let figures = [("CPU", percent, "% of a core"), ("memory", process::resident_mb(panel.pid())?, "MB")];
    for (index, (what, value, unit)) in figures.into_iter().enumerate() {
        let title = format!("{what} at rest, {how}");
        match targets {
            Some(targets) => report.below(&title, value, targets[index], unit),
            None => report.told(&title, value, unit),
        }
    }
    Ok(())
}
