//! Alert delivery to a real Alertmanager and a real mail server.

use std::time::Duration;

use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use menagerie_model::alert::Severity;
use serde_json::json;
use tokio::{process::Command, time::sleep};

use crate::support::{
    alerts::{calm, items, limit, replica},
    operations::until,
    panel::known,
    people::program,
    postgres::TestDatabase,
    process::free,
    receivers::{Hook, SECRET, Tool, receiver},
};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Alertmanager: `make test-external`"]
async fn receivers_are_notified_once_across_replica_change() {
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
    until("the alert fires", 180, async || items(&admin, "/alerts").await.len() == 1).await;
    sleep(Duration::from_secs(6)).await;
    let alert = items(&admin, "/alerts").await.remove(0);
    assert!(alert["mutedUntil"].is_string() && hook.heard().is_empty(), "{alert}");
    assert_eq!(admin.ask("DELETE", &format!("/alert-mutes/{}", mute["id"].as_str().unwrap())).send().await.unwrap().status(), 204);
    let all = json!(["alertmanager", "chat", "hook", "mail"]);
    until("all receivers have the alert", 120, async || items(&admin, "/alerts").await[0]["sentTo"] == all).await;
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
    until("the resolution is delivered", 120, async || database.store.unsettled_alerts().await.unwrap().is_empty()).await;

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
    until("the resolution is on the timeline", 60, async || timeline().await.contains("reported as resolved to hook")).await;
    let told = timeline().await;
    for entry in ["muted by admin", "unmuted by admin", "” fired", "” sent to mail", "acknowledged by admin", "” resolved"] {
        assert!(told.contains(entry), "no {entry} in {told}");
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Alertmanager: `make test-external`"]
async fn mute_resolves_alert_in_all_alertmanagers_until_lifted() {
    let database = TestDatabase::new().await;
    let (first, second) = tokio::join!(Tool::alertmanager(), Tool::alertmanager());
    let both = ReceiverConfig { more_urls: vec![second.url.clone().into()], ..receiver("pager", ReceiverKind::Alertmanager, &first.url) };
    let (_panel, admin) = calm(&database, &[both]).await;
    let firing = async || {
        let count = async |tool: &Tool| tool.get("/api/v2/alerts").await.as_array().unwrap().len();
        [count(&first).await, count(&second).await]
    };
    limit(&admin, 0).await;
    until("the alert fires in both", 180, async || firing().await == [1, 1]).await;
    let (_, mute) = admin.post("/alert-mutes", &json!({"scope": "test", "hours": 1, "reason": "CHG-1"})).await;
    until("the alert is resolved in both", 60, async || firing().await == [0, 0]).await;
    assert_eq!(admin.ask("DELETE", &format!("/alert-mutes/{}", mute["id"].as_str().unwrap())).send().await.unwrap().status(), 204);
    until("the alert fires in both again", 60, async || firing().await == [1, 1]).await;
}
