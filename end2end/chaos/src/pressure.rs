//! Logs resource pressure on the host, which can itself cause long write stalls.

use std::{fs, sync::Arc, time::Duration};

use tokio::time::sleep;

use crate::{event_log::ALL, harness::Harness};

const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Logs the share of the last 10 seconds in which tasks waited for CPU, I/O and memory. Runs until dropped.
pub async fn watch(harness: Arc<Harness>) {
    loop {
        let readings =
            ["cpu", "io", "memory"].map(|resource| format!("{resource} {} %", read_pressure(resource).unwrap_or_else(|| "?".into())));
        harness.log.record(ALL, format!("host pressure: {}", readings.join(", ")));
        sleep(POLL_INTERVAL).await;
    }
}

fn read_pressure(resource: &str) -> Option<String> {
    let pressure = fs::read_to_string(format!("/proc/pressure/{resource}")).ok()?;
    pressure.split_once("avg10=")?.1.split_whitespace().next().map(str::to_owned)
}
