//! Measures the first page of a znode with many children, with and without the names cached.
//!
//! The baseline is a client that only lists the names.

use std::time::Instant;

use zookeeper_client::Client;

use super::{
    Arguments,
    panel::Visitor,
    report::{Report, median},
};
use crate::{
    Outcome,
    znodes::{stir, wide},
};

const TRIES: usize = 9;
const ENSEMBLE: &str = "/ensembles/bench/legacy/zk-single";

pub async fn measure(arguments: &Arguments, visitor: &Visitor, report: &mut Report) -> Outcome {
    let client = Client::connect(&arguments.zookeeper).await?;
    for (parent, count) in &wide() {
        let (mut names, mut fresh, mut known) = (Vec::new(), Vec::new(), Vec::new());
        for _ in 0..TRIES {
            stir(&client, parent).await?;
            names.push(timed(async { Ok(client.list_children(parent).await.map(drop)?) }).await?);
            fresh.push(timed(page(visitor, parent)).await?);
            known.push(timed(page(visitor, parent)).await?);
        }
        let names = median(&mut names)?;
        report.times(&format!("first page of {count} znodes, against the names alone"), median(&mut fresh)?, names);
        report.times("the same, names cached", median(&mut known)?, names);
    }
    Ok(())
}

async fn page(visitor: &Visitor, parent: &str) -> Outcome {
    let page = visitor.visit(&format!("{ENSEMBLE}/znodes?path={parent}")).await?.text().await?;
    if page.contains("item-000000") { Ok(()) } else { Err(format!("the page of {parent} doesn't show its first child").into()) }
}

async fn timed(work: impl Future<Output = Outcome>) -> Outcome<f64> {
    let began = Instant::now();
    work.await?;
    Ok(began.elapsed().as_secs_f64() * 1_000.0)
}
