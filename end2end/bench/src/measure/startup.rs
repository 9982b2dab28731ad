//! Measures the time from process start until the API lists every ensemble, and until it knows the
//! health of each.

use std::time::Duration;

use serde_json::Value;

use super::{
    Arguments,
    history::psql,
    report::{Report, median},
    server::{self, ApiClient, Server},
};
use crate::{BenchResult, BoxError, fleet::Ensemble, size::size};

const POLL_INTERVAL: Duration = Duration::from_millis(20);
const MAX_POLLS: usize = 3_000;
const ROUNDS: usize = 3;

/// Starts the server as a new installation would, then restarts it several times. Returns the last
/// instance, still running.
///
/// The fleet's members use unusual ports, so a new installation must probe each ensemble before it
/// lists it.
pub async fn measure(
    server: Server,
    arguments: &Arguments,
    api: &ApiClient,
    report: &mut Report,
) -> BenchResult<Server> {
    drop(server);
    psql(&arguments.database, "delete from confirmed_workload")?;
    let mut server = Server::start(arguments, server::SLOW_POLLING)?;
    wait_for_total(api, "", |total| total >= u64::from(size().ensembles)).await?;
    report.add_value(
        "first start, which probes every ensemble, until all are listed",
        server.started.elapsed().as_secs_f64(),
        "s",
    );
    wait_until_saved(&arguments.database).await?;

    let mut listed_s = Vec::new();
    let mut health_known_s = Vec::new();
    for _ in 0..ROUNDS {
        drop(server);
        server = Server::start(arguments, server::SLOW_POLLING)?;
        wait_for_total(api, "", |total| total >= u64::from(size().ensembles)).await?;
        listed_s.push(server.started.elapsed().as_secs_f64());
        wait_for_health(api).await?;
        health_known_s.push(server.started.elapsed().as_secs_f64());
    }
    report.add_limit(
        "start to the first response with every ensemble",
        median(&mut listed_s)?,
        1.5,
        "s",
    );
    report.add_limit(
        "start until the health of every ensemble is known",
        median(&mut health_known_s)?,
        3.0,
        "s",
    );
    Ok(server)
}

async fn wait_until_saved(database: &str) -> BenchResult {
    for _ in 0..MAX_POLLS {
        if psql(database, "select count(*) from confirmed_workload")?.trim().parse::<u16>()?
            >= size().ensembles
        {
            return Ok(());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Err(BoxError::from("timed out waiting for Menagerie to save its probes: see panel.log"))
}

/// Waits until every healthy ensemble is reported as healthy.
pub async fn wait_for_health(api: &ApiClient) -> BenchResult {
    let healthy = Ensemble::all().filter(|ensemble| ensemble.is_healthy()).count() as u64;
    wait_for_total(api, "&health=serves", |total| total >= healthy).await
}

/// Waits until the number of ensembles that match `filter` meets `condition`.
pub async fn wait_for_total(
    api: &ApiClient,
    filter: &str,
    condition: impl Fn(u64) -> bool,
) -> BenchResult {
    for _ in 0..MAX_POLLS {
        if fetch_total(api, filter).await.is_ok_and(&condition) {
            return Ok(());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Err(BoxError::from("timed out waiting for Menagerie to list the ensembles: see panel.log"))
}

async fn fetch_total(api: &ApiClient, filter: &str) -> BenchResult<u64> {
    let page: Value =
        api.get_with_token(&format!("/api/v1/ensembles?limit=1{filter}")).await?.json().await?;
    page["total"].as_u64().ok_or_else(|| BoxError::from("the list has no total"))
}
