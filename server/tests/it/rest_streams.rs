//! Event streams for API clients send complete rows, with no duplicates or gaps across a reconnect. The number of streams is limited, and
//! stalled ones are closed.

use std::net::SocketAddr;

use futures::StreamExt;
use menagerie_core::config::{Config, LimitsConfig, ProbeConfig};
use menagerie_model::access::BindingId;
use reqwest::cookie::CookieStore;
use tokio::time::Duration;

use crate::support::{
    actor,
    ensemble::TestEnsemble,
    events::{Events, Told},
    members::Members,
    operations::{ask, ended, serves, until},
    panel::{TestPanel, config, known, signed_in, signed_in_to, test_cluster},
    people::{Program, program, somebody, told},
    postgres::TestDatabase,
    silent,
};

const SOON: Duration = Duration::from_secs(5);

async fn watch(ci: &Program, path: &str, last: Option<&str>) -> Events {
    let request = ci.ask("GET", path);
    let request = last.into_iter().fold(request, |request, id| request.header("last-event-id", id));
    Events::of(request.send().await.unwrap())
}

fn namespaces(told: &[Told]) -> Vec<String> {
    told.iter().filter(|told| told.kind == "ensemble").map(|told| told.data["namespace"].as_str().unwrap().to_owned()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn stream_sends_snapshot_then_resumes_with_changes() {
    let (panel, _database) = signed_in().await;
    let address = known(&panel).await;
    let namespace = address.split('/').nth(3).unwrap();
    let ci = program(&panel, "viewer", &format!("test/{namespace}")).await;
    panel.until("the ensemble is serving", async || ci.get(&address).await.1["health"] == "serves").await;
    let mut stream = watch(&ci, "/events/ensembles", None).await;
    let first = stream.bundle().await;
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
    for foreign in ["1-2-3", "nonsense", &id.replace('-', "+")] {
        let all = watch(&ci, "/events/ensembles", Some(foreign)).await.bundle().await;
        assert_eq!((all[0].kind.as_str(), namespaces(&all).len()), ("reset", 1), "{foreign}: an unknown event ID resets the stream");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn stream_follows_permission_changes() {
    let (panel, _database) = signed_in().await;
    let address = known(&panel).await;
    let scope = address.trim_start_matches("/ensembles/").trim_end_matches("/zk").to_owned();
    let (services, admin) = (&panel.panel.services, actor::admin("admin"));
    let mei = somebody(&panel, "mei", "viewer", &scope).await;
    let form = [("name", "hers"), ("role", "viewer"), ("scope", scope.as_str()), ("days", "1")];
    let page = mei.post("/access/tokens", &form).await.text().await.unwrap();
    let hers = Program::with(&panel.url, &format!("mng_{}", &page.split("mng_").nth(1).unwrap()[..43]));
    let mut stream = watch(&hers, "/events/ensembles", None).await;
    let id = stream.bundle().await.last().unwrap().id.clone().unwrap();

    let binding: BindingId = {
        let people = services.list_people(&admin, &Default::default()).await.unwrap().rows;
        people.into_iter().find(|row| row.name == "mei").unwrap().bindings.remove(0).id
    };
    services.unbind_role(&admin, &binding).await.unwrap();
    let gone = stream.next(SOON).await.expect("an open stream reports the removal");
    assert_eq!((gone.kind.as_str(), format!("test/{}", gone.data["namespace"].as_str().unwrap())), ("gone", scope.clone()));
    let reset = watch(&hers, "/events/ensembles", Some(&id)).await.next(SOON).await.expect("a resumed stream gets an event");
    assert_eq!(reset.kind, "reset");

    services.bind_role(&admin, &mei.id, "viewer", &scope).await.unwrap();
    let back = stream.next(SOON).await.expect("an ensemble that is visible again is sent, even if unchanged");
    assert_eq!(back.kind, "ensemble");
}

#[tokio::test(flavor = "multi_thread")]
async fn operation_stream_resumes_and_ends_with_204() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (panel, _database) = signed_in_to(ensemble.cluster()).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    serves(services, &name).await;
    let ci = program(&panel, "operator", &format!("test/{}", ensemble.namespace)).await;
    let mut fleet = watch(&ci, "/events/ensembles", None).await;
    fleet.bundle().await;
    let id = ask(services, &name, menagerie_model::plan::Intent::RESTART).await.unwrap();
    let mut held = fleet.next(SOON).await.expect("the stream reports the running operation");
    while held.data["operation"].is_null() {
        held = fleet.next(SOON).await.expect("the stream reports the running operation");
    }
    assert_eq!(held.data["operation"], id.0.as_str());

    let path = format!("/operations/{id}/events");
    let mut told: Vec<Told> = Vec::new();
    let mut stream = watch(&ci, &path, None).await;
    for _ in 0..2 {
        told.push(stream.next(SOON).await.unwrap());
    }
    drop(stream);
    let mut stream = watch(&ci, &path, told[1].id.as_deref()).await;
    while let Some(next) = stream.next(Duration::from_secs(60)).await {
        told.push(next);
    }
    assert!(told.windows(2).all(|pair| pair[0].data != pair[1].data), "no event is sent twice, even after a reconnect");
    assert_eq!(told.last().unwrap().data["state"], "succeeded");
    let over = ci.ask("GET", &path).header("last-event-id", told.last().unwrap().id.as_deref().unwrap()).send().await.unwrap();
    assert_eq!(over.status(), 204, "a browser that reconnects after the end is told to stop");
    ended(services, &id, 10).await;
}

async fn limited(limits: LimitsConfig) -> (TestPanel, TestDatabase) {
    let database = TestDatabase::new().await;
    let probe = ProbeConfig { srvr_interval_ms: 50, mntr_interval_ms: 50, ..ProbeConfig::default() };
    let panel = TestPanel::start(Config { limits, probe, ..config(&database.url(), vec![Members::shared().await.cluster()]) }).await;
    panel.sign_in().await;
    (panel, database)
}

#[tokio::test(flavor = "multi_thread")]
async fn streams_are_limited_per_account() {
    let (panel, _database) = limited(LimitsConfig { streams: 3, ..LimitsConfig::default() }).await;
    let ci = program(&panel, "viewer", "*").await;
    let open = async || ci.ask("GET", "/events/ensembles").send().await.unwrap();
    let mut held = vec![open().await, open().await, open().await];
    let refused = open().await;
    assert_eq!(refused.headers()["retry-after"], "10");
    let (status, problem) = told(refused).await;
    assert_eq!((status, problem["kind"].as_str()), (429, Some("too_many_streams")), "{problem}");
    assert_eq!(panel.get("/events/panel").await.status(), 429, "an account's page and API streams share one limit");
    let other = somebody(&panel, "mei", "viewer", "*").await;
    assert_eq!(other.get("/events/panel").await.status(), 200, "other accounts are unaffected");
    held.pop();
    panel.until("a slot is free", async || open().await.status() == 200).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn stalled_stream_is_closed_and_frees_slot() {
    let (panel, _database) = limited(LimitsConfig { stalled_s: 2, ..LimitsConfig::default() }).await;
    let page = format!("/events{}", known(&panel).await);
    let read = panel.get(&page).await;
    tokio::spawn(async move { read.bytes_stream().for_each(|_| async {}).await });
    let address: SocketAddr = panel.url.trim_start_matches("http://").parse().unwrap();
    let cookie = panel.jar.cookies(&panel.url.parse().unwrap()).unwrap();
    let request = format!("GET {page} HTTP/1.1\r\nhost: {address}\r\ncookie: {}\r\n\r\n", cookie.to_str().unwrap());
    let mut silent = Vec::new();
    for _ in 0..10 {
        silent.push(silent::reader(address, &request).await);
    }
    let streams = &panel.panel.services.streams;
    panel.until("all streams are open", async || streams.open() == 11).await;
    // The page's stream keeps sending counters. Once the socket buffers are full, the server stops producing events for the stalled clients
    // and then disconnects them.
    until("the stalled streams are closed", 120, async || streams.open() == 1).await;
    assert_eq!(panel.get("/ui/get_viewer").await.status(), 200);
}
