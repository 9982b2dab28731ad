//! Polls every member with `srvr` twice a second, at its pod IP.

use std::time::Duration;

use futures::future::join_all;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    time::{sleep, timeout},
};

use super::Monitor;
use crate::clock::Timestamp;

const POLL_INTERVAL: Duration = Duration::from_millis(500);
const TIMEOUT: Duration = Duration::from_secs(1);

pub async fn poll(monitor: Monitor) {
    loop {
        let members = monitor.with(|timeline| timeline.addresses());
        // Record each response as it arrives, so that a frozen member doesn't make the others stale.
        join_all(members.iter().map(async |(namespace, name, uid, ip)| {
            let is_serving = matches!(timeout(TIMEOUT, srvr(ip)).await, Ok(Ok(text)) if text.contains("Mode: "));
            monitor.with(|timeline| timeline.record_poll(Timestamp::now(), namespace, name, uid, is_serving));
        }))
        .await;
        sleep(POLL_INTERVAL).await;
    }
}

async fn srvr(ip: &str) -> std::io::Result<String> {
    let mut stream = TcpStream::connect((ip, 2_181)).await?;
    stream.write_all(b"srvr").await?;
    let mut response = String::new();
    stream.read_to_string(&mut response).await?;
    Ok(response)
}
