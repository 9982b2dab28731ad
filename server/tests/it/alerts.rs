//! A real number goes over its limit, and receivers of every kind and temper are told.

use std::{sync::atomic::Ordering, time::Duration};

use app::model::alert::{Rule, Severity};
use serde_json::{Value, json};
use server::config::{AlertsConfig, ClusterConfig, ReceiverConfig, ReceiverKind};
use tokio::{io::AsyncWriteExt, net::TcpListener, process::Command, time::sleep};

use crate::support::{
    members::Members,
    operations::until,
    panel::{TestPanel, config, known, test_cluster},
    people::{Program, program},
    postgres::TestDatabase,
    process::free,
    receivers::{Hook, SECRET, Tool, receiver},
};

/// A replica that looks after the shared ensemble.
async fn replica(database: &TestDatabase, receivers: &[ReceiverConfig]) -> TestPanel {
    let cluster = ClusterConfig { namespace: Some(Members::shared().await.namespace.clone()), ..test_cluster() };
    let mut config = config(&database.url(), vec![cluster]);
    (config.alerts, config.history.enabled) = (AlertsConfig { enabled: true, receivers: receivers.into() }, true);
    TestPanel::start(config).await
}

/// The first replica, with every rule off: on a busy machine they would fire with good reason.
async fn calm(database: &TestDatabase, receivers: &[ReceiverConfig]) -> (TestPanel, Program) {
    let panel = replica(database, receivers).await;
    panel.sign_in().await;
    let admin = program(&panel, "admin", "*").await;
    for rule in Rule::ALL {
        assert_eq!(admin.post("/alert-thresholds", &json!({"scope": "*", "rule": rule.key(), "off": true})).await.0, 201);
    }
    (panel, admin)
}

/// Every server has open files, and none has all.
async fn limit(admin: &Program, percent: u32) {
    let threshold = json!({"scope": "test", "rule": "file_descriptors", "limit": percent, "seconds": 1});
    assert_eq!(admin.post("/alert-thresholds", &threshold).await.0, 201);
}

async fn items(admin: &Program, path: &str) -> Vec<Value> {
    admin.get(path).await.1["items"].as_array().cloned().unwrap_or_default()
}

