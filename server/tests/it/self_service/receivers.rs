//! Console receivers and the delivery of events, against mocks on loopback.

mod https;

use std::{process::Stdio, sync::atomic::Ordering, time::Duration};

use axum::{Router, response::Redirect};
use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_core::{clock::Clock, config::ReceiverKind};
use menagerie_model::{
    EnsembleName,
    actions::intent::Intent,
    alerts::{notice::NoticeKind, receiver::Topic},
    audit::AuditAction,
    self_service::policy::Policy,
};
use menagerie_store::{AuditIntent, AuditOutcome, Subscription};
use serde_json::{Value, json};
use tokio::{net::TcpListener, process::Command, time::timeout};

use crate::{
    operations::begin,
    support::{
        alerts::{items, set_file_threshold, start_with_rules_off},
        operations::{self, wait_until},
        postgres::TestDatabase,
        process::{ServerProcess, free_address},
        receivers::{SECRET, Webhook, notice, receiver},
        shell::Shell,
        test_server::{TestServer, config, empty_namespace, signed_in_to},
        users::{ApiClient, api_client, status_and_json},
    },
};

fn host(url: &str) -> &str {
    url.split('/').nth(2).unwrap()
}

async fn allow(admin: &ApiClient, url: &str) {
    assert_eq!(
        admin.post("/alert-hosts", &json!({"host": host(url), "internal": true})).await.0,
        200
    );
}

fn webhook(url: &str, scope: &str, topics: &[&str]) -> Value {
    json!({"scope": scope, "kind": "webhook", "topics": topics, "url": url, "secret": SECRET})
}

async fn put(client: &ApiClient, name: &str, body: &Value) -> (u16, Value) {
    status_and_json(
        client.request("PUT", &format!("/alert-receivers/{name}")).json(body).send().await.unwrap(),
    )
    .await
}

async fn delete(client: &ApiClient, path: &str) -> u16 {
    client.request("DELETE", path).send().await.unwrap().status().as_u16()
}

/// Sends a test message and returns its failure.
async fn send_test(client: &ApiClient, name: &str) -> Value {
    let (status, delivery) =
        client.post(&format!("/alert-receivers/{name}/test"), &json!({})).await;
    assert_eq!(status, 200, "{delivery}");
    delivery["failure"].clone()
}

fn bodies(hook: &Webhook) -> Vec<Value> {
    hook.requests().iter().map(|(_, body)| body.parse().unwrap()).collect()
}

async fn announce(database: &TestDatabase, kind: NoticeKind, scope: &str) {
    database.store.enqueue_notice(&notice(kind, scope)).await.unwrap();
}

