//! Whole trees: searched, exported and imported by the panel, beside what clients of ZooKeeper need for the same on the same server.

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
    znodes::{TREE, TREE_ZNODES, remove},
};

/// Of what takes half a minute.
const TRIES: usize = 1;
/// Of what takes a second.
const SHORT_TRIES: usize = 9;
const ENSEMBLE: &str = "/api/v1/ensembles/bench/legacy/zk-single";
/// Znodes that are imported, and those of one request, as the command sends them.
const IMPORTED: usize = 100_000;
const BATCH: usize = 1_000;

pub async fn measure(panel: &Panel, arguments: &Arguments, visitor: &Visitor, report: &mut Report) -> Outcome {
    let (client, root) = (Client::connect(&arguments.zookeeper).await?, TREE.0);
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
        kazoo.push(by_kazoo(arguments, &["walk", root]).await?);
        java.push(by_java(arguments, root).await?);
        let (took, of_import) = peak_while(panel.pid(), import(visitor)).await?;
        imported.push(took);
        peaks = [peaks[0].max(of_export), peaks[1].max(of_import)];
        remove(&client, "/imported").await?;
        created.push(by_kazoo(arguments, &["create", "/created", &IMPORTED.to_string()]).await?);
        remove(&client, "/created").await?;
    }
    let [searched, best, measured, exported, kazoo, java, imported, created] = times.map(|mut times| median(&mut times));
    report.times(&format!("search through {TREE_ZNODES} znodes with data, against a bare walk by multi-reads"), searched, best);
    report.times("the same, against a walk by the Java client", searched, java);
    report.times("the same, against a walk by kazoo", searched, kazoo);
    report.times("their export with ACLs, against the Java client's walk without", exported, java);
    report.times("their usage, against the bare walk", measured, best);
    report.times(&format!("import of {IMPORTED} znodes, recorded, against creating them by kazoo"), imported, created);
    report.told("peak memory during the export", peaks[0], "MB");
    report.told("peak memory during the import", peaks[1], "MB");
    Ok(())
}

/// Every name and value is read, because nothing is found.
async fn search(visitor: &Visitor) -> Outcome<f64> {
    let began = Instant::now();
    let mut next = format!("{ENSEMBLE}/znode/find?path={}&text=nowhere-to-be-found", TREE.0);
    loop {
        let page: Value = visitor.ask(&next).await?.json().await?;
        match page["next"].as_str() {
            Some(cursor) => next = format!("{ENSEMBLE}/znode/find?path={}&text=nowhere-to-be-found&cursor={cursor}", TREE.0),
            None => return Ok(ms(began)),
        }
    }
}

async fn export(visitor: &Visitor) -> Outcome<f64> {
    let began = Instant::now();
    let mut answer = visitor.ask(&format!("{ENSEMBLE}/znode/export?path={}", TREE.0)).await?;
    let mut lines = 0;
    while let Some(piece) = answer.chunk().await? {
        lines += piece.iter().filter(|byte| **byte == b'\n').count();
    }
    whole(lines, began)
}

async fn import(visitor: &Visitor) -> Outcome<f64> {
    let began = Instant::now();
    let mut paths =
        std::iter::once("/imported".to_owned()).chain((0..IMPORTED).map(|index| format!("/imported/item-{index:06}"))).peekable();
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
    seconds(Command::new("java").args(["-cp", &arguments.classpath]).arg(own("Walk.java")).args([&arguments.zookeeper, root])).await
}

fn own(file: &str) -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(file)
}

/// What a program says it took, without its start.
async fn seconds(program: &mut Command) -> Outcome<f64> {
    let output = program.output().await?;
    let said = String::from_utf8_lossy(&output.stdout);
    let seconds: f64 = said.trim().parse().map_err(|_| format!("{said}{}", String::from_utf8_lossy(&output.stderr)))?;
    Ok(seconds * 1_000.0)
}

/// The time of something that must have met every znode.
fn whole(znodes: usize, began: Instant) -> Outcome<f64> {
    if znodes == TREE_ZNODES { Ok(ms(began)) } else { Err(format!("{znodes} znodes of {TREE_ZNODES}").into()) }
}

fn ms(began: Instant) -> f64 {
    began.elapsed().as_secs_f64() * 1_000.0
}
