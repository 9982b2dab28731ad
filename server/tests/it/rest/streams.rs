//! Event streams for API clients send complete rows, with no duplicates or gaps across a reconnect.
//! The number of streams is limited, and stalled ones are closed.

use std::net::SocketAddr;

use futures::StreamExt;
use menagerie_core::config::{ClusterConfig, Config, LimitsConfig, ProbeConfig};
use menagerie_model::access::BindingId;
use reqwest::cookie::CookieStore;
use tokio::time::Duration;

use crate::support::{
    actor,
    ensemble::TestEnsemble,
    events::{Events, SseEvent},
    kube::offline_cluster,
    members::Members,
    operations::{start_operation, wait_for_end, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    stalled_client,
    test_server::{
        TestServer, config, shared_ensemble_path, signed_in, signed_in_to, test_cluster,
    },
    users::{ApiClient, api_client, signed_in_user, status_and_json},
};

const EVENT_TIMEOUT: Duration = Duration::from_secs(5);

async fn watch(ci: &ApiClient, path: &str, last_event_id: Option<&str>) -> Events {
    let request = ci.request("GET", path);
    let request =
        last_event_id.into_iter().fold(request, |request, id| request.header("last-event-id", id));
    Events::from_response(request.send().await.unwrap())
}

fn namespaces(events: &[SseEvent]) -> Vec<String> {
    events
        .iter()
        .filter(|event| event.kind == "ensemble")
        .map(|event| event.data["namespace"].as_str().unwrap().to_owned())
        .collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn stream_sends_snapshot_then_resumes_with_changes() {
    let (server, _database) = signed_in().await;
    let url = shared_ensemble_path(&server).await;
    let namespace = url.split('/').nth(3).unwrap();
    let ci = api_client(&server, "viewer", &format!("test/{namespace}")).await;
    server
        .wait_until("the ensemble is serving", async || ci.get(&url).await.1["health"] == "serves")
        .await;
    let mut stream = watch(&ci, "/events/ensembles", None).await;
    let first = stream.next_batch().await;
    assert_eq!(namespaces(&first), [namespace]);
    assert_eq!(first[0].data["health"], "serves");
    let id = first.last().unwrap().id.clone().unwrap();
    let mut resumed = watch(&ci, "/events/ensembles", Some(&id)).await;
    let mut before = first[0].data.clone();
    // Other tests may connect to the ensemble, which changes its client count.
    while let Some(changed) = resumed.next(Duration::from_millis(1_500)).await {
        assert_eq!(changed.kind, "ensemble", "the stream resumes without a reset");
        assert_ne!(changed.data, before, "no event is sent twice");
        before = changed.data;
    }
    for unknown_id in ["1-2-3", "nonsense", &id.replace('-', "+")] {
        let events = watch(&ci, "/events/ensembles", Some(unknown_id)).await.next_batch().await;
        assert_eq!(
            (events[0].kind.as_str(), namespaces(&events).len()),
            ("reset", 1),
            "{unknown_id}: an unknown event ID resets the stream"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn stream_follows_permission_changes() {
    let (server, _database) = signed_in_to(Members::shared().await.cluster()).await;
    let url = shared_ensemble_path(&server).await;
    let scope = url.trim_start_matches("/ensembles/").trim_end_matches("/zk").to_owned();
    let services = &server.app.services;
    let admin = actor::admin("admin");
    let mei = signed_in_user(&server, "mei", "viewer", &scope).await;
    let form = [("name", "hers"), ("role", "viewer"), ("scope", scope.as_str()), ("days", "1")];
    let page = mei.post("/access/tokens", &form).await.text().await.unwrap();
    let client =
        ApiClient::new(&server.url, &format!("mng_{}", &page.split("mng_").nth(1).unwrap()[..43]));
    let mut stream = watch(&client, "/events/ensembles", None).await;
    let id = stream.next_batch().await.last().unwrap().id.clone().unwrap();

    let binding: BindingId = {
        let users = services.access().list_users(&admin, &Default::default()).await.unwrap().rows;
        users.into_iter().find(|row| row.name == "mei").unwrap().bindings.remove(0).id
    };
    services.access().unbind_role(&admin, &binding).await.unwrap();
    let gone = stream.next(EVENT_TIMEOUT).await.expect("an open stream reports the removal");
    assert_eq!(
        (gone.kind.as_str(), format!("test/{}", gone.data["namespace"].as_str().unwrap())),
        ("gone", scope.clone())
    );
    let reset = watch(&client, "/events/ensembles", Some(&id))
        .await
        .next(EVENT_TIMEOUT)
        .await
        .expect("a resumed stream gets an event");
    assert_eq!(reset.kind, "reset");

    services.access().bind_role(&admin, &mei.id, "viewer", &scope).await.unwrap();
    let restored = stream
        .next(EVENT_TIMEOUT)
        .await
        .expect("an ensemble that is visible again is sent, even if unchanged");
    assert_eq!(restored.kind, "ensemble");
}

#[tokio::test(flavor = "multi_thread")]
async fn operation_stream_resumes_and_ends_with_204() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (server, _database) = signed_in_to(ensemble.cluster()).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let ci = api_client(&server, "operator", &format!("test/{}", ensemble.namespace)).await;
    let mut fleet = watch(&ci, "/events/ensembles", None).await;
    fleet.next_batch().await;
    let id = start_operation(services, &name, menagerie_model::actions::intent::Intent::RESTART)
        .await
        .unwrap();
    let mut event =
        fleet.next(EVENT_TIMEOUT).await.expect("the stream reports the running operation");
    while event.data["operation"].is_null() {
        event = fleet.next(EVENT_TIMEOUT).await.expect("the stream reports the running operation");
    }
    assert_eq!(event.data["operation"], id.0.as_str());

    let path = format!("/operations/{id}/events");
    let mut events: Vec<SseEvent> = Vec::new();
    let mut stream = watch(&ci, &path, None).await;
    for _ in 0..2 {
        events.push(stream.next(EVENT_TIMEOUT).await.unwrap());
    }
    drop(stream);
    let mut stream = watch(&ci, &path, events[1].id.as_deref()).await;
    while let Some(next) = stream.next(Duration::from_secs(60)).await {
        events.push(next);
    }
    assert!(
        events.windows(2).all(|pair| pair[0].data != pair[1].data),
        "no event is sent twice, even after a reconnect"
    );
    assert_eq!(events.last().unwrap().data["state"], "succeeded");
    let after_end = ci
        .request("GET", &path)
        .header("last-event-id", events.last().unwrap().id.as_deref().unwrap())
        .send()
        .await
        .unwrap();
    assert_eq!(after_end.status(), 204, "a browser that reconnects after the end is told to stop");
    wait_for_end(services, &id, 10).await;
}

async fn start_with_limits(
    cluster: ClusterConfig,
    limits: LimitsConfig,
) -> (TestServer, TestDatabase) {
    let database = TestDatabase::new().await;
    let probe =
        ProbeConfig { srvr_interval_ms: 50, mntr_interval_ms: 50, ..ProbeConfig::default() };
    let server =
        TestServer::start(Config { limits, probe, ..config(&database.url(), vec![cluster]) }).await;
    server.sign_in().await;
    (server, database)
}

#[tokio::test(flavor = "multi_thread")]
async fn streams_are_limited_per_account() {
    let (server, _database) = start_with_limits(
        offline_cluster(),
        LimitsConfig { streams: 3, ..LimitsConfig::default() },
    )
    .await;
    let ci = api_client(&server, "viewer", "*").await;
    let open = async || ci.request("GET", "/events/ensembles").send().await.unwrap();
    let mut streams = vec![open().await, open().await, open().await];
    let refused = open().await;
    assert_eq!(refused.headers()["retry-after"], "10");
    let (status, problem) = status_and_json(refused).await;
    assert_eq!((status, problem["kind"].as_str()), (429, Some("too_many_streams")), "{problem}");
    assert_eq!(
        server.get("/events/panel").await.status(),
        429,
        "an account's page and API streams share one limit"
    );
    let other = signed_in_user(&server, "mei", "viewer", "*").await;
    assert_eq!(other.get("/events/panel").await.status(), 200, "other accounts are unaffected");
    streams.pop();
    server.wait_until("a slot is free", async || open().await.status() == 200).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn stalled_stream_is_closed_and_frees_slot() {
    let (server, _database) = start_with_limits(
        Members::shared().await.cluster(),
        LimitsConfig { stalled_s: 2, ..LimitsConfig::default() },
    )
    .await;
    let page = format!("/events{}", shared_ensemble_path(&server).await);
    let active = server.get(&page).await;
    tokio::spawn(async move { active.bytes_stream().for_each(|_| async {}).await });
    let address: SocketAddr = server.url.trim_start_matches("http://").parse().unwrap();
    let cookie = server.jar.cookies(&server.url.parse().unwrap()).unwrap();
    let request = format!(
        "GET {page} HTTP/1.1\r\nhost: {address}\r\ncookie: {}\r\n\r\n",
        cookie.to_str().unwrap()
    );
    let mut stalled = Vec::new();
    for _ in 0..10 {
        stalled.push(stalled_client::connect(address, &request).await);
    }
    let streams = &server.app.services.streams;
    server.wait_until("all streams are open", async || streams.open_count() == 11).await;
    // The page's stream keeps sending counters. Once the socket buffers are full, the server stops
    // producing events for the stalled clients and then disconnects them.
    wait_until("the stalled streams are closed", 120, async || streams.open_count() == 1).await;
    assert_eq!(server.get("/ui/get_viewer").await.status(), 200);
}