#[tokio::test]
async fn team_manages_only_its_own_receivers_and_never_sees_secrets() {
    let hook = Webhook::start(200).await;
    let database = TestDatabase::new().await;
    let mut config = config(&database.url(), vec![empty_namespace()]);
    config.alerts.receivers.push(receiver("file", ReceiverKind::Webhook, &hook.url));
    let server = TestServer::start(config).await;
    server.sign_in().await;
    let admin = api_client(&server, "admin", "*").await;
    let team = api_client(&server, "operator", "test/orders").await;
    let outsider = api_client(&server, "admin", "test/shop").await;
    let body = webhook(&hook.url, "test/orders", &["requests"]);

    assert_eq!(put(&team, "chat", &body).await.1["field"], "url", "the host isn't allowed yet");
    let refused = server
        .post(
            "/alerts/receivers",
            &[("name", "a"), ("scope", "*"), ("topics", "alerts"), ("url", &hook.url)],
        )
        .await;
    let location = TestServer::location(&refused);
    assert!(location.contains("name=a") && !location.contains("hunter2"), "{location}");
    allow(&admin, &hook.url).await;
    let (status, saved) = put(&team, "chat", &body).await;
    assert_eq!(status, 200, "{saved}");
    assert_eq!(put(&team, "chat", &saved["settings"]).await, (200, saved.clone()));
    let unchanged =
        json!({"before": saved["settings"], "after": saved["settings"], "newSecrets": false});
    assert_eq!(team.post("/alert-receivers/chat/preview", &body).await, (200, unchanged));
    assert_eq!(team.post("/alert-receivers/new/preview", &body).await.1["newSecrets"], true);
    assert_eq!(items(&admin, "/audit?action=save_receiver").await.len(), 1);
    assert_eq!(send_test(&team, "chat").await, Value::Null);

    for (field, value) in [
        ("scope", json!("test/orders/zk")),
        ("kind", json!("email")),
        ("topics", json!([])),
        ("secret", json!("x")),
    ] {
        let mut body = body.clone();
        body[field] = value;
        assert_eq!(put(&team, "chat", &body).await.1["field"], field);
    }
    assert_eq!(put(&admin, "file", &body).await.1["field"], "name");
    assert_eq!(
        put(&outsider, "chat", &webhook(&hook.url, "test/shop", &["alerts"])).await.1["field"],
        "name"
    );
    assert_eq!(delete(&outsider, "/alert-receivers/chat").await, 404);
    for path in ["/alert-receivers", "/alert-deliveries"] {
        assert_eq!(
            (items(&team, path).await.len(), items(&outsider, path).await.len()),
            (1, 0),
            "{path}"
        );
    }
    let audit = webhook(&hook.url, "test/orders", &["audit"]);
    assert_eq!(
        (put(&team, "siem", &audit).await.0, put(&admin, "siem", &audit).await.0),
        (403, 200)
    );
    assert_eq!(
        (put(&team, "siem", &body).await.0, delete(&team, "/alert-receivers/siem").await),
        (403, 403)
    );

    let stored: String = sqlx::query_scalar("select string_agg(r::text, '') from receiver r")
        .fetch_one(&database.pool)
        .await
        .unwrap();
    let page = server.get("/alerts/receivers").await.text().await.unwrap();
    for text in [stored, page, saved.to_string(), admin.get("/audit").await.1.to_string()] {
        assert!(
            text.contains("chat") && !text.contains("hunter2") && !text.contains(SECRET),
            "{text}"
        );
    }

    assert_eq!(delete(&team, "/alert-receivers/chat?dryRun=true").await, 400);
    assert_eq!(delete(&team, "/alert-receivers/chat").await, 204);
    assert_eq!(put(&outsider, "chat", &webhook(&hook.url, "test/shop", &["alerts"])).await.0, 200);
    assert!(
        items(&outsider, "/alert-deliveries").await.is_empty(),
        "a namesake inherits no deliveries"
    );
}

#[tokio::test]
async fn operator_manages_alerts_but_cannot_divert_overrides() {
    let hook = Webhook::start(200).await;
    let (server, _database) = signed_in_to(empty_namespace()).await;
    allow(&api_client(&server, "admin", "*").await, &hook.url).await;
    let owner = api_client(&server, "admin", "test/orders").await;
    let operator = api_client(&server, "operator", "test/orders").await;
    let policy =
        Policy { contact: "#platform".into(), ..Policy::new("test/orders/zk".parse().unwrap()) };
    server
        .app
        .services
        .self_service()
        .save_policy(&operations::admin(), policy, None, "onboarding")
        .await
        .unwrap();
    let body = webhook(&hook.url, "test/orders", &["alerts", "requests"]);
    assert_eq!(put(&operator, "chat", &body).await.0, 200);

    let elsewhere = format!("{}/elsewhere", hook.url);
    for (field, value, is_allowed) in [
        ("url", json!(elsewhere), false),
        ("secret", json!("a key that the receiver rejects"), false),
        ("kind", json!("feishu"), false),
        ("topics", json!(["alerts"]), false),
        ("topics", json!(["requests"]), true),
        ("severity", json!("critical"), true),
    ] {
        let mut body = body.clone();
        body[field] = value;
        let (status, response) = put(&operator, "chat", &body).await;
        assert_eq!(
            (status == 200, response.to_string().contains("reports emergency overrides")),
            (is_allowed, !is_allowed),
            "{body}"
        );
    }
    assert_ne!(delete(&operator, "/alert-receivers/chat").await, 204);
    assert_eq!(delete(&owner, "/alert-receivers/chat").await, 204);

    for url in [&hook.url, &elsewhere] {
        assert_eq!(put(&operator, "pager", &webhook(url, "test/orders", &["alerts"])).await.0, 200);
    }
    assert_eq!(delete(&operator, "/alert-receivers/pager").await, 204);
}

