//! Measures the search, export and import of large trees, compared with ZooKeeper clients that do the same on the same server.

mod batched;

use std::{path::Path, time::Instant};

use reqwest::header;
use serde_json::{Value, json};
use tokio::process::Command;
use zookeeper_client::Client;

use super::{
    Arguments,
    panel::{Panel, Visitor},
    process::peak_while,
    report::{Report, median},
};
use crate::{
    Outcome,
    size::size,
    znodes::{TREE, remove, tree_znodes},
};

/// Repetitions of the measurements that take about 30 seconds.
const TRIES: usize = 1;
/// Repetitions of the measurements that take about a second.
const SHORT_TRIES: usize = 9;
const ENSEMBLE: &str = "/api/v1/ensembles/bench/legacy/zk-single";
/// Znodes per import request, the same as the CLI sends.
const BATCH: usize = 1_000;

pub async fn measure(panel: &Panel, arguments: &Arguments, visitor: &Visitor, report: &mut Report) -> Outcome {
    let (client, root) = (Client::connect(&arguments.zookeeper).await?, TREE);
    let (walked, added) = (tree_znodes(), size().imported_znodes);
    let mut times: [Vec<f64>; 8] = Default::default();
    let [searched, best, measured, exported, kazoo, java, imported, created] = &mut times;
    for _ in 0..SHORT_TRIES {
        let began = Instant::now();
        best.push(whole(batched::walk(&client, root).await?, began)?);
        searched.push(search(visitor).await?);
    }
    let mut peaks = [0.0_f64; 2];
    for _ in 0..TRIES {
        let began = Instant::now();
        visitor.ask(&format!("{ENSEMBLE}/znode/usage?path={root}")).await?;
        measured.push(ms(began));
        let (took, of_export) = peak_while(panel.pid(), export(visitor)).await?;
        exported.push(took);
        kazoo.push(by_kazoo(arguments, &["walk", root, &walked.to_string()]).await?);
        java.push(by_java(arguments, root).await?);
        let (took, of_import) = peak_while(panel.pid(), import(visitor)).await?;
        imported.push(took);
        peaks = [peaks[0].max(of_export), peaks[1].max(of_import)];
        let found = client.list_children("/imported").await?.len();
        if found != added {
            return Err(format!("the import created {found} znodes of {added}").into());
        }
        remove(&client, "/imported").await?;
        created.push(by_kazoo(arguments, &["create", "/created", &added.to_string()]).await?);
        remove(&client, "/created").await?;
    }
    let mut medians = [0.0; 8];
    for (middle, times) in medians.iter_mut().zip(&mut times) {
        *middle = median(times)?;
    }
    let [searched, best, measured, exported, kazoo, java, imported, created] = medians;
    report.times(&format!("search through {walked} znodes with data, against a bare walk by multi-reads"), searched, best);
    report.times("the same, against a walk by the Java client", searched, java);
    report.times("the same, against a walk by kazoo", searched, kazoo);
    report.times("their export with ACLs, against the Java client's walk without", exported, java);
    report.times("their usage, against the bare walk", measured, best);
    report.times(&format!("import of {added} znodes, recorded, against creating them by kazoo"), imported, created);
    report.told("peak memory during the export", peaks[0], "MB");
    report.told("peak memory during the import", peaks[1], "MB");
    Ok(())
}

/// Searches for the name of the last branch, so every name and value is read.
async fn search(visitor: &Visitor) -> Outcome<f64> {
    let began = Instant::now();
    let first = format!("{ENSEMBLE}/znode/find?path={TREE}&text=branch-{:03}", size().tree[0] - 1);
    let (mut next, mut hits) = (first.clone(), 0);
    loop {
        let page: Value = visitor.ask(&next).await?.json().await?;
        hits += page["items"].as_array().map_or(0, Vec::len);
        match page["next"].as_str() {
            Some(cursor) => next = format!("{first}&cursor={cursor}"),
            None if hits == 0 => return Err("the search didn't find the last branch".into()),
            None => return Ok(ms(began)),
        }
    }
}

async fn export(visitor: &Visitor) -> Outcome<f64> {
    let began = Instant::now();
    let mut answer = visitor.ask(&format!("{ENSEMBLE}/znode/export?path={}", TREE)).await?;
    let mut lines = 0;
    while let Some(piece) = answer.chunk().await? {
        lines += piece.iter().filter(|byte| **byte == b'\n').count();
    }
    whole(lines, began)
}

async fn import(visitor: &Visitor) -> Outcome<f64> {
    let began = Instant::now();
    let mut paths = std::iter::once("/imported".to_owned())
        .chain((0..size().imported_znodes).map(|index| format!("/imported/item-{index:06}")))
        .peekable();
    while paths.peek().is_some() {
        let znodes: Vec<Value> = paths.by_ref().take(BATCH).map(|path| json!({ "path": path, "text": "{\"retries\": 3}" })).collect();
        let asked = visitor.client.post(format!("{}{ENSEMBLE}/znode/import", visitor.url));
        let asked = asked.header(header::AUTHORIZATION, format!("Bearer {}", visitor.token));
        asked.json(&json!({ "znodes": znodes, "reason": "bench" })).send().await?.error_for_status()?;
    }
    Ok(ms(began))
}

async fn by_kazoo(arguments: &Arguments, what: &[&str]) -> Outcome<f64> {
    seconds(Command::new(&arguments.python).arg(own("clients.py")).arg(&arguments.zookeeper).args(what)).await
}

async fn by_java(arguments: &Arguments, root: &str) -> Outcome<f64> {
    let count = tree_znodes().to_string();
    seconds(Command::new("java").args(["-cp", &arguments.classpath]).arg(own("Walk.java")).args([&arguments.zookeeper, root, &count])).await
}

fn own(file: &str) -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(file)
}

/// Runs a program that prints its own duration in seconds, excluding startup. Returns that duration in milliseconds.
async fn seconds(program: &mut Command) -> Outcome<f64> {
    let output = program.output().await?;
    let said = String::from_utf8_lossy(&output.stdout);
    let seconds: f64 = said.trim().parse().map_err(|_| format!("{said}{}", String::from_utf8_lossy(&output.stderr)))?;
    Ok(seconds * 1_000.0)
}

/// Returns the elapsed milliseconds. Fails unless the walk visited every znode.
fn whole(znodes: usize, began: Instant) -> Outcome<f64> {
    if znodes == tree_znodes() { Ok(ms(began)) } else { Err(format!("{znodes} znodes of {}", tree_znodes()).into()) }
}

fn ms(began: Instant) -> f64 {
    began.elapsed().as_secs_f64() * 1_000.0
}
