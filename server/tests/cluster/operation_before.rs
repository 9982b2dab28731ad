//! Preflight checks that a pod can be recreated before it is removed. A failed check blocks the plan, or pauses a running operation.

use k8s_openapi::api::core::v1::{PersistentVolume, Pod, Secret};
use kube::{
    Api,
    api::{DeleteParams, ListParams, Patch, PatchParams, PostParams},
};
use menagerie_model::{
    kubernetes::node::Misfit,
    operation::{OperationState, Trouble},
    plan::{DiffLine, GuardFact, Intent, Plan, PlanVerdict},
};
use menagerie_service::Services;
use serde_json::{Value, json};

use crate::support::{
    ensemble::{NAME, TestEnsemble},
    made::create,
    operations::{admin, ask, planned, read, serves, story, succeeded, until, until_state},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
};

async fn plan(services: &Services, ensemble: &TestEnsemble) -> Plan {
    services.plan(&admin(), &ensemble.name(), &Intent::RESTART).await.expect("a plan")
}

/// Waits until the plan is blocked by a matching fact, and returns the plan.
async fn blocked(services: &Services, ensemble: &TestEnsemble, by: impl Fn(&GuardFact) -> bool) -> Plan {
    until("the plan is blocked", 30, async || plan(services, ensemble).await.obstacle().is_some_and(&by)).await;
    plan(services, ensemble).await
}

async fn patch(ensemble: &TestEnsemble, spec: Value) {
    ensemble.stateful_sets().patch(NAME, &PatchParams::default(), &Patch::Strategic(json!({"spec": spec}))).await.expect("a StatefulSet");
}

/// Builds a patch for the ZooKeeper container in the template. It also sets `OnDelete`, so the running pod is not replaced.
fn server(change: Value) -> Value {
    let mut container = json!({"name": "zookeeper"});
    container.as_object_mut().unwrap().extend(change.as_object().unwrap().clone());
    json!({"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}, "template": {"spec": {"containers": [container]}}})
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_is_blocked_if_pod_cannot_be_recreated() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &panel.panel.services;
    serves(services, &ensemble.name()).await;
    let uids = ensemble.pod_uids().await;
    assert_ne!(planned(services, &ensemble.name(), &Intent::RESTART).await.verdict, PlanVerdict::Blocked);

    // The template refers to a Secret that doesn't exist.
    let variable = |name: &str| json!({"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": name, "key": "password"}}});
    patch(&ensemble, server(json!({"env": [variable("creds")]}))).await;
    let missing = blocked(services, &ensemble, |fact| matches!(fact, GuardFact::ObjectsMissing { .. })).await;
    assert_eq!(missing.obstacle(), Some(&GuardFact::ObjectsMissing { objects: vec!["Secret creds".into()] }));
    let secrets: Api<Secret> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let creds: Secret = serde_json::from_value(json!({"metadata": {"name": "creds"}, "stringData": {"password": "x"}})).unwrap();
    secrets.create(&PostParams::default(), &creds).await.unwrap();
    let plan_now = plan(services, &ensemble).await;
    assert_eq!(plan_now.obstacle(), None, "{:?}", plan_now.guards);
    let says = |plan: &Plan, line: &str| {
        plan.writes.iter().any(|write| write.lines.iter().any(|is| matches!(is, DiffLine::Added(text) if text.contains(line))))
    };
    assert!(says(&plan_now, "env[PASSWORD]"), "the plan shows the difference: {:?}", plan_now.writes);

    // With a different image, a restart would be an unplanned upgrade.
    let (old, new) = ("docker.io/local/zookeeper:3.9.4", "docker.io/local/zookeeper:3.7.2");
    patch(&ensemble, server(json!({"image": new}))).await;
    let upgrade = blocked(services, &ensemble, |fact| matches!(fact, GuardFact::OtherTemplate { .. })).await;
    let image = Some((old.to_owned(), new.to_owned()));
    let fact = GuardFact::OtherTemplate { pods: vec!["zk-0".into()], image, volumes: false, ours: false };
    assert_eq!(upgrade.obstacle(), Some(&fact));
    assert!(says(&upgrade, new));
    patch(&ensemble, server(json!({"image": old}))).await;
    until("restoring the image unblocks the plan", 30, async || plan(services, &ensemble).await.obstacle().is_none()).await;

    // The volume is bound to a node that no longer exists.
    let claim = ensemble.claims().get("data-zk-0").await.unwrap().spec.unwrap().volume_name.unwrap();
    let gone = json!({"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["gone"]}]});
    let affinity = json!({"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [gone]}}}});
    Api::<PersistentVolume>::all(ensemble.client.clone()).patch(&claim, &PatchParams::default(), &Patch::Merge(&affinity)).await.unwrap();
    let nowhere = blocked(services, &ensemble, |fact| matches!(fact, GuardFact::NoPlaceFor { .. })).await;
    assert!(
        matches!(nowhere.obstacle(), Some(GuardFact::NoPlaceFor { pod, fit }) if pod == "zk-0" && fit.misfits == [(Misfit::Volume, fit.nodes)]),
        "{:?}",
        nowhere.guards
    );
    assert_eq!(ensemble.pod_uids().await, uids, "no pod was touched");
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_pauses_when_secret_is_deleted() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    succeeded(&create(services, &name, 3).await);
    let before = ensemble.pod_uids().await;
    let id = ask(services, &name, Intent::RESTART).await.expect("the request is accepted");
    let secrets: Api<Secret> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    // Delete the Secret as soon as the first new container has started with it, well before the next member's turn.
    let runs = async || {
        let pods = ensemble.pods().list(&ListParams::default()).await.unwrap().items;
        let is_new = |pod: &Pod| pod.metadata.uid.as_ref().is_some_and(|uid| !before.contains(uid));
        let runs = |pod: &Pod| {
            pod.status
                .iter()
                .flat_map(|status| status.container_statuses.iter().flatten())
                .any(|server| server.state.as_ref().is_some_and(|state| state.running.is_some()))
        };
        pods.iter().any(|pod| is_new(pod) && runs(pod))
    };
    until("the first member has a new pod", 60, runs).await;
    let kept = secrets.get("zk-super").await.unwrap();
    secrets.delete("zk-super", &DeleteParams::default()).await.unwrap();

    let paused = until_state(services, &id, 120, |operation| operation.row.state == OperationState::Paused).await;
    let fact = GuardFact::ObjectsMissing { objects: vec!["Secret zk-super".into()] };
    assert_eq!(paused.trouble, Some(Trouble::GuardFailed { fact }), "{}", story(&paused));
    let now = ensemble.pod_uids().await;
    assert_eq!(now.iter().filter(|uid| !before.contains(uid)).count(), 1, "a pod was removed although it could not be recreated");
    assert_eq!(read(services, &id).await.row.state, OperationState::Paused);

    let again = Secret {
        metadata: kube::core::ObjectMeta {
            name: Some("zk-super".into()),
            labels: kept.metadata.labels,
            annotations: kept.metadata.annotations,
            ..Default::default()
        },
        ..kept
    };
    secrets.create(&PostParams::default(), &again).await.unwrap();
    services.wish(&admin(), &id, menagerie_model::operation::OperationWish::Continue).await.unwrap();
    succeeded(&until_state(services, &id, 240, |operation| !operation.row.state.open()).await);
}
