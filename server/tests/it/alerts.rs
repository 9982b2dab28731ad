//! Alert delivery to working and misbehaving receivers when a real metric exceeds its threshold.

use std::sync::atomic::Ordering;

use menagerie_core::config::ReceiverKind;
use serde_json::{Value, json};
use tokio::{io::AsyncWriteExt, net::TcpListener};

use crate::support::{
    alerts::{calm, items, limit},
    operations::until,
    postgres::TestDatabase,
    receivers::{Hook, SECRET, receiver},
};

#[tokio::test(flavor = "multi_thread")]
async fn failing_receivers_are_retried_without_blocking_others() {
    let (database, sound, refusing) = (TestDatabase::new().await, Hook::answering(200).await, Hook::answering(503).await);
    let (slow, babbling) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), TcpListener::bind("127.0.0.1:0").await.unwrap());
    let [slow_at, babbling_at] = [&slow, &babbling].map(|listener| listener.local_addr().unwrap());
    tokio::spawn(async move {
        let mut open = Vec::new();
        while let Ok((mut stream, _)) = babbling.accept().await {
            drop(stream.write_all(b"SSH-2.0-nonsense\r\n").await);
            open.push(stream);
        }
    });
    let hook = |name, url: &str| receiver(name, ReceiverKind::Webhook, url);
    let receivers = [
        hook("slow", &format!("http://{slow_at}/hunter2")),
        hook("babbling", &format!("http://{babbling_at}/hunter2")),
        hook("closed", "http://127.0.0.1:1/hunter2"),
        hook("refusing", &refusing.url),
        hook("sound", &sound.url),
    ];
    let (panel, admin) = calm(&database, &receivers).await;
    limit(&admin, 0).await;
    let last =
        async |name: &str| items(&admin, "/alert-deliveries").await.into_iter().find(|one| one["receiver"] == name).unwrap_or_default();
    until("the slow receiver times out", 180, async || last("slow").await["failure"] == "no response in time").await;
    until("a delivery is retried", 120, async || last("refusing").await["attempts"].as_u64() > Some(1)).await;
    for (name, failure) in [("babbling", "unreadable response"), ("closed", "connection failed"), ("refusing", "refused with status 503")] {
        assert_eq!(last(name).await["failure"], failure);
    }
    refusing.status.store(200, Ordering::SeqCst);
    until("the delivery succeeds", 120, async || last("refusing").await["failure"].is_null()).await;
    let id = last("refusing").await["id"].clone();
    assert!(refusing.heard().iter().all(|(headers, _)| id == headers["webhook-id"].to_str().unwrap()), "retries have the same ID");
    assert_eq!(sound.states(), ["firing"]);

    let test = async |name: &str| admin.post(&format!("/alert-receivers/{name}/test"), &json!({})).await.1["failure"].clone();
    assert_eq!([test("sound").await, test("closed").await], [Value::Null, json!("connection failed")]);
    let page = panel.get("/alerts/receivers").await.text().await.unwrap() + &admin.get("/audit").await.1.to_string();
    assert!(page.contains("Test message") && page.contains("test_receiver") && !page.contains("hunter2") && !page.contains(SECRET));
    for (wrong, field) in [
        (json!({"scope": "test", "rule": "latency", "labels": "team: a"}), "labels"),
        (json!({"scope": "test", "rule": "at_risk", "limit": 1}), "limit"),
        (json!({"scope": "test", "rule": "database"}), "rule"),
        (json!({"scope": "test:/a", "rule": "latency"}), "scope"),
        (json!({"scope": "test", "rule": "latency", "seconds": 100_000}), "seconds"),
    ] {
        let (status, problem) = admin.post("/alert-thresholds", &wrong).await;
        assert_eq!((status, problem["field"].as_str()), (422, Some(field)), "{problem}");
    }
}
