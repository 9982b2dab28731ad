//! Preflight checks that a pod can be recreated before it is removed. A failed check blocks the
//! plan, or pauses a running operation.

use k8s_openapi::api::core::v1::{PersistentVolume, Pod, Secret};
use kube::{
    Api,
    api::{DeleteParams, ListParams, Patch, PatchParams, PostParams},
};
use menagerie_model::{
    actions::intent::Intent,
    kubernetes::node::Unschedulable,
    operations::{FailureReason, OperationState},
    plan::{DiffLine, GuardFact, Plan, PlanVerdict, preflight::PreflightFact},
};
use menagerie_service::Services;
use serde_json::{Value, json};

use crate::support::{
    creation::create,
    ensemble::{NAME, TestEnsemble},
    operations::{
        admin, assert_succeeded, describe_operation, get_operation, start_operation, wait_for_plan,
        wait_for_state, wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

async fn plan(services: &Services, ensemble: &TestEnsemble) -> Plan {
    services.actions().plan(&admin(), &ensemble.name(), &Intent::RESTART).await.expect("a plan")
}

/// Waits until the plan is blocked by a matching fact, and returns the plan.
async fn wait_until_blocked(
    services: &Services,
    ensemble: &TestEnsemble,
    predicate: impl Fn(&GuardFact) -> bool,
) -> Plan {
    wait_until("the plan is blocked", 30, async || {
        plan(services, ensemble).await.blocker().is_some_and(&predicate)
    })
    .await;
    plan(services, ensemble).await
}

async fn patch(ensemble: &TestEnsemble, spec: Value) {
    ensemble
        .stateful_sets()
        .patch(NAME, &PatchParams::default(), &Patch::Strategic(json!({"spec": spec})))
        .await
        .expect("a StatefulSet");
}

/// Builds a patch for the ZooKeeper container in the template. It also sets `OnDelete`, so the
/// running pod is not replaced.
fn container_patch(change: Value) -> Value {
    let mut container = json!({"name": "zookeeper"});
    container.as_object_mut().unwrap().extend(change.as_object().unwrap().clone());
    json!({
        "updateStrategy": {"type": "OnDelete", "rollingUpdate": null},
        "template": {"spec": {"containers": [container]}},
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_is_blocked_if_pod_cannot_be_recreated() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    wait_until_healthy(services, &ensemble.name()).await;
    let uids = ensemble.pod_uids().await;
    assert_ne!(
        wait_for_plan(services, &ensemble.name(), &Intent::RESTART).await.verdict,
        PlanVerdict::Blocked
    );

    // The template refers to a Secret that doesn't exist.
    let variable = |name: &str| {
        json!({
            "name": "PASSWORD",
            "valueFrom": {"secretKeyRef": {"name": name, "key": "password"}},
        })
    };
    patch(&ensemble, container_patch(json!({"env": [variable("creds")]}))).await;
    let missing = wait_until_blocked(services, &ensemble, |fact| {
        matches!(fact, GuardFact::Preflight(PreflightFact::ObjectsMissing { .. }))
    })
    .await;
    assert_eq!(
        missing.blocker(),
        Some(&GuardFact::Preflight(PreflightFact::ObjectsMissing {
            objects: vec!["Secret creds".into()]
        }))
    );
    let secrets: Api<Secret> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let creds: Secret = serde_json::from_value(
        json!({"metadata": {"name": "creds"}, "stringData": {"password": "x"}}),
    )
    .unwrap();
    secrets.create(&PostParams::default(), &creds).await.unwrap();
    let unblocked = plan(services, &ensemble).await;
    assert_eq!(unblocked.blocker(), None, "{:?}", unblocked.guards);
    let adds_line = |plan: &Plan, line: &str| {
        plan.writes.iter().any(|write| {
            write
                .lines
                .iter()
                .any(|diff| matches!(diff, DiffLine::Added(text) if text.contains(line)))
        })
    };
    assert!(
        adds_line(&unblocked, "env[PASSWORD]"),
        "the plan shows the difference: {:?}",
        unblocked.writes
    );

    // With a different image, a restart would be an unplanned upgrade.
    let old = "docker.io/local/zookeeper:3.9.7";
    let new = "docker.io/local/zookeeper:3.7.2";
    patch(&ensemble, container_patch(json!({"image": new}))).await;
    let upgrade = wait_until_blocked(services, &ensemble, |fact| {
        matches!(fact, GuardFact::Preflight(PreflightFact::OtherTemplate { .. }))
    })
    .await;
    let image = Some((old.to_owned(), new.to_owned()));
    let fact = GuardFact::Preflight(PreflightFact::OtherTemplate {
        pods: vec!["zk-0".into()],
        image,
        volumes: false,
        owns_template: false,
    });
    assert_eq!(upgrade.blocker(), Some(&fact));
    assert!(adds_line(&upgrade, new));
    patch(&ensemble, container_patch(json!({"image": old}))).await;
    wait_until("restoring the image unblocks the plan", 30, async || {
        plan(services, &ensemble).await.blocker().is_none()
    })
    .await;

    // The volume is bound to a node that no longer exists.
    let volume =
        ensemble.claims().get("data-zk-0").await.unwrap().spec.unwrap().volume_name.unwrap();
    let missing_node = json!({
        "matchExpressions": [{
            "key": "kubernetes.io/hostname",
            "operator": "In",
            "values": ["gone"],
        }],
    });
    let affinity =
        json!({"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [missing_node]}}}});
    Api::<PersistentVolume>::all(ensemble.client.clone())
        .patch(&volume, &PatchParams::default(), &Patch::Merge(&affinity))
        .await
        .unwrap();
    let unschedulable = wait_until_blocked(services, &ensemble, |fact| {
        matches!(fact, GuardFact::Preflight(PreflightFact::PodUnschedulable { .. }))
    })
    .await;
    assert!(
        matches!(
            unschedulable.blocker(),
            Some(GuardFact::Preflight(PreflightFact::PodUnschedulable { pod, fit })) if pod == "zk-0" && fit.reasons == [(Unschedulable::Volume, fit.nodes)]
        ),
        "{:?}",
        unschedulable.guards
    );
    assert_eq!(ensemble.pod_uids().await, uids, "no pod was touched");
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_pauses_when_secret_is_deleted() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    let before = ensemble.pod_uids().await;
    let id =
        start_operation(services, &name, Intent::RESTART).await.expect("the request is accepted");
    let secrets: Api<Secret> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    // Delete the Secret as soon as the first new container has started with it, well before the
    // next member's turn.
    let is_running = async || {
        let pods = ensemble.pods().list(&ListParams::default()).await.unwrap().items;
        let is_new = |pod: &Pod| pod.metadata.uid.as_ref().is_some_and(|uid| !before.contains(uid));
        let is_running = |pod: &Pod| {
            pod.status.iter().flat_map(|status| status.container_statuses.iter().flatten()).any(
                |container| container.state.as_ref().is_some_and(|state| state.running.is_some()),
            )
        };
        pods.iter().any(|pod| is_new(pod) && is_running(pod))
    };
    wait_until("the first member has a new pod", 60, is_running).await;
    let original = secrets.get("zk-super").await.unwrap();
    secrets.delete("zk-super", &DeleteParams::default()).await.unwrap();

    let paused = wait_for_state(services, &id, 120, |operation| {
        operation.row.state == OperationState::Paused
    })
    .await;
    let fact = GuardFact::Preflight(PreflightFact::ObjectsMissing {
        objects: vec!["Secret zk-super".into()],
    });
    assert_eq!(
        paused.failure,
        Some(FailureReason::GuardFailed { fact }),
        "{}",
        describe_operation(&paused)
    );
    let after = ensemble.pod_uids().await;
    assert_eq!(
        after.iter().filter(|uid| !before.contains(uid)).count(),
        1,
        "a pod was removed although it could not be recreated"
    );
    assert_eq!(get_operation(services, &id).await.row.state, OperationState::Paused);

    let restored = Secret {
        metadata: kube::core::ObjectMeta {
            name: Some("zk-super".into()),
            labels: original.metadata.labels,
            annotations: original.metadata.annotations,
            ..Default::default()
        },
        ..original
    };
    secrets.create(&PostParams::default(), &restored).await.unwrap();
    services
        .operations()
        .control_operation(&admin(), &id, menagerie_model::operations::ControlRequest::Continue)
        .await
        .unwrap();
    assert_succeeded(
        &wait_for_state(services, &id, 240, |operation| !operation.row.state.is_open()).await,
    );
}