#[tokio::test(flavor = "multi_thread")]
async fn command_manages_hosts_and_receivers() {
    let hook = Webhook::start(200).await;
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    let shell = Shell::new(&server.url, &admin.secret);
    let folder = tempfile::tempdir().unwrap();
    let [url, secret] = [("url", hook.url.as_str()), ("secret", SECRET)].map(|(name, text)| {
        let path = folder.path().join(name);
        std::fs::write(&path, format!("{text}\n")).unwrap();
        path.display().to_string()
    });
    let host = host(&hook.url);
    let set = [
        "set",
        "chat",
        "--scope=test/orders",
        "--kind=webhook",
        "--topics=requests",
        "--url-file",
        &url,
        "--secret-file",
        &secret,
    ];
    let steps: [(&[&str], i32, &str); 10] = [
        (&["allow-host", host, "--internal"], 0, host),
        (&["hosts"], 0, host),
        (&set, 0, "chat"),
        (&["get", "chat"], 0, "test/orders"),
        (&["list"], 0, "chat"),
        (&["test", "chat"], 0, "delivered"),
        (&["deliveries"], 0, "delivered"),
        (&["remove-host", host], 0, ""),
        (&["test", "chat"], 1, "no longer allowed"),
        (&["remove", "chat"], 0, ""),
    ];
    for (arguments, expected_code, expected_text) in steps {
        let (code, output) = shell.run(&[&["receivers"], arguments].concat()).await;
        assert!(
            code == expected_code && output.contains(expected_text),
            "{arguments:?} exited with {code}: {output}"
        );
    }
    assert_eq!(hook.requests().len(), 1);
    assert!(items(&admin, "/alert-receivers").await.is_empty());
}

#[tokio::test]
async fn delivery_follows_no_redirect_and_ends_with_its_host() {
    let hook = Webhook::start(200).await;
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/", listener.local_addr().unwrap());
    let redirect = Redirect::temporary(&hook.url);
    tokio::spawn(axum::serve(listener, Router::new().fallback(redirect)).into_future());
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    allow(&admin, &url).await;
    assert_eq!(put(&admin, "moved", &webhook(&url, "*", &["requests"])).await.0, 200);

    assert_eq!(send_test(&admin, "moved").await, "refused with status 307");
    assert_eq!(delete(&admin, &format!("/alert-hosts/{}", host(&url))).await, 204);
    assert_eq!(send_test(&admin, "moved").await, "its host is no longer allowed");
    assert!(hook.requests().is_empty());
}

