//! Measures the time from process start until the API lists every ensemble, and until it knows the health of each.

use std::time::Duration;

use serde_json::Value;

use super::{
    Arguments,
    panel::{self, Panel, Visitor},
    report::{Report, median},
};
use crate::{Failure, Outcome, fleet::Ensemble, size::size};

const LOOK: Duration = Duration::from_millis(20);
const TRIES: usize = 3;

/// Restarts the server several times and returns the last instance, still running.
pub async fn measure(mut panel: Panel, arguments: &Arguments, visitor: &Visitor, report: &mut Report) -> Outcome<Panel> {
    let (mut named, mut judged) = (Vec::new(), Vec::new());
    for _ in 0..TRIES {
        drop(panel);
        panel = Panel::start(arguments, panel::UNHURRIED)?;
        until(visitor, "", |total| total >= u64::from(size().ensembles)).await?;
        named.push(panel.started.elapsed().as_secs_f64());
        until_judged(visitor).await?;
        judged.push(panel.started.elapsed().as_secs_f64());
    }
    report.below("start to the first response with every ensemble", median(&mut named)?, 3.0, "s");
    report.below("start until the health of every ensemble is known", median(&mut judged)?, 3.0, "s");
    Ok(panel)
}

/// Waits until every healthy ensemble is reported as healthy.
pub async fn until_judged(visitor: &Visitor) -> Outcome {
    let well = Ensemble::all().filter(|ensemble| ensemble.is_well()).count() as u64;
    until(visitor, "&health=serves", |total| total >= well).await
}

/// Waits until the number of ensembles that match `filter` meets `condition`.
pub async fn until(visitor: &Visitor, filter: &str, holds: impl Fn(u64) -> bool) -> Outcome {
    for _ in 0..3_000 {
        if total(visitor, filter).await.is_ok_and(&holds) {
            return Ok(());
        }
        tokio::time::sleep(LOOK).await;
    }
    Err(Failure::from("timed out waiting for Menagerie to list the ensembles: see panel.log"))
}

async fn total(visitor: &Visitor, filter: &str) -> Outcome<u64> {
    let page: Value = visitor.ask(&format!("/api/v1/ensembles?limit=1{filter}")).await?.json().await?;
    page["total"].as_u64().ok_or_else(|| Failure::from("the list has no total"))
}
