//! Restarts preserve the quorum with weighted votes and during concurrent evictions.

use std::time::Duration;

use kube::api::EvictParams;
use menagerie_core::observed::Committed;
use menagerie_model::{
    Health, Votes,
    operation::{OperationState, OperationWish, StepState, Trouble},
    plan::{Guard, GuardFact, Intent, Step},
};
use menagerie_service::Services;

use crate::support::{
    ensemble::{Shape, TestEnsemble},
    operations::{admin, ask, ended, planned, read, serves, story, succeeded, until, until_state},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
    writer::Writer,
};

/// Voter 1 has five of seven votes, as in Altinity's ZooKeeper samples. An unweighted count would allow any one member to stop.
#[tokio::test(flavor = "multi_thread")]
async fn restarting_decisive_voter_needs_confirmation() {
    let database = TestDatabase::new().await;
    let shape = Shape { zoo_cfg: include_str!("../fixtures/weighted.cfg"), ..Shape::default() };
    let ensemble = TestEnsemble::shaped(&test_cluster(), 3, &shape).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    serves(services, &name).await;
    let status = || services.present.board.find(&name).expect("the ensemble is known").status;
    until("the weights are known", 60, async || status().weights.is_some()).await;
    assert_eq!((status().health, status().quorum.voters, status().survives(), status().decisive()), (Health::Serves, 3, Some(0), vec![1]));

    // An operation that was planned with equal votes notices the weights before it removes the pod.
    let now = services.clock.now();
    let hosts = (1..=3).map(|myid| (myid, format!("zk-{}.zk-headless", myid - 1))).collect();
    services.present.told_config(&name, Committed { at: now, voters: hosts, observers: vec![], votes: Votes::equal(1..=3) }, now);
    let uids = ensemble.pod_uids().await;
    let id = ask(services, &name, Intent::RESTART).await.expect("equal votes don't block the plan");
    let writer = Writer::start(&ensemble.client_address().await).await;
    let paused = until_state(services, &id, 120, |operation| operation.row.state == OperationState::Paused).await;
    let fact = GuardFact::QuorumStops { pods: vec!["zk-0".into()] };
    assert_eq!(paused.trouble, Some(Trouble::GuardFailed { fact: fact.clone() }), "{}", story(&paused));
    assert_eq!(ensemble.pod_uids().await[0], uids[0], "the decisive voter was not touched");
    writer.assert_undisturbed();
    drop(writer);
    services.wish(&admin(), &id, OperationWish::Abort).await.expect("the abort is accepted");
    ended(services, &id, 30).await;

    // The restart succeeds once the plan warns of the quorum loss and the user confirms it.
    let plan = planned(services, &name, &Intent::RESTART).await;
    assert!(plan.guards.contains(&Guard::warns(fact)), "{:?}", plan.guards);
    assert!(!plan.guards.iter().any(|guard| matches!(guard.fact, GuardFact::WritesPause { .. })), "{:?}", plan.guards);
    let id = services.request(&admin(), &name, Intent::RESTART, "a test wants it", Some(&plan.fingerprint)).await.expect("confirmed");
    succeeded(&ended(services, &id, 240).await);
    serves(services, &name).await;
}

/// A drain can evict only while all members are Ready, which is between two restarts. The evicted member keeps serving for a while, but
/// must not count towards the quorum.
#[tokio::test(flavor = "multi_thread")]
async fn node_drain_during_restart_keeps_quorum() {
    let database = TestDatabase::new().await;
    let shape = Shape { budget: true, ends_after_s: 5, ..Shape::default() };
    let ensemble = TestEnsemble::shaped(&test_cluster(), 3, &shape).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    serves(services, &name).await;
    let id = ask(services, &name, Intent::RESTART).await.expect("the plan is not blocked");
    let watched = tokio::spawn(fewest_that_go_on(panel.panel.services.clone(), ensemble.pods()));

    let restarts = |operation: &menagerie_model::Operation| -> Vec<(String, StepState)> {
        let restart = |record: &menagerie_model::operation::StepRecord| match &record.step {
            Step::RestartMember { pod, .. } => Some((pod.clone(), record.state)),
            _ => None,
        };
        operation.steps.iter().filter_map(restart).collect()
    };
    // Evict the last member after the first has restarted, when the second is next in line.
    let order = restarts(&read(services, &id).await);
    let (first, drained) = (order[0].0.clone(), order[2].0.clone());
    let uid = async || ensemble.pods().get_opt(&first).await.unwrap().and_then(|pod| pod.metadata.uid);
    let before = uid().await;
    until("the first pod is replaced", 120, async || uid().await.is_some_and(|now| Some(now) != before)).await;
    let mut refused = 0;
    while ensemble.pods().evict(&drained, &EvictParams::default()).await.is_err() {
        refused += 1;
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    let at = restarts(&read(services, &id).await);
    println!("{drained} was evicted after {refused} refusals, at {at:?}");

    // The operation waits for the drained member while it shows progress. On a busy machine it may show none for a long time, and pausing
    // is then correct.
    let rests =
        until_state(services, &id, 300, |operation| !operation.row.state.open() || operation.row.state == OperationState::Paused).await;
    if matches!(rests.trouble, Some(Trouble::GuardFailed { .. })) {
        println!("{}", story(&rests));
        serves(services, &name).await;
        services.wish(&admin(), &id, OperationWish::Continue).await.expect("the operation can continue");
    }
    let operation = ended(services, &id, 300).await;
    assert!(!watched.is_finished(), "{:?}", watched.await);
    watched.abort();
    succeeded(&operation);
}

/// Panics if fewer than two of the three pods are ever Ready and not terminating.
async fn fewest_that_go_on(services: std::sync::Arc<Services>, pods: kube::Api<k8s_openapi::api::core::v1::Pod>) {
    while !services.stop.is_cancelled() {
        let pods = pods.list(&kube::api::ListParams::default()).await.expect("the pods").items;
        let goes_on = |pod: &&k8s_openapi::api::core::v1::Pod| {
            let conditions = pod.status.iter().flat_map(|status| status.conditions.iter().flatten());
            let is_ready = conditions.clone().any(|condition| condition.type_ == "Ready" && condition.status == "True");
            pod.metadata.deletion_timestamp.is_none() && is_ready
        };
        let there = pods.iter().filter(goes_on).count();
        assert!(there >= 2, "{there} pods are available");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}
