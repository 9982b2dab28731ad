//! The Kubernetes Lease allows one operation per ensemble, even if two servers have separate
//! databases or one cluster has two names.

use k8s_openapi::api::coordination::v1::Lease;
use kube::Api;
use menagerie_model::{
    Operation, OperationId,
    actions::intent::Intent,
    operations::{ControlRequest, FailureReason, OperationState},
    plan::GuardFact,
};
use menagerie_service::{Services, operations::OperationService};

use crate::support::{
    ensemble::TestEnsemble,
    operations::{
        admin, assert_succeeded, describe_operation, wait_for_end, wait_for_plan, wait_for_state,
        wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

#[tokio::test(flavor = "multi_thread")]
async fn lease_pauses_second_servers_operation() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let database_a = TestDatabase::new().await;
    let database_b = TestDatabase::new().await;
    let server_a = TestServer::start(config(&database_a.url(), vec![ensemble.cluster()])).await;
    let server_b = TestServer::start(config(&database_b.url(), vec![ensemble.cluster()])).await;
    let services_a = &server_a.app.services;
    let services_b = &server_b.app.services;
    let name = ensemble.name();
    wait_until_healthy(services_a, &name).await;
    wait_until_healthy(services_b, &name).await;
    let plan = wait_for_plan(services_a, &name, &Intent::RESTART).await;
    let other_plan = wait_for_plan(services_b, &name, &Intent::RESTART).await;
    assert_eq!(plan.fingerprint, other_plan.fingerprint);

    let cx = admin();
    let confirm = |services| {
        OperationService::request(
            Services::operations(services),
            &cx,
            &name,
            Intent::RESTART,
            "CHG-1",
            Some(&plan.fingerprint),
        )
    };
    let (id, second_id) = tokio::join!(confirm(services_a), confirm(services_b));
    let id = id.expect("the request is accepted").started().unwrap();
    let second_id = second_id.expect("the second request is accepted").started().unwrap();
    let lost_race = async |services: &Services, id: &OperationId| {
        let is_decided = |operation: &Operation| {
            operation.row.done > 0 || operation.row.state == OperationState::Paused
        };
        wait_for_state(services, id, 60, is_decided).await.row.state == OperationState::Paused
    };
    let (id, first, second_id, second) = if lost_race(services_a, &id).await {
        (second_id, services_b, id, services_a)
    } else {
        (id, services_a, second_id, services_b)
    };
    let lease_held = GuardFact::LeaseHeldByOther { holder: id.0.clone() };
    let paused = wait_for_state(second, &second_id, 60, |operation| {
        operation.row.state == OperationState::Paused
    })
    .await;
    assert_eq!(
        paused.failure,
        Some(FailureReason::GuardFailed { fact: lease_held.clone() }),
        "{}",
        describe_operation(&paused)
    );
    second
        .operations()
        .control_operation(&cx, &second_id, ControlRequest::Abort)
        .await
        .expect("the abort is accepted");
    wait_until("the Lease blocks the second server's plan", 20, async || {
        second.actions().plan(&cx, &name, &Intent::RESTART).await.unwrap().blocker()
            == Some(&lease_held)
    })
    .await;

    assert_succeeded(&wait_for_end(first, &id, 180).await);
    wait_for_plan(second, &name, &Intent::RESTART).await;
    let leases: Api<Lease> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let lease = leases.get("menagerie-zk").await.expect("the Lease remains for the next operation");
    assert_eq!(lease.spec.and_then(|spec| spec.holder_identity), None);
    assert_eq!(
        lease.metadata.owner_references.map(|owners| owners[0].kind.clone()).as_deref(),
        Some("StatefulSet")
    );
}
