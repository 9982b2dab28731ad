//! A request with an idempotency key runs once, even if the client disconnects, sends it concurrently or reaches another replica.

use futures::future::join_all;
use serde_json::{Value, json};

use crate::support::{
    members::Members,
    panel::{empty_namespace, signed_in_to},
    people::{program, told},
};

#[tokio::test(flavor = "multi_thread")]
async fn idempotency_key_is_bound_to_one_request() {
    let (panel, _database) = signed_in_to(empty_namespace()).await;
    let admin = program(&panel, "admin", "*").await;
    let add = |name: &str, key: &str| {
        admin.ask("POST", "/people").header("idempotency-key", key).json(&json!({ "name": name, "kind": "service" })).send()
    };
    let answers = join_all((0..10).map(|_| add("worker", "k-1"))).await;
    let answers: Vec<_> = answers.into_iter().map(Result::unwrap).collect();
    assert!(answers.iter().all(|answer| answer.status() == 201), "{:?}", answers.iter().map(|a| a.status()).collect::<Vec<_>>());
    assert_eq!(
        answers.iter().filter(|answer| !answer.headers().contains_key("idempotency-replayed")).count(),
        1,
        "exactly one request was executed"
    );
    let (status, problem) = told(add("another", "k-1").await.unwrap()).await;
    assert_eq!((status, problem["kind"].as_str()), (422, Some("idempotency_key_reused")));
    let (_, people) = admin.get("/people?q=worker").await;
    assert_eq!(people["total"], 1);
    assert_eq!(told(add("another", &"k".repeat(201)).await.unwrap()).await.0, 400);
}

#[tokio::test(flavor = "multi_thread")]
async fn conflict_response_is_not_replayed() {
    let shared = Members::shared().await;
    let (panel, _database) = signed_in_to(shared.cluster()).await;
    let ci = program(&panel, "operator", &format!("test/{}", shared.namespace)).await;
    let address = format!("/ensembles/test/{}/zk", shared.namespace);
    panel.until("the ensemble is serving", async || ci.get(&address).await.1["health"] == "serves").await;
    for _ in 0..2 {
        let body = json!({ "members": 5, "reason": "a test wants it" });
        let answer = ci.ask("POST", &format!("{address}/scale")).header("idempotency-key", "k-1").json(&body).send().await.unwrap();
        assert_eq!((answer.status().as_u16(), answer.headers().contains_key("idempotency-replayed")), (409, false));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn replayed_response_omits_secret() {
    let (panel, _database) = signed_in_to(empty_namespace()).await;
    let admin = program(&panel, "admin", "*").await;
    let add = || admin.ask("POST", "/people").header("idempotency-key", "k-1").json(&json!({ "name": "mei", "kind": "person" })).send();
    let (_, first) = told(add().await.unwrap()).await;
    let (status, second) = told(add().await.unwrap()).await;
    assert!(first["secret"].is_string());
    assert_eq!((status, &second["id"], &second["secret"]), (201, &first["id"], &Value::Null));
}

#[tokio::test(flavor = "multi_thread")]
async fn retry_after_disconnect_gets_original_response() {
    let (panel, _database) = signed_in_to(empty_namespace()).await;
    let admin = program(&panel, "admin", "*").await;
    for number in 0..10 {
        let (name, key) = (format!("worker-{number}"), format!("k-{number}"));
        let body = json!({ "name": name, "kind": "service" });
        let add = || admin.ask("POST", "/people").header("idempotency-key", &key).json(&body).send();
        // Disconnect at some point between connecting and the response, a little later each time.
        let hung_up = tokio::time::timeout(std::time::Duration::from_millis(2 * number), add()).await;
        drop(hung_up);
        assert_eq!(add().await.unwrap().status(), 201, "{name}");
        assert_eq!(admin.get(&format!("/people?q={name}")).await.1["total"], 1, "{name}");
    }
}
