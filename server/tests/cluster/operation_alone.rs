//! The Kubernetes Lease allows one operation per ensemble, even if two servers have separate databases or one cluster has two names.

use k8s_openapi::api::coordination::v1::Lease;
use kube::Api;
use menagerie_model::{
    Operation, OperationId,
    operation::{OperationState, OperationWish, Trouble},
    plan::{GuardFact, Intent},
};
use menagerie_service::Services;

use crate::support::{
    ensemble::TestEnsemble,
    operations::{admin, ended, planned, serves, story, succeeded, until, until_state},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
};

#[tokio::test(flavor = "multi_thread")]
async fn lease_pauses_second_servers_operation() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let (one, other) = (TestDatabase::new().await, TestDatabase::new().await);
    let one = TestPanel::start(config(&one.url(), vec![ensemble.cluster()])).await;
    let other = TestPanel::start(config(&other.url(), vec![ensemble.cluster()])).await;
    let (one, other, name) = (&one.panel.services, &other.panel.services, ensemble.name());
    serves(one, &name).await;
    serves(other, &name).await;
    let (seen, seen_there) = (planned(one, &name, &Intent::RESTART).await, planned(other, &name, &Intent::RESTART).await);
    assert_eq!(seen.fingerprint, seen_there.fingerprint);

    let cx = admin();
    let confirmed = |services| Services::request(services, &cx, &name, Intent::RESTART, "CHG-1", Some(&seen.fingerprint));
    let (id, late) = tokio::join!(confirmed(one), confirmed(other));
    let (id, late) = (id.expect("the request is accepted"), late.expect("the second request is accepted"));
    let is_late = async |services: &Services, id: &OperationId| {
        let known = |operation: &Operation| operation.row.done > 0 || operation.row.state == OperationState::Paused;
        until_state(services, id, 60, known).await.row.state == OperationState::Paused
    };
    let (id, first, late, second) = if is_late(one, &id).await { (late, other, id, one) } else { (id, one, late, other) };
    let held = GuardFact::HeldElsewhere { holder: id.0.clone() };
    let paused = until_state(second, &late, 60, |operation| operation.row.state == OperationState::Paused).await;
    assert_eq!(paused.trouble, Some(Trouble::GuardFailed { fact: held.clone() }), "{}", story(&paused));
    second.wish(&cx, &late, OperationWish::Abort).await.expect("the abort is accepted");
    until("the Lease blocks the second server's plan", 20, async || {
        second.plan(&cx, &name, &Intent::RESTART).await.unwrap().obstacle() == Some(&held)
    })
    .await;

    succeeded(&ended(first, &id, 180).await);
    planned(second, &name, &Intent::RESTART).await;
    let leases: Api<Lease> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let lease = leases.get("menagerie-zk").await.expect("the Lease remains for the next operation");
    assert_eq!(lease.spec.and_then(|spec| spec.holder_identity), None);
    assert_eq!(lease.metadata.owner_references.map(|owners| owners[0].kind.clone()).as_deref(), Some("StatefulSet"));
}
