//! Scaling with late or lost reconfig responses, after manual scaling, and with a permanently lost
//! member.

use std::time::Duration;

use kube::api::{ListParams, Patch, PatchParams};
use menagerie_model::{Operation, actions::intent::Intent, operations::StepState, plan::Step};
use serde_json::json;

use crate::support::{
    creation::create,
    ensemble::{NAME, TestEnsemble},
    node::DropResponses,
    operations::{
        assert_succeeded, describe_operation, get_operation, scale_and_wait, start_operation,
        wait_for_end, wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    writer::Writer,
};

/// Returns whether a step that adds or removes voters is running.
fn is_reconfiguring(operation: &Operation) -> bool {
    operation
        .steps
        .iter()
        .any(|record| record.state == StepState::Running && record.step.vote_change().is_some())
}

async fn pod_ips(ensemble: &TestEnsemble) -> Vec<String> {
    let pods = ensemble.pods().list(&ListParams::default()).await.expect("the pods").items;
    pods.into_iter().filter_map(|pod| pod.status?.pod_ip).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn scale_succeeds_despite_lost_reconfig_responses() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    wait_until_healthy(services, &name).await;

    for size in [1, 3] {
        let id = start_operation(services, &name, Intent::Scale { to: size })
            .await
            .expect("the plan is not blocked");
        wait_until("the reconfig is running", 120, async || {
            is_reconfiguring(&get_operation(services, &id).await)
        })
        .await;
        // Drop responses three times in a row, each time long enough for a session to time out.
        for _ in 0..3 {
            let faults: Vec<DropResponses> =
                pod_ips(&ensemble).await.iter().map(|ip| DropResponses::new(ip, 2181)).collect();
            tokio::time::sleep(Duration::from_secs(4)).await;
            drop(faults);
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
        let operation = wait_for_end(services, &id, 240).await;
        assert_succeeded(&operation);
        let status = services.state.statuses.find(&name).expect("the ensemble is known").status;
        assert_eq!(
            (status.quorum.voters, status.replicas),
            (size, size),
            "{}",
            describe_operation(&operation)
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn scale_repairs_manual_scaling_in_both_directions() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    wait_until_healthy(services, &name).await;
    scale_and_wait(services, &name, 5).await;
    let writer = Writer::start(&ensemble.client_address().await).await;

    let scale_manually = async |replicas: u16| {
        let patch = Patch::Merge(json!({"spec": {"replicas": replicas}}));
        ensemble
            .stateful_sets()
            .patch(NAME, &PatchParams::default(), &patch)
            .await
            .expect("replicas are patched");
        let has_scaled = async || ensemble.pod_uids().await.len() == usize::from(replicas);
        wait_until("the pod count matches", 60, has_scaled).await;
    };
    // Back to five: the two members return with their votes and data.
    scale_manually(3).await;
    scale_and_wait(services, &name, 5).await;
    // Down to three: their votes and volumes are removed.
    scale_manually(3).await;
    scale_and_wait(services, &name, 3).await;
    let claims = ensemble.claims().list(&ListParams::default()).await.unwrap().items;
    assert_eq!(claims.len(), 3, "the volumes of members 4 and 5 are gone");
    assert!(writer.accepted() > 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn scale_down_removes_lost_voter_in_same_reconfig() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    wait_until_healthy(services, &name).await;
    // The pod is never recreated, because its claim is stuck on a finalizer that no controller
    // handles.
    let finalizer =
        json!({"metadata": {"finalizers": ["example.org/nobody", "kubernetes.io/pvc-protection"]}});
    ensemble
        .claims()
        .patch("data-zk-2", &PatchParams::default(), &Patch::Merge(finalizer))
        .await
        .expect("the claim");
    ensemble
        .claims()
        .delete("data-zk-2", &Default::default())
        .await
        .expect("the claim is marked for deletion");
    ensemble.pods().delete("zk-2", &Default::default()).await.expect("the pod is deleted");
    let is_lost = async || {
        services.state.statuses.find(&name).is_some_and(|row| row.status.quorum.serving == 2)
    };
    wait_until("the voter is lost", 60, is_lost).await;

    let id = start_operation(services, &name, Intent::Scale { to: 1 })
        .await
        .expect("the others have a quorum");
    let are_voters_removed = async || {
        let operation = get_operation(services, &id).await;
        operation.steps.iter().any(|record| {
            matches!(record.step, Step::TakeVote { .. }) && record.state == StepState::Done
        })
    };
    wait_until("both voters are removed", 120, are_voters_removed).await;
    let clear_finalizers = json!({"metadata": {"finalizers": null}});
    ensemble
        .claims()
        .patch("data-zk-2", &PatchParams::default(), &Patch::Merge(clear_finalizers))
        .await
        .ok();
    let operation = wait_for_end(services, &id, 240).await;
    assert_succeeded(&operation);
    let reconfigs =
        operation.steps.iter().filter(|record| record.step.vote_change().is_some()).count();
    assert_eq!(reconfigs, 1, "{}", describe_operation(&operation));
}
