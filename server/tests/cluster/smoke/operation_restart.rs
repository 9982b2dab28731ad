//! Restarting an ensemble that Menagerie did not create: one member at a time, leader last, without
//! losing the quorum.

use std::time::Duration;

use menagerie_model::{MemberState, MyId, actions::intent::Intent, plan::Step};

use crate::support::{
    ensemble::TestEnsemble,
    node::RejectConnections,
    operations::{
        assert_succeeded, get_operation, start_operation, wait_for_end, wait_until,
        wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    writer::Writer,
};

#[tokio::test(flavor = "multi_thread")]
async fn restart_keeps_quorum_and_takes_leader_last() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let before = ensemble.pod_uids().await;
    let writer = Writer::start(&ensemble.client_address().await).await;

    let id =
        start_operation(services, &name, Intent::RESTART).await.expect("the plan is not blocked");
    let leader = leader_id(services, &name);
    let monitor =
        tokio::spawn(assert_two_pods_stay_ready(server.app.services.clone(), name.clone()));
    let operation = wait_for_end(services, &id, 180).await;
    assert!(!monitor.is_finished(), "{:?}", monitor.await);
    monitor.abort();
    assert_succeeded(&operation);

    let order: Vec<(MyId, bool)> =
        operation.steps.iter().filter_map(|record| restart_target(&record.step)).collect();
    assert_eq!(order.len(), 3);
    assert_eq!(order[2], (leader, true), "the leader restarts last");
    let after = ensemble.pod_uids().await;
    assert!(before.iter().all(|uid| !after.contains(uid)), "every pod was replaced");
    assert_eq!(operation.elections, 1, "one election, for the leader");
    assert_eq!(writer.sessions(), 1, "the client kept its session");
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());
    assert_eq!(get_operation(services, &id).await.row.done, operation.row.steps);
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_of_the_leader_replaces_only_its_pod() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let before = ensemble.pod_uids().await;
    let writer = Writer::start(&ensemble.client_address().await).await;
    let myid = leader_id(services, &name);

    let id = start_operation(services, &name, Intent::RestartMember { myid })
        .await
        .expect("the plan is not blocked");
    assert_succeeded(&wait_for_end(services, &id, 120).await);

    // Pods are listed by name, which is the order of their IDs.
    let after = ensemble.pod_uids().await;
    let replaced: Vec<MyId> =
        (1..).zip(&before).filter(|(_, uid)| !after.contains(uid)).map(|(myid, _)| myid).collect();
    assert_eq!(replaced, [myid]);
    assert_eq!(writer.sessions(), 1, "the client kept its session");
}

/// A follower that cannot reach the leader responds but doesn't serve. Its new pod has a different
/// IP, which is not blocked.
#[tokio::test(flavor = "multi_thread")]
async fn restart_heals_non_serving_member_first() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let members = || {
        services.state.statuses.find(&name).expect("the ensemble is known").status.members.clone()
    };
    let follower = members()
        .into_iter()
        .find(|member| member.state == MemberState::Follower)
        .expect("a follower");
    let _partition = RejectConnections::new(
        follower.facts.as_ref().and_then(|facts| facts.ip.as_deref()).expect("a pod IP"),
        2888,
    );
    let state = || {
        members().into_iter().find(|member| member.myid == follower.myid).map(|member| member.state)
    };
    wait_until("the follower does not serve", 60, async || {
        state() == Some(MemberState::NotServing)
    })
    .await;

    let id =
        start_operation(services, &name, Intent::RESTART).await.expect("a restart may heal it");
    let operation = wait_for_end(services, &id, 180).await;
    assert_succeeded(&operation);
    let first = operation
        .steps
        .iter()
        .find_map(|record| restart_target(&record.step))
        .expect("members were restarted");
    assert_eq!(first, (follower.myid, false));
    wait_until_healthy(services, &name).await;
}

fn restart_target(step: &Step) -> Option<(MyId, bool)> {
    match step {
        Step::RestartMember { myid, leads: is_leader, .. } => Some((*myid, *is_leader)),
        _ => None,
    }
}

fn leader_id(services: &menagerie_service::Services, name: &menagerie_model::EnsembleName) -> MyId {
    let status = services.state.statuses.find(name).expect("the ensemble is known").status;
    status.members[usize::from(status.leader.expect("it has a leader"))].myid
}

/// Panics if fewer than two of the three pods are ever Ready.
async fn assert_two_pods_stay_ready(
    services: menagerie_service::Services,
    name: menagerie_model::EnsembleName,
) {
    loop {
        let status = services.state.statuses.find(&name).expect("the ensemble is known").status;
        let ready = status
            .members
            .iter()
            .filter(|member| {
                member.facts.as_ref().is_some_and(|facts| facts.ready && !facts.terminating)
            })
            .count();
        assert!(ready >= 2, "{ready} pods are ready");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}
