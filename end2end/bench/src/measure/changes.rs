//! Measures the time from a change in Kubernetes until its row arrives in every open event stream.
//!
//! Pods are deleted one at a time while 200 clients watch the fleet page. The clock starts when the API server accepts the deletion, and
//! stops at the event's last byte.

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
    Arguments,
    panel::{Panel, Visitor},
    process,
    report::{Report, median, percentile},
};
use crate::{Failure, Outcome, fleet::Ensemble, objects, size::size};

/// The pause between deletions. A new pod starts two seconds after the old one is deleted (`pods.yaml`), and is polled immediately.
const BETWEEN: Duration = Duration::from_millis(1_730);
/// A row that takes longer fails the measurement.
const TIMEOUT: Duration = Duration::from_secs(30);

pub async fn measure(panel: &Panel, arguments: &Arguments, visitor: &Visitor, report: &mut Report) -> Outcome {
    let client = objects::client(&arguments.kubeconfig).await?;
    let stream_count = size().streams;
    let (awaited, _) = watch::channel(String::new());
    let (told, mut heard) = mpsc::unbounded_channel();
    let mut streams = JoinSet::new();
    for _ in 0..stream_count {
        streams.spawn(listen(visitor.visit("/events/fleet").await?, awaited.subscribe(), told.clone()));
    }
    sleep(Duration::from_secs(3)).await;
    let (used, began) = (process::processor(panel.pid())?, Instant::now());
    let mut delays = Vec::new();
    for ensemble in shown(visitor).await?.into_iter().take(size().deleted_pods) {
        awaited.send_replace(ensemble.name());
        let changed_at = delete(&client, ensemble).await?;
        let end = tokio::time::Instant::now() + TIMEOUT;
        for arrived in 0..stream_count {
            let Ok(Some(at)) = timeout_at(end, heard.recv()).await else {
                return Err(format!("the row of {} reached {arrived} of {stream_count} streams within {TIMEOUT:?}", ensemble.name()).into());
            };
            delays.push(at_ms(at, changed_at));
        }
        awaited.send_replace(String::new());
        sleep(BETWEEN).await;
        while heard.try_recv().is_ok() {}
    }
    let busy = process::processor(panel.pid())?.saturating_sub(used).as_secs_f64() / began.elapsed().as_secs_f64();
    report.told(&format!("a change in Kubernetes until its row arrives, {stream_count} streams: median"), median(&mut delays)?, "ms");
    report.below(&format!("the same, p99 of {} rows", delays.len()), percentile(&mut delays, 99)?, 200.0, "ms");
    report.told("CPU during these changes", busy * 100.0, "% of a core");
    Ok(())
}

fn at_ms(at: Instant, since: Instant) -> f64 {
    at.saturating_duration_since(since).as_secs_f64() * 1_000.0
}

/// Returns the healthy ensembles on the fleet page. A deletion worsens their health, so they stay on the page.
async fn shown(visitor: &Visitor) -> Outcome<Vec<Ensemble>> {
    let page = visitor.visit("/").await?.text().await?;
    Ok(Ensemble::all().filter(|ensemble| ensemble.is_well() && page.contains(&ensemble.name())).collect())
}

/// Deletes a follower's pod and returns the time at which the API server accepted that.
async fn delete(client: &Client, ensemble: Ensemble) -> Outcome<Instant> {
    let follower = (ensemble.leader() + 1) % ensemble.size();
    let pods = Api::<Pod>::namespaced(client.clone(), &ensemble.namespace());
    pods.delete(&format!("{}-{follower}", ensemble.name()), &DeleteParams::default().grace_period(0)).await?;
    Ok(Instant::now())
}

/// Reads an event stream and sends the arrival time of the first unhealthy row of each expected ensemble.
async fn listen(mut stream: Response, awaited: watch::Receiver<String>, told: mpsc::UnboundedSender<Instant>) -> Outcome {
    let (mut rest, mut last) = (Vec::new(), String::new());
    while let Some(piece) = stream.chunk().await? {
        rest.extend_from_slice(&piece);
        let at = Instant::now();
        while let Some(end) = rest.windows(2).position(|two| two == b"\n\n") {
            let event: Vec<u8> = rest.drain(..end + 2).collect();
            let name = awaited.borrow().clone();
            if !name.is_empty() && name != last && suffers(&event, &name) {
                told.send(at)?;
                last = name;
            }
        }
    }
    Err(Failure::from("a stream ended"))
}

/// Returns whether the event has a row with this name whose health isn't `serves`.
fn suffers(event: &[u8], name: &str) -> bool {
    let Some(text) = std::str::from_utf8(event).ok().filter(|text| text.contains(name)) else { return false };
    let event: Value = text.strip_prefix("data:").and_then(|json| serde_json::from_str(json.trim()).ok()).unwrap_or_default();
    // A change of order arrives as a full page, and any other change as rows.
    let news = &event["news"]["page"];
    let rows = news["rows"]["rows"].as_array().or(news["whole"]["rows"].as_array());
    rows.is_some_and(|rows| rows.iter().any(|row| row["name"]["name"] == name && row["health"] != "serves"))
}
