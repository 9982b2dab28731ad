//! Measures the resource use of a server that has no users.

use std::time::Instant;

use super::{process, report::Report, server::Server};
use crate::{BenchResult, size::size};

/// Measures CPU and memory. `targets` are a percentage of a core and megabytes.
pub async fn measure(
    server: &Server,
    label: &str,
    targets: Option<[f64; 2]>,
    report: &mut Report,
) -> BenchResult {
    let [percent, megabytes] = sample(server).await?;
    let results = [("CPU", percent, "% of a core"), ("memory", megabytes, "MB")];
    for (index, (resource, value, unit)) in results.into_iter().enumerate() {
        let title = format!("{resource} at rest, {label}");
        match targets {
            Some(targets) => report.add_limit(&title, value, targets[index], unit),
            None => report.add_value(&title, value, unit),
        }
    }
    Ok(())
}

/// Returns the percentage of a core and the megabytes that the server takes once it has settled.
pub async fn sample(server: &Server) -> BenchResult<[f64; 2]> {
    tokio::time::sleep(size().settle).await;
    let used = process::cpu_time(server.pid())?;
    let started = Instant::now();
    tokio::time::sleep(size().idle).await;
    let used = process::cpu_time(server.pid())?.saturating_sub(used);
    Ok([
        used.as_secs_f64() / started.elapsed().as_secs_f64() * 100.0,
        process::resident_mb(server.pid())?,
    ])
}
