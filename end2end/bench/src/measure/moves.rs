//! Measures the copy of a move with counters beside kazoo's transactions, and the length of its
//! stop.

use std::time::{Duration, Instant};

use reqwest::Method;
use serde_json::{Value, json};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    time::{sleep, timeout},
};

use super::{
    Arguments,
    backups::{self, ENSEMBLE, elapsed_ms, wait_for},
    own_ensemble, process,
    report::Report,
    server::{ApiClient, Server},
    trees::run_kazoo,
};
use crate::{BenchResult, size::size};

/// The znodes that are written between the rehearsal and the stop.
const CHANGED_ZNODES: usize = 500;
/// What `srvr` counts on an empty server.
const BUILT_IN_ZNODES: usize = 5;
const COPY_TIMEOUT: Duration = Duration::from_secs(600);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

pub async fn measure(arguments: &Arguments, api: &ApiClient, report: &mut Report) -> BenchResult {
    backups::create_server(arguments).await?;
    let source = backups::connect(arguments).await?;
    let znodes = size().backed_up_znodes[0];
    let create = async |address: &str, parent: &str| {
        run_kazoo(arguments, address, &["create", parent, &znodes.to_string()]).await
    };
    create(&backups::address(arguments).await?, "/moved").await?;
    let server = Server::start_within(arguments, own_ensemble::NAMESPACE, api).await?;
    let target = own_ensemble::create(arguments, api, 1).await?;

    let resident_mb = process::resident_mb(server.pid())?;
    process::reset_peak(server.pid())?;
    let moves = format!("{ENSEMBLE}/moves");
    api.send_json(
        Method::POST,
        &moves,
        &json!({"into": own_ensemble::NAME, "withCounters": true, "reason": "a benchmark"}),
    )
    .await?;
    let started = Instant::now();
    timeout(COPY_TIMEOUT, wait_for_znodes(&target, znodes)).await??;
    let copy_ms = elapsed_ms(started);
    let rehearsed_ms = wait_for_copy(api, &moves, "rehearsal", znodes).await?;
    let rehearsal_ms = elapsed_ms(started);
    for index in 0..CHANGED_ZNODES {
        source
            .set_data(
                &format!("/moved/item-{:06}", index * znodes / CHANGED_ZNODES),
                b"changed",
                None,
            )
            .await?;
    }
    api.send_json(Method::POST, &format!("{moves}/copy"), &json!({})).await?;
    let stop_ms = wait_for_copy(api, &moves, "copy", znodes).await?;
    let growth_mb = process::peak_mb(server.pid())? - resident_mb;
    api.send_json(Method::POST, &format!("{moves}/finish"), &json!({})).await?;

    report.add_time_limit(
        &format!("copy of {znodes} znodes, against kazoo's transactions"),
        copy_ms,
        create(&target, "/kazoo").await?,
        1.2,
    );
    report.add_value("the whole rehearsal", rehearsal_ms / 1_000.0, "s");
    report.add_value("the stop that it reports", rehearsed_ms / 1_000.0, "s");
    report.add_value(&format!("the stop after {CHANGED_ZNODES} writes"), stop_ms / 1_000.0, "s");
    report.add_value("growth of memory meanwhile", growth_mb, "MB");
    own_ensemble::remove(arguments).await
}

/// Waits until a server has that many znodes and their parent. It asks with `srvr`, because a
/// session would stop the move.
async fn wait_for_znodes(address: &str, znodes: usize) -> BenchResult {
    loop {
        let mut stream = TcpStream::connect(address).await?;
        stream.write_all(b"srvr").await?;
        let mut response = String::new();
        stream.read_to_string(&mut response).await?;
        if response
            .lines()
            .find_map(|line| line.strip_prefix("Node count: ")?.parse::<usize>().ok())
            > Some(znodes + BUILT_IN_ZNODES)
        {
            return Ok(());
        }
        sleep(POLL_INTERVAL).await;
    }
}

/// Returns the milliseconds that the move reports for its `rehearsal` or its `copy`.
async fn wait_for_copy(api: &ApiClient, moves: &str, key: &str, znodes: usize) -> BenchResult<f64> {
    let has_ended =
        |listed: &Value| [key, "failure"].iter().any(|key| !listed["items"][0][key].is_null());
    let listed = wait_for(api, moves, has_ended).await?;
    let copy = &listed["items"][0][key];
    match copy["durationMs"].as_f64() {
        Some(ms) if copy["znodes"].as_u64() > Some(znodes as u64) => Ok(ms),
        _ => Err(format!("the copy isn't whole: {listed}").into()),
    }
}
