//! The live state of real ensembles, how quickly it updates, and znode reads. These servers run
//! without Postgres, which reads don't need.

use std::time::Duration;

use k8s_openapi::api::core::v1::Pod;
use kube::{Api, api::DeleteParams};
use menagerie_core::config::Route;
use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, MemberState, Timestamp, ensemble::finding::Finding,
    error::AppError,
};
use menagerie_view::znodes::DisplayMode;
use zookeeper_client::{Acls, Client, CreateMode};

use crate::support::{
    members::{Members, kube_client},
    reader::{Reader, ensemble_name},
};

async fn kill(members: &Members, pod: &str) {
    let pods: Api<Pod> = Api::namespaced(kube_client().await, &members.namespace);
    pods.delete(pod, &DeleteParams::default().grace_period(0)).await.unwrap();
}

fn pod_in_state(status: &EnsembleStatus, state: MemberState) -> String {
    status.members.iter().find(|member| member.state == state).unwrap().pod.clone()
}

#[tokio::test(flavor = "multi_thread")]
async fn status_tracks_pod_loss_and_recovery() {
    let members = Members::start("kill", 3, "3.9.7").await;
    let name = ensemble_name(&members);
    let reader = Reader::start(&members, Route::Auto).await;
    // A member may briefly count a connection that has just closed. If probes counted as clients,
    // the count would never reach zero.
    let is_polled_and_idle =
        |status: &EnsembleStatus| status.data_size.is_some() && status.clients == Some(0);
    let (healthy, _) = reader
        .wait_for_status(&name, "all members are serving, with no clients", |s| {
            s.health == Health::Healthy && is_polled_and_idle(s)
        })
        .await;
    assert_eq!(
        (healthy.quorum.voters, healthy.version.as_deref(), healthy.lag),
        (3, Some("3.9.7"), Some(0))
    );

    kill(&members, &pod_in_state(&healthy, MemberState::Follower)).await;
    let (degraded, elapsed) = reader
        .wait_for_status(&name, "the loss is detected", |status| status.health != Health::Healthy)
        .await;
    println!("the loss was detected after {elapsed:?}");
    assert_eq!(degraded.health, Health::AtRisk);
    let (recovered, _) = reader
        .wait_for_status(&name, "the ensemble recovers", |status| status.health == Health::Healthy)
        .await;

    let since = Timestamp::from_ms(
        recovered
            .members
            .iter()
            .filter_map(|member| member.srvr.as_ref())
            .map(|sample| sample.at.ms())
            .max()
            .unwrap(),
    );
    let mut serving = recovered;
    let mut attempts = 0;
    let without_leader = loop {
        attempts += 1;
        assert!(attempts <= 5, "a member was also unreachable in every attempt");
        kill(&members, &pod_in_state(&serving, MemberState::Leader)).await;
        let (without_leader, elapsed) = reader
            .wait_for_status(&name, "the leader's loss is detected", |status| {
                status.leader.is_none()
            })
            .await;
        println!("the leader's loss was detected after {elapsed:?}");
        // On a busy machine a member may miss its poll. It could be the new leader, so nothing is
        // known yet.
        if !without_leader
            .findings
            .iter()
            .any(|finding| matches!(finding, Finding::MemberUnreachable { .. }))
        {
            break without_leader;
        }
        serving = reader
            .wait_for_status(&name, "the ensemble recovers", |status| {
                status.health == Health::Healthy
            })
            .await
            .0;
    };
    assert!(
        matches!(without_leader.findings[0], Finding::NoLeader),
        "{:?}",
        without_leader.findings
    );
    let (with_leader, _) = reader
        .wait_for_status(&name, "a new leader is elected", |status| status.leader.is_some())
        .await;
    let last_poll_at = with_leader
        .members
        .iter()
        .filter_map(|member| member.srvr.as_ref())
        .map(|sample| sample.at)
        .max()
        .unwrap();
    let leaderless = reader.app.services.state.leaders.stats_since(&name, since, last_poll_at);
    assert!(leaderless.elections >= 1 && leaderless.longest_ms > 0, "{leaderless:?}");
    eprintln!("leaderless for {} ms", leaderless.longest_ms);
    members.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn znode_children_are_paginated() {
    let members = Members::start("znodes", 1, "3.8.6").await;
    let connector = Client::connector().with_session_timeout(Duration::from_secs(60));
    let client = connector.connect(&members.addresses[0].to_string()).await.unwrap();
    let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
    client.create("/solr", br#"{"collection":{"shards":1}}"#, &options).await.unwrap();
    client.create("/solr/docs", b"", &options).await.unwrap();
    for batch in 0..40 {
        let mut writes = client.new_multi_writer();
        for n in 0..500 {
            writes
                .add_create(&format!("/solr/docs/n-{:05}", batch * 500 + n), b"x", &options)
                .unwrap();
        }
        writes.commit().await.unwrap();
    }
    client.create("/blob", &vec![0xfe; 1_000_000], &options).await.unwrap();

    let name = ensemble_name(&members);
    let reader = Reader::start(&members, Route::Auto).await;
    reader
        .wait_for_status(&name, "the ensemble is serving", |status| {
            status.health == Health::Healthy
        })
        .await;
    let first = reader.znode(&name, |query| query.path = "/solr/docs".into()).await.unwrap();
    let last = &first.levels[2];
    assert_eq!(
        (last.total, last.children.len(), last.children[0].name.as_str()),
        (20_000, 200, "n-00000")
    );

    let next = reader
        .znode(&name, |query| (query.path, query.offset) = ("/solr/docs".into(), "19800".into()))
        .await
        .unwrap();
    assert_eq!(next.levels[2].children.last().unwrap().name, "n-19999");
    let filtered = reader
        .znode(&name, |query| (query.path, query.prefix) = ("/solr/docs".into(), "n-1234".into()))
        .await
        .unwrap();
    assert_eq!(filtered.levels[2].total, 10);
    let deep = reader.znode(&name, |query| query.path = "/solr/docs/n-15007".into()).await.unwrap();
    assert!(deep.levels[2].children.iter().any(|child| child.name == "n-15007"));

    let json =
        reader.znode(&name, |query| query.path = "/solr".into()).await.unwrap().data.unwrap();
    assert_eq!((json.form, json.text.lines().count()), (DisplayMode::Json, 5));
    let blob =
        reader.znode(&name, |query| query.path = "/blob".into()).await.unwrap().data.unwrap();
    assert_eq!((blob.form, blob.bytes), (DisplayMode::Hex, 1_000_000));
    assert!(blob.shown_bytes < 100_000);

    let gone = reader.znode(&name, |query| query.path = "/solr/nothing".into()).await;
    assert!(matches!(gone, Err(AppError::NoZnode { .. })), "{gone:?}");
    for malformed in ["solr", "/solr/", "//", "/a/../b", "/\u{0}"] {
        let refused = reader.znode(&name, |query| query.path = malformed.into()).await;
        assert!(matches!(refused, Err(AppError::BadPath { .. })), "{malformed:?}: {refused:?}");
    }
    let unknown_ensemble = reader.znode(&EnsembleName::new("test", "nowhere", "zk"), |_| ()).await;
    assert!(matches!(unknown_ensemble, Err(AppError::NoEnsemble { .. })), "{unknown_ensemble:?}");
    members.remove().await;
}
