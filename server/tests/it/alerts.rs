//! Alert delivery to working and misbehaving receivers when a real metric exceeds its threshold.

mod notify;
mod starttls;

use std::sync::atomic::Ordering;

use menagerie_core::config::ReceiverKind;
use menagerie_model::alerts::{
    notice::{Notice, NoticeKind},
    receiver::Topic,
};
use serde_json::{Value, json};
use tokio::{io::AsyncWriteExt, net::TcpListener};

use crate::support::{
    alerts::{items, set_file_threshold, start_with_rules_off},
    operations::wait_until,
    postgres::TestDatabase,
    receivers::{SECRET, Webhook, notice, receiver},
    test_server::{TestServer, config},
};

#[tokio::test(flavor = "multi_thread")]
async fn failing_receivers_are_retried_without_blocking_others() {
    let database = TestDatabase::new().await;
    let healthy = Webhook::start(200).await;
    let refusing = Webhook::start(503).await;
    let slow = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let garbled = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let [slow_address, garbled_address] =
        [&slow, &garbled].map(|listener| listener.local_addr().unwrap());
    tokio::spawn(async move {
        let mut connections = Vec::new();
        while let Ok((mut stream, _)) = garbled.accept().await {
            drop(stream.write_all(b"SSH-2.0-nonsense\r\n").await);
            connections.push(stream);
        }
    });
    let hook = |name, url: &str| receiver(name, ReceiverKind::Webhook, url);
    let receivers = [
        hook("slow", &format!("http://{slow_address}/hunter2")),
        hook("babbling", &format!("http://{garbled_address}/hunter2")),
        hook("closed", "http://127.0.0.1:1/hunter2"),
        hook("refusing", &refusing.url),
        hook("sound", &healthy.url),
    ];
    let (server, admin) = start_with_rules_off(&database, &receivers).await;
    set_file_threshold(&admin, 0).await;
    let last_delivery = async |name: &str| {
        items(&admin, "/alert-deliveries")
            .await
            .into_iter()
            .find(|delivery| delivery["receiver"] == name)
            .unwrap_or_default()
    };
    wait_until("the slow receiver times out", 180, async || {
        last_delivery("slow").await["failure"] == "no response in time"
    })
    .await;
    wait_until("a delivery is retried", 120, async || {
        last_delivery("refusing").await["attempts"].as_u64() > Some(1)
    })
    .await;
    for (name, failure) in [
        ("babbling", "unreadable response"),
        ("closed", "connection failed"),
        ("refusing", "refused with status 503"),
    ] {
        assert_eq!(last_delivery(name).await["failure"], failure);
    }
    refusing.status.store(200, Ordering::SeqCst);
    wait_until("the delivery succeeds", 120, async || {
        last_delivery("refusing").await["failure"].is_null()
    })
    .await;
    let id = last_delivery("refusing").await["id"].clone();
    assert!(
        refusing
            .requests()
            .iter()
            .all(|(headers, _)| id == headers["webhook-id"].to_str().unwrap()),
        "retries have the same ID"
    );
    assert_eq!(healthy.states(), ["firing"]);

    let send_test = async |name: &str| {
        admin.post(&format!("/alert-receivers/{name}/test"), &json!({})).await.1["failure"].clone()
    };
    assert_eq!(
        [send_test("sound").await, send_test("closed").await],
        [Value::Null, json!("connection failed")]
    );
    let page = server.get("/alerts/receivers").await.text().await.unwrap()
        + &admin.get("/audit").await.1.to_string();
    assert!(
        page.contains("Test message")
            && page.contains("test_receiver")
            && !page.contains("hunter2")
            && !page.contains(SECRET)
    );
    for (invalid, field) in [
        (json!({"scope": "test", "rule": "latency", "labels": "team: a"}), "labels"),
        (json!({"scope": "test", "rule": "at_risk", "limit": 1}), "limit"),
        (json!({"scope": "test", "rule": "database"}), "rule"),
        (json!({"scope": "test:/a", "rule": "latency"}), "scope"),
        (json!({"scope": "test", "rule": "latency", "seconds": 100_000}), "seconds"),
    ] {
        let (status, problem) = admin.post("/alert-thresholds", &invalid).await;
        assert_eq!((status, problem["field"].as_str()), (422, Some(field)), "{problem}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn burst_of_events_reaches_a_chat_robot_whole_in_few_messages() {
    let database = TestDatabase::new().await;
    let robots = [
        ("dingtalk", ReceiverKind::Dingtalk, Webhook::start(200).await),
        ("wecom", ReceiverKind::Wecom, Webhook::start(200).await),
    ];
    let mut config = config(&database.url(), Vec::new());
    for (name, kind, robot) in &robots {
        config.alerts.receivers.push(receiver(name, *kind, &robot.url));
        database.store.subscribe(name, &[Topic::Requests]).await.unwrap();
    }
    let requests: Vec<String> = (10..35).map(|number| format!("request-{number}")).collect();
    for request in &requests {
        let notice = Notice {
            request: Some(request.clone()),
            ..notice(NoticeKind::Requested, "test/orders/zk")
        };
        database.store.enqueue_notice(&notice).await.unwrap();
    }

    let _server = TestServer::start(config).await;

    for (name, _, robot) in &robots {
        let texts = || robot.requests().into_iter().map(|(_, body)| body).collect::<Vec<_>>();
        wait_until("the last event has arrived", 180, async || {
            texts().concat().contains("request-34")
        })
        .await;
        assert!(texts().len() <= 3, "{name} got {} messages", texts().len());
        assert!(
            requests.iter().all(|request| texts().concat().matches(request).count() == 1),
            "{name}: {:?}",
            texts()
        );
    }
}
