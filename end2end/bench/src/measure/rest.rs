//! What a panel costs that nobody looks at.

use std::time::{Duration, Instant};

use super::{panel::Panel, process, report::Report};
use crate::Outcome;

/// By then every ensemble's configuration has been read, and the memory of the start is given back.
pub const SETTLE: Duration = Duration::from_secs(150);
/// History is written once in this time.
const SPAN: Duration = Duration::from_secs(60);

/// Processor and memory over a while. `targets` are a percentage of a core and megabytes.
pub async fn measure(panel: &Panel, how: &str, targets: Option<[f64; 2]>, report: &mut Report) -> Outcome {
    tokio::time::sleep(SETTLE).await;
    let (used, began) = (process::processor(panel.pid())?, Instant::now());
    tokio::time::sleep(SPAN).await;
    let used = process::processor(panel.pid())?.saturating_sub(used);
    let percent = used.as_secs_f64() / began.elapsed().as_secs_f64() * 100.0;
    let figures = [("processor", percent, "% of a core"), ("memory", process::resident_mb(panel.pid())?, "MB")];
    for (index, (what, value, unit)) in figures.into_iter().enumerate() {
        let title = format!("{what} at rest, {how}");
        match targets {
            Some(targets) => report.below(&title, value, targets[index], unit),
            None => report.told(&title, value, unit),
        }
    }
    Ok(())
}
