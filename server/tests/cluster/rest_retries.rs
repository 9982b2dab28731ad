//! A retried request creates one ensemble.

use futures::future::join_all;
use kube::api::ListParams;
use serde_json::{Value, json};

use crate::support::{
    ensemble::TestEnsemble,
    panel::{TestPanel, config, test_cluster},
    people::{Program, program, told},
    postgres::TestDatabase,
};

/// Returns a request body that creates an ensemble in `namespace`.
fn wanted(namespace: &str) -> Value {
    json!({ "cluster": "test", "namespace": namespace, "name": "zk", "members": 1, "version": "3.9.4", "cpu": "20m", "memory": "256Mi",
        "heapMb": 96, "storage": "100Mi", "reason": "a retried create" })
}

async fn create(ci: &Program, namespace: &str, key: &str) -> (u16, Value) {
    told(ci.ask("POST", "/ensembles").header("idempotency-key", key).json(&wanted(namespace)).send().await.unwrap()).await
}

/// Waits until Menagerie knows the namespace, so that it can plan a create.
async fn ready(panel: &TestPanel, ci: &Program, namespace: &str) {
    let planned = async || {
        let (status, plan) = ci.post("/ensembles?dryRun=true", &wanted(namespace)).await;
        status == 200 && plan["verdict"] != "blocked" && plan["guards"].as_array().is_some_and(|guards| !guards.is_empty())
    };
    panel.until("a create can be planned", planned).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn create_is_idempotent_across_races_and_restarts() {
    let nowhere = TestEnsemble::nowhere(&test_cluster()).await;
    let database = TestDatabase::new().await;
    let panel = TestPanel::start(config(&database.url(), vec![nowhere.cluster()])).await;
    panel.sign_in().await;
    let namespace = nowhere.namespace.as_str();
    let ci = program(&panel, "operator", &format!("test/{namespace}")).await;
    ready(&panel, &ci, namespace).await;

    let at_once = join_all((0..5).map(|_| create(&ci, namespace, "create-1"))).await;
    let id = at_once[0].1["id"].clone();
    assert!(id.is_string() && at_once.iter().all(|(status, told)| (*status, &told["id"]) == (202, &id)), "{at_once:?}");

    // Simulate a replica that was killed after starting the operation but before storing the response. Retry immediately, and an hour
    // later.
    for (taken, after) in [("taken_at", "at once"), ("taken_at - interval '1 hour'", "an hour later")] {
        let lost =
            format!("update idempotency_key set taken_at = {taken}, status = null, content_type = null, location = null, body = null");
        sqlx::query(sqlx::AssertSqlSafe(lost)).execute(&database.pool).await.unwrap();
        let (status, again) = create(&ci, namespace, "create-1").await;
        assert_eq!((status, &again["id"]), (202, &id), "{after}: {again}");
    }

    drop(panel);
    let anew = TestPanel::start(config(&database.url(), vec![nowhere.cluster()])).await;
    let ci = ci.at(&anew.url);
    let (status, again) = create(&ci, namespace, "create-1").await;
    assert_eq!((status, &again["id"]), (202, &id), "another replica replays the response");
    let (status, reused) =
        told(ci.ask("POST", "/ensembles").header("idempotency-key", "create-1").json(&json!({})).send().await.unwrap()).await;
    assert_eq!((status, reused["kind"].as_str()), (422, Some("idempotency_key_reused")));
    let (status, other) = create(&ci, namespace, "create-2").await;
    assert!([409, 422].contains(&status), "a create with a new key conflicts with the first: {other}");

    let address = format!("/operations/{}", id.as_str().unwrap());
    for _ in 0..600 {
        if ci.get(&address).await.1["state"] == "succeeded" {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(300)).await;
    }
    assert_eq!(ci.get(&address).await.1["state"], "succeeded");
    assert_eq!(ci.get("/operations").await.1["items"].as_array().map(Vec::len), Some(1));
    assert_eq!(nowhere.stateful_sets().list(&ListParams::default()).await.unwrap().items.len(), 1);
}