#[tokio::test]
async fn another_replica_delivers_failed_notices_signed_and_in_order() {
    let hook = Webhook::start(503).await;
    let (first, database) = signed_in_to(empty_namespace()).await;
    let _second = TestServer::start(config(&database.url(), vec![empty_namespace()])).await;
    let admin = api_client(&first, "admin", "*").await;
    allow(&admin, &hook.url).await;
    announce(&database, NoticeKind::Expired, "test/orders/before-subscribing").await;
    assert_eq!(put(&admin, "hook", &webhook(&hook.url, "test/orders", &["requests"])).await.0, 200);
    announce(&database, NoticeKind::Requested, "test/orders/zk").await;
    announce(&database, NoticeKind::Declined, "test/orders-2/zk").await;
    announce(&database, NoticeKind::Overridden, "test/orders/zk").await;
    wait_until("a delivery fails", 30, async || {
        !items(&admin, "/alert-deliveries").await.is_empty()
    })
    .await;

    drop(first);
    hook.status.store(200, Ordering::SeqCst);
    wait_until("the override arrives", 60, async || {
        bodies(&hook).iter().any(|body| body["type"] == "policy.overridden")
    })
    .await;
    let mut types: Vec<Value> = bodies(&hook).iter().map(|body| body["type"].clone()).collect();
    types.dedup();
    assert_eq!(types, ["request.requested", "policy.overridden"]);
    assert!(bodies(&hook)[0]["data"]["url"].as_str().unwrap().ends_with("/requests/r1"));
    let requests = hook.requests();
    let (headers, body) = &requests[1];
    let [id, timestamp, signature] = ["webhook-id", "webhook-timestamp", "webhook-signature"]
        .map(|name| headers[name].to_str().unwrap());
    assert_eq!(requests[0].0["webhook-id"], id);
    let sign = r#"printf %s "$0" | openssl dgst -sha256 -hmac "$1" -binary"#;
    let openssl = Command::new("sh")
        .args(["-c", sign, &format!("{id}.{timestamp}.{body}"), SECRET])
        .output()
        .await
        .unwrap();
    assert_eq!(signature, format!("v1,{}", STANDARD.encode(openssl.stdout)));
}

#[tokio::test]
async fn expired_lease_passes_its_events_on() {
    let database = TestDatabase::new().await;
    let store = &database.store;
    let known = [Subscription { receiver: "hook", topic: Topic::Requests, revision: None }];
    let lease = async || store.lease_subscriptions(&known, 1).await.unwrap().pop();
    store.subscribe("hook", &[Topic::Requests]).await.unwrap();
    announce(&database, NoticeKind::Requested, "test").await;
    let stalled = lease().await.unwrap();
    assert!(lease().await.is_none());

    sqlx::query("update subscription set due_at = now()").execute(&database.pool).await.unwrap();
    assert_eq!(lease().await.unwrap().delivered, stalled.delivered);
    store.release_subscription(&stalled, Duration::ZERO).await.unwrap();
    assert!(lease().await.is_none(), "the former holder can't release it");
}

#[tokio::test]
async fn receiver_that_returns_to_the_file_gets_no_old_events() {
    let database = TestDatabase::new().await;
    let store = &database.store;
    let subscribe = async |name: &str| store.subscribe(name, &[Topic::Requests]).await.unwrap();
    subscribe("kept").await;
    subscribe("removed").await;
    announce(&database, NoticeKind::Requested, "test").await;
    sqlx::query("update subscription set due_at = now() - interval '8 days'")
        .execute(&database.pool)
        .await
        .unwrap();

    subscribe("kept").await;
    store.sweep_subscriptions().await.unwrap();
    subscribe("removed").await;
    let known = ["kept", "removed"].map(|receiver| Subscription {
        receiver,
        topic: Topic::Requests,
        revision: None,
    });
    let leases = store.lease_subscriptions(&known, 2).await.unwrap();
    assert_eq!(leases.iter().map(|lease| lease.receiver.as_str()).collect::<Vec<_>>(), ["kept"]);
}

