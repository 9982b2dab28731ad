//! Measures how long a tenant takes to create, and what many cost at rest.

use std::time::Instant;

use reqwest::Method;
use serde_json::json;

use super::{
    Arguments,
    backups::{self, elapsed_ms, wait_for},
    idle,
    own_ensemble::{self, NAME, NAMESPACE},
    report::{Report, median, percentile},
    server::{ApiClient, Server},
};
use crate::{BenchResult, size::size};

pub async fn measure(arguments: &Arguments, api: &ApiClient, report: &mut Report) -> BenchResult {
    backups::create_server(arguments).await?;
    let server = Server::start_within(arguments, NAMESPACE, api).await?;
    own_ensemble::create(arguments, api, 3).await?;
    let count = size().tenants;
    let sharing = format!("/ensembles/{NAME}/sharing");
    let shared = api
        .send_json(Method::PUT, &sharing, &json!({"teams": [NAMESPACE], "spareLogins": count}))
        .await?;
    let refill = json!({"addUsers": shared["addUsers"], "reason": "a benchmark"});
    own_ensemble::operate(api, &format!("/ensembles/{NAME}/security"), &refill).await?;
    wait_for(api, &format!("/ensembles/{NAME}"), |ensemble| ensemble["health"] == "serves").await?;

    let mut times_s = Vec::new();
    // Tenants outlive their ensemble, and the database outlives a run.
    let names: Vec<String> =
        (0..count).map(|index| format!("run{}-{index}", std::process::id())).collect();
    for name in &names {
        let body = json!({
            "sharedEnsemble": NAME,
            "namespace": NAMESPACE,
            "name": name,
            "reason": "a benchmark",
        });
        let started = Instant::now();
        let created = api.send_json(Method::POST, "/tenants", &body).await?;
        times_s.push(elapsed_ms(started) / 1_000.0);
        if created["tenant"]["stage"] != "ready" {
            return Err(format!("the tenant isn't ready: {created}").into());
        }
    }
    report.add_limit(
        &format!("creation of a tenant, the median of {count}"),
        median(&mut times_s)?,
        2.0,
        "s",
    );
    report.add_limit("the slowest", percentile(&mut times_s, 100)?, 2.0, "s");
    idle::measure(&server, &format!("{count} tenants and their ensemble"), None, report).await?;
    for name in &names {
        let path = format!("/ensembles/bench/{NAMESPACE}/tenant_{name}/tenant/delete");
        api.send_json(Method::POST, &path, &json!({"reason": "a benchmark"})).await?;
    }
    own_ensemble::remove(arguments).await
}
