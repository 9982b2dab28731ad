//! A retried request creates one ensemble.

use futures::future::join_all;
use kube::api::ListParams;
use serde_json::{Value, json};

use crate::support::{
    ensemble::TestEnsemble,
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::{ApiClient, api_client, status_and_json},
};

/// Returns a request body that creates an ensemble in `namespace`.
fn create_body(namespace: &str) -> Value {
    json!({
        "cluster": "test",
        "namespace": namespace,
        "name": "zk",
        "members": 1,
        "version": "3.9.7",
        "cpu": "20m",
        "memory": "256Mi",
        "heapMb": 96,
        "storage": "100Mi",
        "reason": "a retried create",
    })
}

async fn create(ci: &ApiClient, namespace: &str, key: &str) -> (u16, Value) {
    status_and_json(
        ci.request("POST", "/ensembles")
            .header("idempotency-key", key)
            .json(&create_body(namespace))
            .send()
            .await
            .unwrap(),
    )
    .await
}

/// Waits until Menagerie knows the namespace, so that it can plan a create.
async fn wait_until_plannable(server: &TestServer, ci: &ApiClient, namespace: &str) {
    let can_plan = async || {
        let (status, plan) = ci.post("/ensembles?dryRun=true", &create_body(namespace)).await;
        status == 200
            && plan["verdict"] != "blocked"
            && plan["guards"].as_array().is_some_and(|guards| !guards.is_empty())
    };
    server.wait_until("a create can be planned", can_plan).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn create_is_idempotent_across_races_and_restarts() {
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let namespace = ensemble.namespace.as_str();
    let ci = api_client(&server, "operator", &format!("test/{namespace}")).await;
    wait_until_plannable(&server, &ci, namespace).await;

    let concurrent = join_all((0..5).map(|_| create(&ci, namespace, "create-1"))).await;
    let id = concurrent[0].1["id"].clone();
    assert!(
        id.is_string()
            && concurrent.iter().all(|(status, body)| (*status, &body["id"]) == (202, &id)),
        "{concurrent:?}"
    );

    // Simulate a replica that was killed after starting the operation but before storing the
    // response. Retry immediately, and an hour later.
    for (taken_at, case) in
        [("taken_at", "at once"), ("taken_at - interval '1 hour'", "an hour later")]
    {
        let forget_response = format!(
            "update idempotency_key set taken_at = {taken_at}, status = null, content_type = null,
               location = null, body = null"
        );
        sqlx::query(sqlx::AssertSqlSafe(forget_response)).execute(&database.pool).await.unwrap();
        let (status, retried) = create(&ci, namespace, "create-1").await;
        assert_eq!((status, &retried["id"]), (202, &id), "{case}: {retried}");
    }

    drop(server);
    let restarted = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let ci = ci.with_url(&restarted.url);
    let (status, retried) = create(&ci, namespace, "create-1").await;
    assert_eq!((status, &retried["id"]), (202, &id), "another replica replays the response");
    let (status, reused) = status_and_json(
        ci.request("POST", "/ensembles")
            .header("idempotency-key", "create-1")
            .json(&json!({}))
            .send()
            .await
            .unwrap(),
    )
    .await;
    assert_eq!((status, reused["kind"].as_str()), (422, Some("idempotency_key_reused")));
    let (status, other) = create(&ci, namespace, "create-2").await;
    assert!(
        [409, 422].contains(&status),
        "a create with a new key conflicts with the first: {other}"
    );

    let url = format!("/operations/{}", id.as_str().unwrap());
    for _ in 0..600 {
        if ci.get(&url).await.1["state"] == "succeeded" {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(300)).await;
    }
    assert_eq!(ci.get(&url).await.1["state"], "succeeded");
    assert_eq!(ci.get("/operations").await.1["items"].as_array().map(Vec::len), Some(1));
    assert_eq!(ensemble.stateful_sets().list(&ListParams::default()).await.unwrap().items.len(), 1);
}