#[tokio::test]
async fn each_topic_reaches_a_new_receiver_within_its_scope() {
    let database = TestDatabase::new().await;
    let (_server, admin) = start_with_rules_off(&database, &[]).await;
    let add = async |topic: &str, scope: &str| {
        let hook = Webhook::start(200).await;
        allow(&admin, &hook.url).await;
        assert_eq!(put(&admin, topic, &webhook(&hook.url, scope, &[topic])).await.0, 200);
        hook
    };
    let audit = add("audit", "test/orders").await;
    let operations = add("operations", "*").await;
    let alerts = add("alerts", "test").await;
    set_file_threshold(&admin, 0).await;
    // No engine serves this cluster, so the test ends the operation's audit event itself.
    let id = begin(&database.store, &EnsembleName::new("alpha", "orders", "zk"), Intent::Stop)
        .await
        .unwrap();
    let number = items(&admin, "/audit?action=stop").await[0]["number"].as_i64().unwrap();
    database.store.complete_audit(number, &AuditOutcome::done(Clock.now())).await.unwrap();
    let intent = AuditIntent::new(&operations::admin(), AuditAction::Scale, Clock.now());
    database
        .store
        .record_refused(&intent.with_ensemble(&EnsembleName::new("test", "orders", "zk")), "busy")
        .await
        .unwrap();

    wait_until("the events arrive", 30, async || {
        bodies(&audit).len() >= 2 && bodies(&operations).len() >= 2
    })
    .await;
    let summary = |hook: &Webhook, key: &str| {
        Value::from_iter(bodies(hook).iter().map(|body| json!([body["type"], body["data"][key]])))
    };
    assert_eq!(
        summary(&operations, "operation"),
        json!([["operation.started", id], ["operation.done", id]])
    );
    assert_eq!(
        summary(&audit, "result"),
        json!([["audit.intent", "started"], ["audit.outcome", "refused"]])
    );
    wait_until("the alert arrives", 120, async || alerts.states() == ["firing"]).await;
}

#[tokio::test]
async fn standard_output_catches_up_on_the_audit_after_a_restart() {
    let database = TestDatabase::new().await;
    database.store.subscribe("(stdout)", &[Topic::Audit]).await.unwrap();
    // More rows than one batch holds.
    let intent = AuditIntent::new(&operations::admin(), AuditAction::Scale, Clock.now())
        .with_reason("two\nlines");
    for _ in 0..30 {
        database.store.record_refused(&intent, "busy").await.unwrap();
    }
    let listen = free_address();
    let cluster = empty_namespace();
    let config = format!(
        "listen = '{listen}'\ndatabase_url = '{}'\nlog = {{ audit = true, filter = 'error' }}\n\
         clusters = [{{ name = 'test', kubeconfig = '{}', namespace = '{}' }}]\n",
        database.url(),
        cluster.kubeconfig.unwrap().display(),
        cluster.namespace.unwrap(),
    );
    let mut server =
        ServerProcess::start_prepared(listen, &config, |command| command.stdout(Stdio::piped()));

    let mut lines = server.stdout_lines();
    let mut previous_hash = json!("0".repeat(64));
    for number in 1..=60 {
        let row: Value = timeout(Duration::from_secs(60), lines.next_line())
            .await
            .unwrap()
            .unwrap()
            .unwrap()
            .parse()
            .unwrap();
        assert!(
            row["number"] == number
                && row["previousHash"] == previous_hash
                && row["reason"] == "two\nlines",
            "{row}"
        );
        previous_hash = row["hash"].clone();
    }
}

#[tokio::test]
async fn team_page_warns_until_a_receiver_gets_all_its_requests() {
    let hook = Webhook::start(200).await;
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let services = &server.app.services;
    services
        .self_service()
        .save_policy(
            &operations::admin(),
            Policy::new("test/orders".parse().unwrap()),
            None,
            "a new team",
        )
        .await
        .unwrap();
    let admin = api_client(&server, "admin", "*").await;
    allow(&admin, &hook.url).await;
    for (name, scope, topic, warns) in [
        ("alerts", "test/orders", "alerts", true),
        ("narrow", "test/orders/zk", "requests", true),
        ("wide", "test", "requests", false),
    ] {
        assert_eq!(put(&admin, name, &webhook(&hook.url, scope, &[topic])).await.0, 200);
        services.alerts().refresh_receivers().await.unwrap();
        let page = server.get("/teams/home?scope=test/orders").await.text().await.unwrap();
        assert_eq!(
            [page.contains("No receiver for requests"), page.contains("topics=requests")],
            [warns; 2],
            "{name}"
        );
    }
}
