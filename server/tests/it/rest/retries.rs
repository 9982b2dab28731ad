//! A request with an idempotency key runs once, even if the client disconnects, sends it
//! concurrently or reaches another replica.

use futures::future::join_all;
use serde_json::{Value, json};

use crate::support::{
    kube::offline_cluster,
    members::Members,
    test_server::{signed_in_to, signed_in_with_full_pool},
    users::{api_client, status_and_json},
};

#[tokio::test(flavor = "multi_thread")]
async fn idempotency_key_is_bound_to_one_request() {
    let (server, _database) = signed_in_with_full_pool(offline_cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    let add = |name: &str, key: &str| {
        admin
            .request("POST", "/people")
            .header("idempotency-key", key)
            .json(&json!({ "name": name, "kind": "service" }))
            .send()
    };
    let responses = join_all((0..10).map(|_| add("worker", "k-1"))).await;
    let responses: Vec<_> = responses.into_iter().map(Result::unwrap).collect();
    assert!(
        responses.iter().all(|response| response.status() == 201),
        "{:?}",
        responses.iter().map(|response| response.status()).collect::<Vec<_>>()
    );
    assert_eq!(
        responses
            .iter()
            .filter(|response| !response.headers().contains_key("idempotency-replayed"))
            .count(),
        1,
        "exactly one request was executed"
    );
    let (status, problem) = status_and_json(add("another", "k-1").await.unwrap()).await;
    assert_eq!((status, problem["kind"].as_str()), (422, Some("idempotency_key_reused")));
    let (_, users) = admin.get("/people?q=worker").await;
    assert_eq!(users["total"], 1);
    assert_eq!(status_and_json(add("another", &"k".repeat(201)).await.unwrap()).await.0, 400);
}

#[tokio::test(flavor = "multi_thread")]
async fn conflict_response_is_not_replayed() {
    let shared = Members::shared().await;
    let (server, _database) = signed_in_to(shared.cluster()).await;
    let ci = api_client(&server, "operator", &format!("test/{}", shared.namespace)).await;
    let url = format!("/ensembles/test/{}/zk", shared.namespace);
    server
        .wait_until("the ensemble is serving", async || ci.get(&url).await.1["health"] == "serves")
        .await;
    for _ in 0..2 {
        let body = json!({ "members": 5, "reason": "a test wants it" });
        let response = ci
            .request("POST", &format!("{url}/scale"))
            .header("idempotency-key", "k-1")
            .json(&body)
            .send()
            .await
            .unwrap();
        assert_eq!(
            (response.status().as_u16(), response.headers().contains_key("idempotency-replayed")),
            (409, false)
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn replayed_response_omits_secret() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    let add = || {
        admin
            .request("POST", "/people")
            .header("idempotency-key", "k-1")
            .json(&json!({ "name": "mei", "kind": "person" }))
            .send()
    };
    let (_, first) = status_and_json(add().await.unwrap()).await;
    let (status, second) = status_and_json(add().await.unwrap()).await;
    assert!(first["secret"].is_string());
    assert_eq!((status, &second["id"], &second["secret"]), (201, &first["id"], &Value::Null));
}

#[tokio::test(flavor = "multi_thread")]
async fn retry_after_disconnect_gets_original_response() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let admin = api_client(&server, "admin", "*").await;
    for number in 0..10 {
        let name = format!("worker-{number}");
        let key = format!("k-{number}");
        let body = json!({ "name": name, "kind": "service" });
        let add =
            || admin.request("POST", "/people").header("idempotency-key", &key).json(&body).send();
        // Disconnect at some point between connecting and the response, a little later each time.
        let cancelled =
            tokio::time::timeout(std::time::Duration::from_millis(2 * number), add()).await;
        drop(cancelled);
        assert_eq!(add().await.unwrap().status(), 201, "{name}");
        assert_eq!(admin.get(&format!("/people?q={name}")).await.1["total"], 1, "{name}");
    }
}
