//! Measures the search, export and import of large trees, compared with ZooKeeper clients that do
//! the same on the same server.

use std::{path::Path, time::Instant};

use futures::{StreamExt, stream::FuturesUnordered};
use reqwest::header;
use serde_json::{Value, json};
use tokio::process::Command;
use zookeeper_client::{Client, MultiReadResult};

use super::{
    Arguments,
    process::with_peak_memory,
    report::{Report, median},
    server::{ApiClient, Server},
};
use crate::{
    BenchResult,
    size::size,
    znodes::{TREE, remove, tree_znodes},
};

/// Repetitions of the measurements that take about 30 seconds.
const SLOW_ROUNDS: usize = 1;
/// Repetitions of the measurements that take about a second.
const FAST_ROUNDS: usize = 9;
const ENSEMBLE: &str = "/api/v1/ensembles/bench/legacy/zk-single";
/// Znodes per import request, as a script without uploads would send them.
const IMPORT_BATCH_SIZE: usize = 1_000;

const MAX_IN_FLIGHT: usize = 4;
const READ_BATCH_SIZE: usize = 200;

pub async fn measure(
    server: &Server,
    arguments: &Arguments,
    api: &ApiClient,
    report: &mut Report,
) -> BenchResult {
    let client = Client::connect(&arguments.zookeeper).await?;
    let root = TREE;
    let tree_size = tree_znodes();
    let import_size = size().imported_znodes;
    let mut times: [Vec<f64>; 8] = Default::default();
    let [search_ms, walk_ms, usage_ms, export_ms, kazoo_ms, java_ms, import_ms, create_ms] =
        &mut times;
    for _ in 0..FAST_ROUNDS {
        let started = Instant::now();
        walk_ms.push(finish_walk(bare_walk(&client, root).await?, started)?);
        search_ms.push(search(api).await?);
    }
    let mut peaks = [0.0_f64; 2];
    for _ in 0..SLOW_ROUNDS {
        let started = Instant::now();
        api.get_with_token(&format!("{ENSEMBLE}/znode/usage?path={root}")).await?;
        usage_ms.push(elapsed_ms(started));
        let (duration_ms, export_peak) = with_peak_memory(server.pid(), export(api)).await?;
        export_ms.push(duration_ms);
        kazoo_ms.push(
            run_kazoo(arguments, &arguments.zookeeper, &["walk", root, &tree_size.to_string()])
                .await?,
        );
        java_ms.push(run_java(arguments, root).await?);
        let (duration_ms, import_peak) = with_peak_memory(server.pid(), import(api)).await?;
        import_ms.push(duration_ms);
        peaks = [peaks[0].max(export_peak), peaks[1].max(import_peak)];
        let created = client.list_children("/imported").await?.len();
        if created != import_size {
            return Err(format!("the import created {created} znodes of {import_size}").into());
        }
        remove(&client, "/imported").await?;
        create_ms.push(
            run_kazoo(
                arguments,
                &arguments.zookeeper,
                &["create", "/created", &import_size.to_string()],
            )
            .await?,
        );
        remove(&client, "/created").await?;
    }
    let mut medians = [0.0; 8];
    for (slot, times) in medians.iter_mut().zip(&mut times) {
        *slot = median(times)?;
    }
    let [search_ms, walk_ms, usage_ms, export_ms, kazoo_ms, java_ms, import_ms, create_ms] =
        medians;
    let label =
        format!("search through {tree_size} znodes with data, against a bare walk by multi-reads");
    report.add_time_limit(&label, search_ms, walk_ms, 1.25);
    report.add_times("the same, against a walk by the Java client", search_ms, java_ms);
    report.add_times("the same, against a walk by kazoo", search_ms, kazoo_ms);
    report.add_times(
        "their export with ACLs, against the Java client's walk without",
        export_ms,
        java_ms,
    );
    report.add_times("their usage, against the bare walk", usage_ms, walk_ms);
    report.add_times(
        &format!("import of {import_size} znodes, recorded, against creating them by kazoo"),
        import_ms,
        create_ms,
    );
    report.add_value("peak memory during the export", peaks[0], "MB");
    report.add_value("peak memory during the import", peaks[1], "MB");
    Ok(())
}

/// Searches for the name of the last branch, so every name and value is read.
async fn search(api: &ApiClient) -> BenchResult<f64> {
    let started = Instant::now();
    let first = format!("{ENSEMBLE}/znode/find?path={TREE}&text=branch-{:03}", size().tree[0] - 1);
    let mut next = first.clone();
    let mut hits = 0;
    loop {
        let page: Value = api.get_with_token(&next).await?.json().await?;
        hits += page["items"].as_array().map_or(0, Vec::len);
        match page["next"].as_str() {
            Some(cursor) => next = format!("{first}&cursor={cursor}"),
            None if hits == 0 => return Err("the search didn't find the last branch".into()),
            None => return Ok(elapsed_ms(started)),
        }
    }
}

