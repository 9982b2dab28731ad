//! Measures the first page of a znode with many children, with and without the names cached.
//!
//! The baseline is a client that only lists the names.

use std::time::Instant;

use zookeeper_client::Client;

use super::{
    Arguments,
    report::{Report, median},
    server::ApiClient,
};
use crate::{
    BenchResult,
    znodes::{touch_children, wide_znodes},
};

const ROUNDS: usize = 9;
const ENSEMBLE: &str = "/ensembles/bench/legacy/zk-single";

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
        report.add_times(&format!("first page of {count} znodes, against the names alone"), median(&mut cold_ms)?, list_ms);
        report.add_times("the same, names cached", median(&mut cached_ms)?, list_ms);
    }
    Ok(())
}

async fn fetch_page(api: &ApiClient, parent: &str) -> BenchResult {
    let page = api.get_with_cookie(&format!("{ENSEMBLE}/znodes?path={parent}")).await?.text().await?;
    if page.contains("item-000000") { Ok(()) } else { Err(format!("the page of {parent} doesn't show its first child").into()) }
}

async fn timed(work: impl Future<Output = BenchResult>) -> BenchResult<f64> {
    let started = Instant::now();
    work.await?;
    Ok(started.elapsed().as_secs_f64() * 1_000.0)
}
