//! Logs resource pressure on the host, which can itself cause long write stalls.

use std::{fs, sync::Arc, time::Duration};

use tokio::time::sleep;

use crate::{site::Site, story::ALL};

const PAUSE: Duration = Duration::from_secs(5);

/// Logs the share of the last 10 seconds in which tasks waited for CPU, I/O and memory. Runs until dropped.
pub async fn watch(site: Arc<Site>) {
    loop {
        let waited = ["cpu", "io", "memory"].map(|what| format!("{what} {} %", waited(what).unwrap_or_else(|| "?".into())));
        site.story.tell(ALL, format!("host pressure: {}", waited.join(", ")));
        sleep(PAUSE).await;
    }
}

fn waited(what: &str) -> Option<String> {
    let pressure = fs::read_to_string(format!("/proc/pressure/{what}")).ok()?;
    pressure.split_once("avg10=")?.1.split_whitespace().next().map(str::to_owned)
}
