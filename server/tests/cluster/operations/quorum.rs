//! Restarts preserve the quorum with weighted votes, during concurrent evictions and in a
//! partition.

use std::time::Duration;

use kube::api::EvictParams;
use menagerie_core::observed::CommittedConfig;
use menagerie_model::{
    Health, Operation, Votes,
    actions::{intent::Intent, restart::RestartFact},
    operations::{ControlRequest, FailureReason, OperationState, StepState},
    plan::{Guard, GuardFact, Step},
};
use menagerie_service::Services;

use crate::support::{
    ensemble::{EnsembleOptions, TestEnsemble},
    node::DropRequests,
    operations::{
        admin, assert_succeeded, describe_operation, get_operation, start_operation, wait_for_end,
        wait_for_plan, wait_for_state, wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    writer::Writer,
};

/// Voter 1 has five of seven votes, as in Altinity's ZooKeeper samples. An unweighted count would
/// allow any one member to stop.
#[tokio::test(flavor = "multi_thread")]
async fn restarting_decisive_voter_needs_confirmation() {
    let database = TestDatabase::new().await;
    let options = EnsembleOptions {
        zoo_cfg: include_str!("../../fixtures/weighted.cfg"),
        ..EnsembleOptions::default()
    };
    let ensemble = TestEnsemble::with_options(&test_cluster(), 3, &options).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let status = || services.state.statuses.find(&name).expect("the ensemble is known").status;
    wait_until("the weights are known", 60, async || status().weights.is_some()).await;
    assert_eq!(
        (
            status().health,
            status().quorum.voters,
            status().fault_tolerance(),
            status().critical_voters()
        ),
        (Health::Healthy, 3, Some(0), vec![1])
    );

    // An operation that was planned with equal votes notices the weights before it removes the pod.
    let now = services.clock.now();
    let hosts = (1..=3).map(|myid| (myid, format!("zk-{}.zk-headless", myid - 1))).collect();
    services.state.set_config(
        &name,
        CommittedConfig { at: now, voters: hosts, observers: vec![], votes: Votes::equal(1..=3) },
        now,
    );
    let uids = ensemble.pod_uids().await;
    let id = start_operation(services, &name, Intent::RESTART)
        .await
        .expect("equal votes don't block the plan");
    let writer = Writer::start(&ensemble.client_address().await).await;
    let paused = wait_for_state(services, &id, 120, |operation| {
        operation.row.state == OperationState::Paused
    })
    .await;
    let fact = GuardFact::Restart(RestartFact::QuorumStops { pods: vec!["zk-0".into()] });
    assert_eq!(
        paused.failure,
        Some(FailureReason::GuardFailed { fact: fact.clone() }),
        "{}",
        describe_operation(&paused)
    );
    assert_eq!(ensemble.pod_uids().await[0], uids[0], "the decisive voter was not touched");
    writer.assert_undisturbed();
    drop(writer);
    services
        .operations()
        .control_operation(&admin(), &id, ControlRequest::Abort)
        .await
        .expect("the abort is accepted");
    wait_for_end(services, &id, 30).await;

    // The restart succeeds once the plan warns of the quorum loss and the user confirms it.
    let plan = wait_for_plan(services, &name, &Intent::RESTART).await;
    assert!(plan.guards.contains(&Guard::warns(fact)), "{:?}", plan.guards);
    assert!(
        !plan
            .guards
            .iter()
            .any(|guard| matches!(guard.fact, GuardFact::Restart(RestartFact::WritesPause { .. }))),
        "{:?}",
        plan.guards
    );
    let id = services
        .operations()
        .request(&admin(), &name, Intent::RESTART, "a test wants it", Some(&plan.fingerprint))
        .await
        .expect("confirmed")
        .started()
        .unwrap();
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    wait_until_healthy(services, &name).await;
}

/// Until `syncLimit` has passed, a follower reports its role and the leader counts it, although it
/// can't reach the leader.
#[tokio::test(flavor = "multi_thread")]
async fn restart_waits_for_a_partition_that_no_member_has_noticed() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let status = services.state.statuses.find(&name).expect("the ensemble is known").status;
    let followers: Vec<_> = status
        .members
        .iter()
        .filter(|member| Some(member.myid) != status.single_leader())
        .collect();
    let uids = ensemble.pod_uids().await;

    let partition =
        DropRequests::new(followers[1].facts.as_ref().unwrap().ip.as_ref().unwrap(), 2888);
    let id = start_operation(services, &name, Intent::RestartMember { myid: followers[0].myid })
        .await
        .expect("the polls show no fault");
    let evidence = format!("no session with {}", followers[1].pod);
    let is_named = |operation: &Operation| {
        operation
            .steps
            .iter()
            .flat_map(|record| &record.checks)
            .any(|check| check.evidence.contains(&evidence))
    };
    wait_for_state(services, &id, 60, is_named).await;
    let paused = wait_for_state(services, &id, 180, |operation| {
        operation.row.state == OperationState::Paused
    })
    .await;
    assert_eq!(ensemble.pod_uids().await, uids, "{}", describe_operation(&paused));

    drop(partition);
    let all_serve = async || {
        services.state.statuses.find(&name).is_some_and(|row| row.status.quorum.serving == 3)
    };
    wait_until("the follower is back", 180, all_serve).await;
    services
        .operations()
        .control_operation(&admin(), &id, ControlRequest::Continue)
        .await
        .expect("it may continue");
    assert_succeeded(&wait_for_end(services, &id, 240).await);
}

