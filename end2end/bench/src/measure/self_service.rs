//! Measures what policies add to a plan, and how fast the inbox opens after years of requests.

use std::time::Instant;

use reqwest::Method;
use serde_json::{Value, json};

use super::{
    Arguments,
    history::psql,
    report::{Report, median, percentile},
    server::{self, ApiClient, Server},
    startup,
};
use crate::{BenchResult, fleet::Ensemble, size::size};

/// Many short rounds, because the machine's load changes within seconds.
const ROUNDS: usize = 40;
const SAMPLES: usize = 5;
/// Untimed plans after each switch. Truncating or analyzing a table makes every pooled connection
/// plan its statements again.
const WARM_UP_PLANS: usize = 8;
const OPEN_REQUESTS: usize = 50;
/// The one real ensemble.
const RESTART: &str = "/ensembles/bench/legacy/zk-single/restart";
/// The policies of every level cover that ensemble.
const COVERING_SCOPES: [&str; 4] = ["*", "bench", "bench/legacy", "bench/legacy/zk-single"];

const CLEAN_UP: &str = "set client_min_messages = warning; truncate policy, change_request \
    cascade; drop table if exists parked_policy;";
const PARK_POLICIES: &str = "create table parked_policy as table policy; truncate policy;";
const RESTORE_POLICIES: &str = "insert into policy overriding system value table parked_policy; \
    drop table parked_policy; analyze policy;";

/// Runs both measurements on a new server, and leaves no policy or request behind.
pub async fn measure(arguments: &Arguments, api: &ApiClient, report: &mut Report) -> BenchResult {
    let database = &arguments.database;
    psql(database, CLEAN_UP)?;
    let server = Server::start(arguments, server::DEFAULT_SETTINGS)?;
    startup::wait_for_health(api).await?;
    save_policies(api).await?;
    measure_plan(database, api, report, "restart", RESTART, &json!({})).await?;
    // Growth is checked against the ceilings, which add up the whole fleet.
    let create = json!({
        "cluster": "bench",
        "namespace": "legacy",
        "name": "zk-new",
        "members": 3,
        "version": "3.9.7",
    });
    measure_plan(database, api, report, "creation", "/ensembles", &create).await?;
    measure_inbox(database, api, report).await?;
    drop(server);
    psql(database, CLEAN_UP).map(drop)
}

/// Saves as many policies as the fleet has ensembles.
async fn save_policies(api: &ApiClient) -> BenchResult {
    let others = Ensemble::all()
        .map(|ensemble| format!("bench/{}/{}", ensemble.namespace(), ensemble.name()));
    for scope in
        COVERING_SCOPES.map(str::to_owned).into_iter().chain(others).take(size().ensembles.into())
    {
        let policy = json!({
            "scope": scope,
            "contact": "#platform",
            "presets": ["production"],
            "ceilings": { "ensembles": 2_000, "members": 10_000, "storage": "100Ti" },
            "rules": { "restart": "needs_approval", "delete": "forbidden" },
            "timeZone": "Europe/Berlin",
            "windows": ["Mon-Thu 22:00-02:00", "Sat 08:00-16:00"],
        });
        api.send_json(Method::PUT, &format!("/policy?scope={scope}"), &json!({ "policy": policy }))
            .await?;
    }
    Ok(())
}

/// Alternates between no policies and all of them, and compares within each round, so that a change
/// of the machine's load cancels out.
async fn measure_plan(
    database: &str,
    api: &ApiClient,
    report: &mut Report,
    action: &str,
    path: &str,
    body: &Value,
) -> BenchResult {
    let mut without = Vec::new();
    let mut with = Vec::new();
    for _ in 0..ROUNDS {
        psql(database, PARK_POLICIES)?;
        without.push(median_plan_ms(api, path, body, false).await?);
        psql(database, RESTORE_POLICIES)?;
        with.push(median_plan_ms(api, path, body, true).await?);
    }
    let mut added: Vec<f64> =
        with.iter().zip(&without).map(|(with, without)| with - without).collect();
    let label = format!("plan of a {action} with {} policies, against none", size().ensembles);
    report.add_times(&label, median(&mut with)?, median(&mut without)?);
    report.add_limit("added by the policies", median(&mut added)?, 5.0, "ms");
    report.add_value(
        "the same, interquartile range of the rounds",
        percentile(&mut added, 75)? - percentile(&mut added, 25)?,
        "ms",
    );
    Ok(())
}

async fn median_plan_ms(
    api: &ApiClient,
    path: &str,
    body: &Value,
    has_policies: bool,
) -> BenchResult<f64> {
    let mut times = Vec::new();
    for _ in 0..WARM_UP_PLANS + SAMPLES {
        let started = Instant::now();
        let plan = api.send_json(Method::POST, &format!("{path}?dryRun=true"), body).await?;
        times.push(started.elapsed().as_secs_f64() * 1e3);
        if plan["policy"].is_object() != has_policies {
            return Err(format!("the plan doesn't reflect the policies: {plan}").into());
        }
    }
    median(&mut times[WARM_UP_PLANS..])
}

async fn measure_inbox(database: &str, api: &ApiClient, report: &mut Report) -> BenchResult {
    api.send_json(
        Method::POST,
        &format!("{RESTART}?request=true&startAt=window"),
        &json!({ "reason": "Benchmark" }),
    )
    .await?;
    psql(database, &copy_request(size().past_requests))?;
    let mut times = Vec::new();
    for _ in 0..ROUNDS * SAMPLES {
        let started = Instant::now();
        let page = api.get_with_cookie("/requests?view=inbox").await?.text().await?;
        times.push(started.elapsed().as_secs_f64() * 1e3);
        if page.matches("href=\"/requests/").count() < OPEN_REQUESTS {
            return Err("the inbox is missing requests".into());
        }
    }
    report.add_limit(
        &format!("inbox with {} past requests, median", size().past_requests),
        median(&mut times)?,
        50.0,
        "ms",
    );
    report.add_value("the same, 95th percentile", percentile(&mut times, 95)?, "ms");
    Ok(())
}

/// Returns the SQL that copies the one request to other requesters. Random IDs scatter the open
/// copies among the ended ones.
fn copy_request(past: usize) -> String {
    format!(
        "insert into change_request (id, state, subject, scope, audience, reason, start, requested_by, requested_at, request_id,
                                     requester, controllers, expires_at, due_at, ended_at)
         select gen_random_uuid(), case when n > {past} then 'pending' else 'expired' end, subject, scope, audience, reason, start,
                'mei', requested_at, n, gen_random_uuid(), array[]::uuid[], expires_at,
                case when n > {past} then expires_at end, case when n <= {past} then now() end
         from change_request, generate_series(1, {past} + {OPEN_REQUESTS}) as n;
         vacuum analyze change_request;"
    )
}