#[tokio::test(flavor = "multi_thread")]
async fn receivers_of_every_kind_hear_once_of_an_alert_and_of_its_end_although_the_replica_changes() {
    let (database, smtp) = (TestDatabase::new().await, free());
    let (alertmanager, mail) = tokio::join!(Tool::alertmanager(), Tool::mailpit(smtp));
    let (hook, chat, others) = (Hook::answering(204).await, Hook::answering(200).await, Hook::answering(200).await);
    let other = |name| receiver(name, ReceiverKind::Webhook, &others.url);
    let receivers = [
        ReceiverConfig {
            severity: Severity::Critical,
            labels: "!tier".parse().unwrap(),
            ..receiver("hook", ReceiverKind::Webhook, &hook.url)
        },
        ReceiverConfig { language: Some("zh-Hans".into()), ..receiver("chat", ReceiverKind::Slack, &chat.url) },
        receiver("alertmanager", ReceiverKind::Alertmanager, &alertmanager.url),
        ReceiverConfig {
            from: "Menagerie <menagerie@example.com>".into(),
            to: vec!["ops@example.com".into()],
            secret: Some(SECRET.replace(' ', "-").into()),
            ..receiver("mail", ReceiverKind::Email, &format!("smtp://menagerie@{smtp}?tls=opportunistic"))
        },
        ReceiverConfig { ensembles: vec!["test/shop".parse().unwrap()], ..other("another-namespace") },
        ReceiverConfig { labels: "team=shop".parse().unwrap(), ..other("another-team") },
    ];
    let (first, admin) = calm(&database, &receivers).await;
    let ensemble = known(&first).await;
    let (_, mute) = admin.post("/alert-mutes", &json!({"scope": "test", "hours": 1, "reason": "CHG-1"})).await;
    limit(&admin, 0).await;
    until("it fires", 180, async || items(&admin, "/alerts").await.len() == 1).await;
    sleep(Duration::from_secs(6)).await;
    let alert = items(&admin, "/alerts").await.remove(0);
    assert!(alert["mutedUntil"].is_string() && hook.heard().is_empty(), "{alert}");
    assert_eq!(admin.ask("DELETE", &format!("/alert-mutes/{}", mute["id"].as_str().unwrap())).send().await.unwrap().status(), 204);
    let all = json!(["alertmanager", "chat", "hook", "mail"]);
    until("all have it", 120, async || items(&admin, "/alerts").await[0]["sentTo"] == all).await;
    assert_eq!(alertmanager.get("/api/v2/alerts").await[0]["labels"]["alertname"], "ZooKeeperFileDescriptors");

    let acknowledge = format!("/alerts/{}/acknowledge", alert["id"].as_str().unwrap());
    let stranger = program(&first, "operator", "test/shop").await;
    assert_eq!((stranger.post(&acknowledge, &json!({})).await.0, items(&stranger, "/alerts").await.len()), (404, 0));
    assert_eq!(program(&first, "viewer", "*").await.post(&acknowledge, &json!({})).await.0, 403);
    assert_eq!(admin.post(&acknowledge, &json!({})).await.0, 204);
    let second = replica(&database, &receivers).await;
    let (admin, stranger) = (admin.at(&second.url), stranger.at(&second.url));
    drop(first);
    limit(&admin, 99).await;
    until("its end is told", 120, async || database.store.unsettled_alerts().await.unwrap().is_empty()).await;

    assert_eq!((hook.states(), others.heard().len()), (["firing", "resolved"].map(String::from).into(), 0));
    assert!(alertmanager.get("/api/v2/alerts").await.as_array().unwrap().is_empty());
    assert!(chat.heard().len() == 2 && chat.heard()[0].1.contains("[严重]"), "{:?}", chat.heard());
    let (mails, title) = (mail.get("/api/v1/messages").await, format!("{}: File descriptors", alert["scope"].as_str().unwrap()));
    let subjects: Vec<_> = mails["messages"].as_array().unwrap().iter().map(|mail| mail["Subject"].as_str().unwrap()).collect();
    assert_eq!(subjects, [format!("[Resolved] {title}"), format!("[Critical] {title}")]);
    let (headers, body) = hook.heard().remove(0);
    let [id, at, signature] = ["webhook-id", "webhook-timestamp", "webhook-signature"].map(|name| headers[name].to_str().unwrap());
    let sign = r#"printf %s "$0" | openssl dgst -sha256 -hmac "$1" -binary | base64"#;
    let theirs = Command::new("sh").args(["-c", sign, &format!("{id}.{at}.{body}"), SECRET]).output().await.unwrap().stdout;
    assert_eq!(signature, format!("v1,{}", String::from_utf8(theirs).unwrap().trim()));
    assert_eq!(items(&admin, "/alerts/resolved").await[0]["acknowledgedBy"], "admin");
    assert!(items(&stranger, "/alerts/resolved").await.is_empty());
    let timeline = async || admin.get(&format!("{ensemble}/timeline")).await.1.to_string();
    until("it is on the timeline", 60, async || timeline().await.contains("reported as resolved to hook")).await;
    let told = timeline().await;
    for entry in ["muted by admin", "unmuted by admin", "” fired", "” sent to mail", "acknowledged by admin", "” resolved"] {
        assert!(told.contains(entry), "no {entry} in {told}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn receivers_that_are_slow_refuse_or_answer_nonsense_are_tried_again_and_hold_up_no_other() {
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
    until("the slowest has failed", 180, async || last("slow").await["failure"] == "no response in time").await;
    until("one is tried again", 120, async || last("refusing").await["attempts"].as_u64() > Some(1)).await;
    for (name, failure) in [("babbling", "unreadable response"), ("closed", "connection failed"), ("refusing", "refused with status 503")] {
        assert_eq!(last(name).await["failure"], failure);
    }
    refusing.status.store(200, Ordering::SeqCst);
    until("it arrives", 120, async || last("refusing").await["failure"].is_null()).await;
    let id = last("refusing").await["id"].clone();
    assert!(refusing.heard().iter().all(|(headers, _)| id == headers["webhook-id"].to_str().unwrap()), "it can tell a repetition");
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
