//! Measures what a member costs at rest when it is known by address, beside one in Kubernetes.

use reqwest::Method;
use serde_json::{Value, json};

use super::{
    Arguments, idle,
    report::Report,
    server::{self, ApiClient, Server},
    startup,
};
use crate::{
    BenchResult,
    fleet::{ADMIN_PORT, CLIENT_PORT, Ensemble},
};

/// Has no ensemble.
const NAMESPACE: &str = "default";

pub async fn measure(arguments: &Arguments, api: &ApiClient, report: &mut Report) -> BenchResult {
    let server = Server::start_within(arguments, NAMESPACE, api).await?;
    let empty = idle::sample(&server).await?;
    api.send_json(Method::POST, "/allowed-addresses", &json!({"pattern": "127.64.0.0/13"})).await?;
    for ensemble in Ensemble::by_address() {
        let members: Vec<String> = (0..ensemble.size())
            .map(|ordinal| format!("{}.{ordinal}:{CLIENT_PORT}", ensemble.network()))
            .collect();
        let body = json!({"connectString": members.join(","), "adminPort": ADMIN_PORT});
        api.send_json(Method::PUT, &path(ensemble), &body).await?;
    }
    let healthy = Ensemble::by_address().filter(|ensemble| ensemble.is_healthy()).count() as u64;
    startup::wait_for_total(api, "&health=serves", |total| total >= healthy).await?;
    let by_address = idle::sample(&server).await?;
    for ensemble in Ensemble::by_address() {
        api.send_json(Method::DELETE, &path(ensemble), &Value::Null).await?;
    }
    drop(server);

    // Only the larger fleet would poll its calm ensembles less often.
    let server = Server::start(arguments, server::UNIFORM_POLLING)?;
    startup::wait_for_health(api).await?;
    let in_kubernetes = idle::sample(&server).await?;
    for (index, (resource, unit)) in
        [("CPU", "% of a core"), ("memory", "MB")].into_iter().enumerate()
    {
        let added = |used: [f64; 2], members: f64| (used[index] - empty[index]) / members * 1_000.0;
        report.add_value(&format!("{resource} at rest without ensembles"), empty[index], unit);
        report.add_cost(
            &format!("{resource} for 1,000 members by address, against those in Kubernetes"),
            added(by_address, count_members(Ensemble::by_address())),
            added(in_kubernetes, count_members(Ensemble::all())),
            unit,
        );
    }
    Ok(())
}

fn path(ensemble: Ensemble) -> String {
    format!("/addresses/{}/{}", ensemble.namespace(), ensemble.name())
}

fn count_members(ensembles: impl Iterator<Item = Ensemble>) -> f64 {
    ensembles.map(|ensemble| f64::from(ensemble.size())).sum()
}
