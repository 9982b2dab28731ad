//! Delivery of alerts and notices to a real Alertmanager and a real mail server.

use std::time::Duration;

use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use menagerie_model::alerts::Severity;
use serde_json::json;
use tokio::{process::Command, time::sleep};

use crate::support::{
    alerts::{items, set_file_threshold, start_replica, start_with_rules_off},
    authority::Authority,
    operations::wait_until,
    postgres::TestDatabase,
    process::free_address,
    receivers::{SECRET, Tool, Webhook, deliver_override, receiver},
    test_server::shared_ensemble_path,
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Alertmanager: `make test-external`"]
async fn receivers_are_notified_once_across_replica_change() {
    let database = TestDatabase::new().await;
    let smtp = free_address();
    let (alertmanager, mail) = tokio::join!(Tool::alertmanager(), Tool::mailpit(smtp));
    let hook = Webhook::start(204).await;
    let chat = Webhook::start(200).await;
    let unmatched_hook = Webhook::start(200).await;
    let unmatched_receiver = |name| receiver(name, ReceiverKind::Webhook, &unmatched_hook.url);
    let receivers = [
        ReceiverConfig {
            severity: Severity::Critical,
            labels: "!tier".parse().unwrap(),
            ..receiver("hook", ReceiverKind::Webhook, &hook.url)
        },
        ReceiverConfig {
            language: Some("zh-Hans".into()),
            ..receiver("chat", ReceiverKind::Slack, &chat.url)
        },
        receiver("alertmanager", ReceiverKind::Alertmanager, &alertmanager.url),
        ReceiverConfig {
            from: "Menagerie <menagerie@example.com>".into(),
            to: vec!["ops@example.com".into()],
            secret: Some(SECRET.replace(' ', "-").into()),
            ..receiver(
                "mail",
                ReceiverKind::Email,
                &format!("smtp://menagerie@{smtp}?tls=opportunistic"),
            )
        },
        ReceiverConfig {
            ensembles: vec!["test/shop".parse().unwrap()],
            ..unmatched_receiver("another-namespace")
        },
        ReceiverConfig {
            labels: "team=shop".parse().unwrap(),
            ..unmatched_receiver("another-team")
        },
    ];
    let (first, admin) = start_with_rules_off(&database, &receivers).await;
    let ensemble = shared_ensemble_path(&first).await;
    let (_, mute) =
        admin.post("/alert-mutes", &json!({"scope": "test", "hours": 1, "reason": "CHG-1"})).await;
    set_file_threshold(&admin, 0).await;
    wait_until("the alert fires", 180, async || items(&admin, "/alerts").await.len() == 1).await;
    sleep(Duration::from_secs(6)).await;
    let alert = items(&admin, "/alerts").await.remove(0);
    assert!(alert["mutedUntil"].is_string() && hook.requests().is_empty(), "{alert}");
    assert_eq!(
        admin
            .request("DELETE", &format!("/alert-mutes/{}", mute["id"].as_str().unwrap()))
            .send()
            .await
            .unwrap()
            .status(),
        204
    );
    let expected_receivers = json!(["alertmanager", "chat", "hook", "mail"]);
    wait_until("all receivers have the alert", 120, async || {
        items(&admin, "/alerts").await[0]["sentTo"] == expected_receivers
    })
    .await;
    assert_eq!(
        alertmanager.get("/api/v2/alerts").await[0]["labels"]["alertname"],
        "ZooKeeperFileDescriptors"
    );
    let runbook = "/help/runbooks/too-many-connections";
    assert_eq!(alert["runbook"], runbook);
    let annotations = alertmanager.get("/api/v2/alerts").await[0]["annotations"].to_string();
    for text in [annotations, hook.requests().remove(0).1, chat.requests().remove(0).1] {
        assert!(text.contains(runbook), "no runbook in {text}");
    }

    let acknowledge = format!("/alerts/{}/acknowledge", alert["id"].as_str().unwrap());
    let outsider = api_client(&first, "operator", "test/shop").await;
    assert_eq!(
        (outsider.post(&acknowledge, &json!({})).await.0, items(&outsider, "/alerts").await.len()),
        (404, 0)
    );
    assert_eq!(api_client(&first, "viewer", "*").await.post(&acknowledge, &json!({})).await.0, 403);
    assert_eq!(admin.post(&acknowledge, &json!({})).await.0, 204);
    let second = start_replica(&database, &receivers).await;
    let admin = admin.with_url(&second.url);
    let outsider = outsider.with_url(&second.url);
    drop(first);
    set_file_threshold(&admin, 99).await;
    wait_until("the resolution is delivered", 120, async || {
        database.store.unsettled_alerts().await.unwrap().is_empty()
    })
    .await;

    assert_eq!(
        (hook.states(), unmatched_hook.requests().len()),
        (["firing", "resolved"].map(String::from).into(), 0)
    );
    assert!(alertmanager.get("/api/v2/alerts").await.as_array().unwrap().is_empty());
    assert!(
        chat.requests().len() == 2 && chat.requests()[0].1.contains("[严重]"),
        "{:?}",
        chat.requests()
    );
    let mails = mail.get("/api/v1/messages").await;
    let title = format!("{}: File descriptors", alert["scope"].as_str().unwrap());
    let subjects: Vec<_> = mails["messages"]
        .as_array()
        .unwrap()
        .iter()
        .map(|mail| mail["Subject"].as_str().unwrap())
        .collect();
    assert_eq!(subjects, [format!("[Resolved] {title}"), format!("[Critical] {title}")]);
    let (headers, body) = hook.requests().remove(0);
    let [id, timestamp, signature] = ["webhook-id", "webhook-timestamp", "webhook-signature"]
        .map(|name| headers[name].to_str().unwrap());
    let sign = r#"printf %s "$0" | openssl dgst -sha256 -hmac "$1" -binary | base64"#;
    let openssl_signature = Command::new("sh")
        .args(["-c", sign, &format!("{id}.{timestamp}.{body}"), SECRET])
        .output()
        .await
        .unwrap()
        .stdout;
    assert_eq!(signature, format!("v1,{}", String::from_utf8(openssl_signature).unwrap().trim()));
    assert_eq!(items(&admin, "/alerts/resolved").await[0]["acknowledgedBy"], "admin");
    assert!(items(&outsider, "/alerts/resolved").await.is_empty());
    let timeline = async || admin.get(&format!("{ensemble}/timeline")).await.1.to_string();
    wait_until("the resolution is on the timeline", 60, async || {
        timeline().await.contains("reported as resolved to hook")
    })
    .await;
    let entries = timeline().await;
    for entry in [
        "muted by admin",
        "unmuted by admin",
        "” fired",
        "” sent to mail",
        "acknowledged by admin",
        "” resolved",
    ] {
        assert!(entries.contains(entry), "no {entry} in {entries}");
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Alertmanager: `make test-external`"]
async fn mute_resolves_alert_in_all_alertmanagers_until_lifted() {
    let database = TestDatabase::new().await;
    let (first, second) = tokio::join!(Tool::alertmanager(), Tool::alertmanager());
    let pager = ReceiverConfig {
        more_urls: vec![second.url.clone().into()],
        ..receiver("pager", ReceiverKind::Alertmanager, &first.url)
    };
    let (_server, admin) = start_with_rules_off(&database, &[pager]).await;
    let firing = async || {
        let count = async |tool: &Tool| tool.get("/api/v2/alerts").await.as_array().unwrap().len();
        [count(&first).await, count(&second).await]
    };
    set_file_threshold(&admin, 0).await;
    wait_until("the alert fires in both", 180, async || firing().await == [1, 1]).await;
    let (_, mute) =
        admin.post("/alert-mutes", &json!({"scope": "test", "hours": 1, "reason": "CHG-1"})).await;
    wait_until("the alert is resolved in both", 60, async || firing().await == [0, 0]).await;
    assert_eq!(
        admin
            .request("DELETE", &format!("/alert-mutes/{}", mute["id"].as_str().unwrap()))
            .send()
            .await
            .unwrap()
            .status(),
        204
    );
    wait_until("the alert fires in both again", 60, async || firing().await == [1, 1]).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Mailpit: `make test-external`"]
async fn notice_arrives_by_encrypted_mail_in_the_receivers_language() {
    let authority = Authority::new();
    for (scheme, mode, language, label) in [
        ("smtp", "starttls", "en", "[Emergency override]"),
        ("smtps", "tls", "zh-Hans", "[紧急放行]"),
    ] {
        let smtp = free_address();
        let mailpit = Tool::mailpit_with_tls(smtp, &authority, mode).await;
        let keys = format!(
            "kind = 'email'\nurl = '{scheme}://menagerie@{smtp}'\nsecret = '{}'\nlanguage = \
             '{language}'\nfrom = 'menagerie@example.com'\nto = ['owners@example.com']",
            SECRET.replace(' ', "-"),
        );

        assert_eq!(deliver_override(&authority, &[("mail", keys)]).await, [None], "{mode}");

        let mail = mailpit.get("/api/v1/message/latest").await;
        let [subject, text] = ["Subject", "Text"].map(|key| mail[key].as_str().unwrap());
        assert!(
            subject.starts_with(label)
                && ["mei", "CHG-1", "/requests/r1"].iter().all(|part| text.contains(part)),
            "{mail}"
        );
    }
}
