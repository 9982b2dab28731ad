//! Creates an ensemble of Menagerie's own, beside the server of `backups.yaml`.

use reqwest::Method;
use serde_json::{Value, json};

use super::{
    Arguments,
    backups::{kubectl, run, wait_for},
    server::ApiClient,
};
use crate::BenchResult;

pub const NAMESPACE: &str = "backups";
pub const NAME: &str = "bench/backups/own";

/// Returns the address of its Service.
pub async fn create(arguments: &Arguments, api: &ApiClient, members: u16) -> BenchResult<String> {
    wait_for(api, super::backups::ENSEMBLE, |ensemble| ensemble["health"] == "serves").await?;
    let body = json!({
        "cluster": "bench",
        "namespace": NAMESPACE,
        "name": "own",
        "members": members,
        "version": "3.9.7",
        "driver": "stateful_set",
        "cpu": "100m",
        "memory": "2Gi",
        "heapMb": 1_536,
        "storage": "4Gi",
        "reason": "a benchmark",
    });
    operate(api, "/ensembles", &body).await?;
    run(kubectl(arguments).args([
        "get",
        "service",
        "own-client",
        "-o",
        "jsonpath={.spec.clusterIP}:2181",
    ]))
    .await
}

/// Starts an operation, and waits until it has succeeded.
pub async fn operate(api: &ApiClient, path: &str, body: &Value) -> BenchResult {
    let started = api.send_json(Method::POST, path, body).await?;
    let id = started["id"].as_str().ok_or("the operation has no ID")?;
    let ended =
        wait_for(api, &format!("/operations/{id}"), |operation| !operation["endedAt"].is_null())
            .await?;
    if ended["state"] == "succeeded" {
        Ok(())
    } else {
        Err(format!("the operation has failed: {ended}").into())
    }
}

pub async fn remove(arguments: &Arguments) -> BenchResult {
    run(kubectl(arguments).args(["delete", "namespace", NAMESPACE])).await.map(drop)
}
