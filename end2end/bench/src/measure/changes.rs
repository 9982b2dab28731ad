//! Measures the time from a change in Kubernetes until its row arrives in every open event stream.
//!
//! Pods are deleted one at a time while 200 clients watch the fleet page. The clock starts when the
//! API server accepts the deletion, and stops at the event's last byte.

use std::time::{Duration, Instant};

use k8s_openapi::api::core::v1::Pod;
use kube::{Api, Client, api::DeleteParams};
use reqwest::Response;
use serde_json::Value;
use tokio::{
    sync::{mpsc, watch},
    task::JoinSet,
    time::{sleep, timeout_at},
};

use super::{
    Arguments, process,
    report::{Report, median, percentile},
    server::{ApiClient, Server},
};
use crate::{BenchResult, BoxError, fleet::Ensemble, objects, size::size};

/// The pause between deletions. A new pod starts two seconds after the old one is deleted
/// (`pods.yaml`), and is polled immediately.
const DELETE_INTERVAL: Duration = Duration::from_millis(1_730);
/// A row that takes longer fails the measurement.
const TIMEOUT: Duration = Duration::from_secs(30);

pub async fn measure(
    server: &Server,
    arguments: &Arguments,
    api: &ApiClient,
    report: &mut Report,
) -> BenchResult {
    let client = objects::client(&arguments.kubeconfig).await?;
    let stream_count = size().streams;
    let (expected_name, _) = watch::channel(String::new());
    let (arrivals_tx, mut arrivals) = mpsc::unbounded_channel();
    let mut streams = JoinSet::new();
    for _ in 0..stream_count {
        streams.spawn(listen(
            api.get_with_cookie("/events/fleet").await?,
            expected_name.subscribe(),
            arrivals_tx.clone(),
        ));
    }
    sleep(Duration::from_secs(3)).await;
    let cpu_before = process::cpu_time(server.pid())?;
    let started = Instant::now();
    let mut delays = Vec::new();
    for ensemble in visible_ensembles(api).await?.into_iter().take(size().deleted_pods) {
        expected_name.send_replace(ensemble.name());
        let changed_at = delete_follower(&client, ensemble).await?;
        let deadline = tokio::time::Instant::now() + TIMEOUT;
        for arrived in 0..stream_count {
            let Ok(Some(at)) = timeout_at(deadline, arrivals.recv()).await else {
                return Err(format!(
                    "the row of {} reached {arrived} of {stream_count} streams within {TIMEOUT:?}",
                    ensemble.name()
                )
                .into());
            };
            delays.push(elapsed_ms(at, changed_at));
        }
        expected_name.send_replace(String::new());
        sleep(DELETE_INTERVAL).await;
        while arrivals.try_recv().is_ok() {}
    }
    let cpu_share = process::cpu_time(server.pid())?.saturating_sub(cpu_before).as_secs_f64()
        / started.elapsed().as_secs_f64();
    report.add_value(
        &format!("a change in Kubernetes until its row arrives, {stream_count} streams: median"),
        median(&mut delays)?,
        "ms",
    );
    report.add_limit(
        &format!("the same, p99 of {} rows", delays.len()),
        percentile(&mut delays, 99)?,
        200.0,
        "ms",
    );
    report.add_value("CPU during these changes", cpu_share * 100.0, "% of a core");
    Ok(())
}

fn elapsed_ms(at: Instant, since: Instant) -> f64 {
    at.saturating_duration_since(since).as_secs_f64() * 1_000.0
}

/// Returns the healthy ensembles on the fleet page. A deletion worsens their health, so they stay
/// on the page.
async fn visible_ensembles(api: &ApiClient) -> BenchResult<Vec<Ensemble>> {
    let page = api.get_with_cookie("/").await?.text().await?;
    Ok(Ensemble::all()
        .filter(|ensemble| ensemble.is_healthy() && page.contains(&ensemble.name()))
        .collect())
}

/// Deletes a follower's pod and returns the time at which the API server accepted that.
async fn delete_follower(client: &Client, ensemble: Ensemble) -> BenchResult<Instant> {
    let follower = (ensemble.leader() + 1) % ensemble.size();
    let pods = Api::<Pod>::namespaced(client.clone(), &ensemble.namespace());
    pods.delete(
        &format!("{}-{follower}", ensemble.name()),
        &DeleteParams::default().grace_period(0),
    )
    .await?;
    Ok(Instant::now())
}

/// Reads an event stream and sends the arrival time of the first unhealthy row of each expected
/// ensemble.
async fn listen(
    mut stream: Response,
    expected_name: watch::Receiver<String>,
    arrivals_tx: mpsc::UnboundedSender<Instant>,
) -> BenchResult {
    let mut buffer = Vec::new();
    let mut last = String::new();
    while let Some(chunk) = stream.chunk().await? {
        buffer.extend_from_slice(&chunk);
        let at = Instant::now();
        while let Some(end) = buffer.windows(2).position(|pair| pair == b"\n\n") {
            let event: Vec<u8> = buffer.drain(..end + 2).collect();
            let name = expected_name.borrow().clone();
            if !name.is_empty() && name != last && has_unhealthy_row(&event, &name) {
                arrivals_tx.send(at)?;
                last = name;
            }
        }
    }
    Err(BoxError::from("a stream ended"))
}

/// Returns whether the event has a row with this name whose health isn't `serves`.
fn has_unhealthy_row(event: &[u8], name: &str) -> bool {
    let Some(text) = std::str::from_utf8(event).ok().filter(|text| text.contains(name)) else {
        return false;
    };
    let event: Value = text
        .strip_prefix("data:")
        .and_then(|json| serde_json::from_str(json.trim()).ok())
        .unwrap_or_default();
    // A change of order arrives as a full page, and any other change as rows.
    let update = &event["update"]["page"];
    let rows = update["rows"]["rows"].as_array().or(update["full"]["rows"].as_array());
    rows.is_some_and(|rows| {
        rows.iter().any(|row| row["name"]["name"] == name && row["health"] != "serves")
    })
}