async fn export(api: &ApiClient) -> BenchResult<f64> {
    let started = Instant::now();
    let mut response =
        api.get_with_token(&format!("{ENSEMBLE}/znode/export?path={}", TREE)).await?;
    let mut lines = 0;
    while let Some(chunk) = response.chunk().await? {
        lines += chunk.iter().filter(|byte| **byte == b'\n').count();
    }
    finish_walk(lines, started)
}

async fn import(api: &ApiClient) -> BenchResult<f64> {
    let started = Instant::now();
    let mut paths = std::iter::once("/imported".to_owned())
        .chain((0..size().imported_znodes).map(|index| format!("/imported/item-{index:06}")))
        .peekable();
    while paths.peek().is_some() {
        let znodes: Vec<Value> = paths
            .by_ref()
            .take(IMPORT_BATCH_SIZE)
            .map(|path| json!({ "path": path, "text": "{\"retries\": 3}" }))
            .collect();
        let request = api.client.post(format!("{}{ENSEMBLE}/znode/import", api.url));
        let request = request.header(header::AUTHORIZATION, format!("Bearer {}", api.token));
        request
            .json(&json!({ "znodes": znodes, "reason": "bench" }))
            .send()
            .await?
            .error_for_status()?;
    }
    Ok(elapsed_ms(started))
}

pub(super) async fn run_kazoo(
    arguments: &Arguments,
    address: &str,
    args: &[&str],
) -> BenchResult<f64> {
    run_timed(Command::new(&arguments.python).arg(crate_file("clients.py")).arg(address).args(args))
        .await
}

async fn run_java(arguments: &Arguments, root: &str) -> BenchResult<f64> {
    let count = tree_znodes().to_string();
    run_timed(
        Command::new("java")
            .args(["-cp", &arguments.classpath])
            .arg(crate_file("Walk.java"))
            .args([&arguments.zookeeper, root, &count]),
    )
    .await
}

pub(super) fn crate_file(file: &str) -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(file)
}

/// Runs a program that prints its own duration in seconds, excluding startup. Returns that duration
/// in milliseconds.
pub(super) async fn run_timed(program: &mut Command) -> BenchResult<f64> {
    let output = program.output().await?;
    let stdout = String::from_utf8_lossy(&output.stdout);
    let seconds: f64 = stdout
        .trim()
        .parse()
        .map_err(|_| format!("{stdout}{}", String::from_utf8_lossy(&output.stderr)))?;
    Ok(seconds * 1_000.0)
}

/// Returns the elapsed milliseconds. Fails unless the walk visited every znode.
fn finish_walk(znodes: usize, started: Instant) -> BenchResult<f64> {
    if znodes == tree_znodes() {
        Ok(elapsed_ms(started))
    } else {
        Err(format!("{znodes} znodes of {}", tree_znodes()).into())
    }
}

fn elapsed_ms(started: Instant) -> f64 {
    started.elapsed().as_secs_f64() * 1_000.0
}

enum Read {
    Data(String),
    Children(String),
}

/// Reads every znode with its data, and returns their number.
///
/// This is the fastest known walk: pipelined, unordered multi-reads that discard the data.
async fn bare_walk(client: &Client, root: &str) -> BenchResult<usize> {
    let mut pending = vec![Read::Data(root.to_owned())];
    let mut in_flight = FuturesUnordered::new();
    let mut znodes = 0;
    loop {
        while in_flight.len() < MAX_IN_FLIGHT && !pending.is_empty() {
            in_flight.push(read_batch(
                client,
                pending.split_off(pending.len().saturating_sub(READ_BATCH_SIZE)),
            ));
        }
        let Some(results) = in_flight.next().await else { return Ok(znodes) };
        for (Read::Data(path) | Read::Children(path), result) in results? {
            match result {
                MultiReadResult::Data { stat, .. } => {
                    znodes += 1;
                    pending.extend((stat.num_children > 0).then_some(Read::Children(path)));
                }
                MultiReadResult::Children { children } => {
                    pending.extend(children.iter().map(|name| Read::Data(format!("{path}/{name}"))))
                }
                other => return Err(format!("{path}: {other:?}").into()),
            }
        }
    }
}

async fn read_batch(
    client: &Client,
    reads: Vec<Read>,
) -> BenchResult<impl Iterator<Item = (Read, MultiReadResult)>> {
    let mut reader = client.new_multi_reader();
    for read in &reads {
        match read {
            Read::Data(path) => reader.add_get_data(path)?,
            Read::Children(path) => reader.add_get_children(path)?,
        }
    }
    Ok(reads.into_iter().zip(reader.commit().await?))
}