/// A drain can evict only while all members are Ready, which is between two restarts. The evicted
/// member keeps serving for a while, but must not count towards the quorum.
#[tokio::test(flavor = "multi_thread")]
async fn node_drain_during_restart_keeps_quorum() {
    let database = TestDatabase::new().await;
    let options = EnsembleOptions {
        has_disruption_budget: true,
        pre_stop_delay_s: 5,
        ..EnsembleOptions::default()
    };
    let ensemble = TestEnsemble::with_options(&test_cluster(), 3, &options).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    wait_until_healthy(services, &name).await;
    let id =
        start_operation(services, &name, Intent::RESTART).await.expect("the plan is not blocked");
    let monitor =
        tokio::spawn(assert_two_pods_stay_ready(server.app.services.clone(), ensemble.pods()));

    let restarts = |operation: &Operation| -> Vec<(String, StepState)> {
        let restart = |record: &menagerie_model::operations::StepRecord| match &record.step {
            Step::RestartMember { pod, .. } => Some((pod.clone(), record.state)),
            _ => None,
        };
        operation.steps.iter().filter_map(restart).collect()
    };
    // Evict the last member after the first has restarted, when the second is next in line.
    let order = restarts(&get_operation(services, &id).await);
    let first = order[0].0.clone();
    let drained = order[2].0.clone();
    let uid =
        async || ensemble.pods().get_opt(&first).await.unwrap().and_then(|pod| pod.metadata.uid);
    let before = uid().await;
    wait_until("the first pod is replaced", 120, async || {
        uid().await.is_some_and(|current| Some(current) != before)
    })
    .await;
    let mut refusals = 0;
    while ensemble.pods().evict(&drained, &EvictParams::default()).await.is_err() {
        refusals += 1;
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    let progress = restarts(&get_operation(services, &id).await);
    println!("{drained} was evicted after {refusals} refusals, at {progress:?}");

    // The operation waits for the drained member while it shows progress. On a busy machine it may
    // show none for a long time, and pausing is then correct.
    let settled = wait_for_state(services, &id, 300, |operation| {
        !operation.row.state.is_open() || operation.row.state == OperationState::Paused
    })
    .await;
    if matches!(settled.failure, Some(FailureReason::GuardFailed { .. })) {
        println!("{}", describe_operation(&settled));
        wait_until_healthy(services, &name).await;
        services
            .operations()
            .control_operation(&admin(), &id, ControlRequest::Continue)
            .await
            .expect("the operation can continue");
    }
    let operation = wait_for_end(services, &id, 300).await;
    assert!(!monitor.is_finished(), "{:?}", monitor.await);
    monitor.abort();
    assert_succeeded(&operation);
}

/// Panics if fewer than two of the three pods are ever Ready and not terminating.
async fn assert_two_pods_stay_ready(
    services: Services,
    pods: kube::Api<k8s_openapi::api::core::v1::Pod>,
) {
    while !services.stop.is_cancelled() {
        let pods = pods.list(&kube::api::ListParams::default()).await.expect("the pods").items;
        let is_available = |pod: &&k8s_openapi::api::core::v1::Pod| {
            let conditions =
                pod.status.iter().flat_map(|status| status.conditions.iter().flatten());
            let is_ready = conditions
                .clone()
                .any(|condition| condition.type_ == "Ready" && condition.status == "True");
            pod.metadata.deletion_timestamp.is_none() && is_ready
        };
        let available = pods.iter().filter(is_available).count();
        assert!(available >= 2, "{available} pods are available");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}
