//! Measures the first page of a znode with many children, with and without the names cached, and
//! the explorer's clicks.
//!
//! The baseline is a client that only lists the names.

use std::{process::Stdio, time::Instant};

use serde::Deserialize;
use tokio::process::Command;
use zookeeper_client::Client;

use super::{
    Arguments,
    report::{Report, median},
    server::ApiClient,
};
use crate::{
    BenchResult,
    size::size,
    znodes::{TREE, touch_children, wide_znodes},
};

const ROUNDS: usize = 9;
const ENSEMBLE: &str = "/ensembles/bench/legacy/zk-single";
const NAME_QUERY: &str = "name[cluster]=bench&name[namespace]=legacy&name[name]=zk-single";
/// The state of a table whose sort has finished in time.
const SORTED: &str = "sorted_at";
const CLICK_TARGET_MS: f64 = 100.0;
const CLICKS_SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/explorer-clicks.mjs");

/// The median times from a click in a browser until the document has its result.
#[derive(Deserialize)]
struct Clicks {
    open_ms: f64,
    parent_ms: f64,
    child_ms: f64,
}

pub async fn measure(arguments: &Arguments, api: &ApiClient, report: &mut Report) -> BenchResult {
    let client = Client::connect(&arguments.zookeeper).await?;
    for (parent, count) in &wide_znodes() {
        let mut list_ms = Vec::new();
        let mut cold_ms = Vec::new();
        let mut cached_ms = Vec::new();
        for _ in 0..ROUNDS {
            touch_children(&client, parent).await?;
            list_ms.push(timed(async { Ok(client.list_children(parent).await.map(drop)?) }).await?);
            cold_ms.push(timed(fetch_page(api, parent)).await?);
            cached_ms.push(timed(fetch_page(api, parent)).await?);
        }
        let list_ms = median(&mut list_ms)?;
        report.add_times(
            &format!("first page of {count} znodes, against the names alone"),
            median(&mut cold_ms)?,
            list_ms,
        );
        report.add_times("the same, names cached", median(&mut cached_ms)?, list_ms);
        measure_requests(
            api,
            report,
            &format!("{count} children, names cached"),
            &vec![parent.clone(); ROUNDS],
            "item-000000",
        )
        .await?;
        measure_clicks(arguments, report, *count, &format!("{parent}/item-000000")).await?;
        let sorted = format!(
            "/ui/get_znode?{NAME_QUERY}&options[has_tree]=true&query[sort]=size&query[path]={parent}"
        );
        report.add_times(
            "sorting them by size, against the names alone",
            timed(fetch_with_child(api, &sorted, SORTED)).await?,
            list_ms,
        );
    }
    // Each round takes another branch, so that opening it has to list its names.
    let [branches, twigs, _] = size().tree;
    let paths: Vec<String> =
        (0..branches.min(ROUNDS)).map(|branch| format!("{TREE}/branch-{branch:03}")).collect();
    measure_requests(api, report, &format!("{twigs} children"), &paths, "twig-00").await?;
    measure_clicks(arguments, report, twigs, &format!("{TREE}/branch-000/twig-00")).await
}

/// Times clicks in a browser on the parent of `child`, which has `count` children, and on `child`
/// itself.
async fn measure_clicks(
    arguments: &Arguments,
    report: &mut Report,
    count: usize,
    child: &str,
) -> BenchResult {
    let mut node = Command::new("node");
    node.args([CLICKS_SCRIPT, &arguments.url])
        .arg(&arguments.password_file)
        .args([&format!("{ENSEMBLE}/znodes"), child]);
    let output = node.stderr(Stdio::inherit()).output().await?;
    let clicks: Clicks = serde_json::from_slice(&output.stdout)
        .map_err(|_| format!("the browser could not click on {child}"))?;
    report.add_limit(
        &format!("in a browser: opening a branch with {count} children"),
        clicks.open_ms,
        CLICK_TARGET_MS,
        "ms",
    );
    report.add_limit("in a browser: selecting that znode", clicks.parent_ms, CLICK_TARGET_MS, "ms");
    report.add_limit(
        "in a browser: selecting one of its children",
        clicks.child_ms,
        CLICK_TARGET_MS,
        "ms",
    );
    Ok(())
}

/// Times the one request that the explorer sends for a click on a row's arrow, and for one on its
/// name. Rendering isn't included.
async fn measure_requests(
    api: &ApiClient,
    report: &mut Report,
    label: &str,
    paths: &[String],
    child: &str,
) -> BenchResult {
    let clicks = [
        ("opening a branch", format!("/ui/list_znode_branches?{NAME_QUERY}&windows[0][path]=")),
        (
            "selecting a znode",
            format!("/ui/get_znode?{NAME_QUERY}&options[has_tree]=true&query[path]="),
        ),
    ];
    for (click, url) in clicks {
        let mut times_ms = Vec::new();
        for path in paths {
            times_ms.push(timed(fetch_with_child(api, &format!("{url}{path}"), child)).await?);
        }
        report.add_value(
            &format!("the request for {click} with {label}"),
            median(&mut times_ms)?,
            "ms",
        );
    }
    Ok(())
}

async fn fetch_page(api: &ApiClient, parent: &str) -> BenchResult {
    fetch_with_child(api, &format!("{ENSEMBLE}/znodes?path={parent}"), "item-000000").await
}

async fn fetch_with_child(api: &ApiClient, url: &str, child: &str) -> BenchResult {
    let body = api.get_with_cookie(url).await?.text().await?;
    if body.contains(child) { Ok(()) } else { Err(format!("{url} doesn't show {child}").into()) }
}

async fn timed(work: impl Future<Output = BenchResult>) -> BenchResult<f64> {
    let started = Instant::now();
    work.await?;
    Ok(started.elapsed().as_secs_f64() * 1_000.0)
}
