//! How short the machine itself is of anything: a long stall of writes may be nobody's fault but its own.

use std::{fs, sync::Arc, time::Duration};

use tokio::time::sleep;

use crate::{site::Site, story::ALL};

const PAUSE: Duration = Duration::from_secs(5);

/// Tells in the story how much of the last ten seconds somebody waited for the processor, the disk and memory, until it is dropped.
pub async fn watch(site: Arc<Site>) {
    loop {
        let waited = ["cpu", "io", "memory"].map(|what| format!("{what} {} %", waited(what).unwrap_or_else(|| "?".into())));
        site.story.tell(ALL, format!("machine: somebody waits for {}", waited.join(", ")));
        sleep(PAUSE).await;
    }
}

fn waited(what: &str) -> Option<String> {
    let pressure = fs::read_to_string(format!("/proc/pressure/{what}")).ok()?;
    pressure.split_once("avg10=")?.1.split_whitespace().next().map(str::to_owned)
}
