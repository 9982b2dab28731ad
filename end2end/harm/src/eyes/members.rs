//! Polls every member with `srvr` twice a second, at its pod IP.

use std::time::Duration;

use futures::future::join_all;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    time::{sleep, timeout},
};

use super::Eyes;
use crate::clock::At;

const EVERY: Duration = Duration::from_millis(500);
const PATIENCE: Duration = Duration::from_secs(1);

pub async fn ask(eyes: Eyes) {
    loop {
        let members = eyes.with(|seen| seen.addresses());
        // Record each response as it arrives, so that a frozen member doesn't make the others stale.
        join_all(members.iter().map(async |(namespace, name, uid, ip)| {
            let serves = matches!(timeout(PATIENCE, srvr(ip)).await, Ok(Ok(text)) if text.contains("Mode: "));
            eyes.with(|seen| seen.answered(At::now(), namespace, name, uid, serves));
        }))
        .await;
        sleep(EVERY).await;
    }
}

async fn srvr(ip: &str) -> std::io::Result<String> {
    let mut stream = TcpStream::connect((ip, 2_181)).await?;
    stream.write_all(b"srvr").await?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await?;
    Ok(answer)
}
