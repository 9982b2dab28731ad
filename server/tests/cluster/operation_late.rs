//! An ensemble that starts after its create operation timed out is protected like any other: members that lose their volumes never form an
//! empty ensemble.

use k8s_openapi::api::core::v1::{ConfigMap, Pod, ResourceQuota};
use kube::{
    Api, ResourceExt,
    api::{DeleteParams, ListParams, Patch, PatchParams},
};
use menagerie_core::{clock::Clock, config::Config};
use menagerie_model::{
    EnsembleName,
    operation::{OperationState, Trouble},
};
use menagerie_service::Services;
use serde_json::json;

use crate::support::{
    ensemble::TestEnsemble,
    made::create,
    operations::{serves, story, until},
    panel::{TestPanel, config, test_cluster},
    postgres::TestDatabase,
};

/// Limits the number of pods in the namespace, and waits until the quota applies.
async fn room_for(ensemble: &TestEnsemble, pods: u16) {
    let quotas: Api<ResourceQuota> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let quota =
        json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "room"}, "spec": {"hard": {"pods": pods.to_string()}}});
    quotas.patch("room", &PatchParams::apply("a-test"), &Patch::Apply(quota)).await.unwrap();
    let counts = async || {
        let status = quotas.get_status("room").await.unwrap().status.unwrap_or_default();
        status.hard.is_some_and(|hard| hard.get("pods").is_some_and(|hard| hard.0 == pods.to_string()))
    };
    until("the quota applies", 30, counts).await;
}

/// Annotates the StatefulSet, so that its controller retries now instead of backing off.
async fn look_again(ensemble: &TestEnsemble) {
    let at = Clock.now().rfc3339();
    let note = json!({"metadata": {"annotations": {"example.org/looked": at}}});
    ensemble.stateful_sets().patch("zk", &PatchParams::default(), &Patch::Merge(&note)).await.unwrap();
}

fn formed(services: &Services, name: &EnsembleName) -> Option<bool> {
    services.present.observed(name).and_then(|observed| observed.formed)
}

fn serving(services: &Services, name: &EnsembleName) -> u16 {
    services.present.board.find(name).map_or(0, |row| row.status.quorum.serving)
}

#[tokio::test(flavor = "multi_thread")]
async fn late_ensemble_never_forms_quorum_without_data() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let shipped = config(&database.url(), vec![ensemble.cluster()]);
    let operation = menagerie_core::config::OperationConfig { step_timeout_s: 20, ..shipped.operation.clone() };
    let panel = TestPanel::start(Config { operation, ..shipped }).await;
    let (services, name) = (&panel.panel.services, ensemble.name());

    room_for(&ensemble, 1).await;
    let late = create(services, &name, 3).await;
    assert!(late.row.state == OperationState::Failed && matches!(late.trouble, Some(Trouble::TimedOut { .. })), "{}", story(&late));
    assert_eq!(formed(services, &name), Some(false), "one member of three cannot form the ensemble");

    room_for(&ensemble, 3).await;
    look_again(&ensemble).await;
    serves(services, &name).await;
    until("the ensemble is marked as formed", 30, async || formed(services, &name) == Some(true)).await;
    let maps: Api<ConfigMap> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    assert_eq!(maps.get("zk-start").await.unwrap().data.unwrap().get("formed").map(String::as_str), Some("yes"));

    // Delete all pods and two of the volumes. The quota keeps the member that has the data from returning.
    room_for(&ensemble, 2).await;
    for claim in ["data-zk-0", "data-zk-1"] {
        ensemble.claims().delete(claim, &DeleteParams::default()).await.unwrap();
    }
    let before = ensemble.pod_uids().await;
    for pod in ["zk-0", "zk-1", "zk-2"] {
        ensemble.pods().delete(pod, &DeleteParams::default()).await.unwrap();
    }
    // The controller creates the third pod ahead of one whose claim is still terminating.
    let at_once = DeleteParams::default().grace_period(0);
    let again = async || {
        let pods = ensemble.pods().list(&ListParams::default()).await.unwrap().items;
        let is_new = |pod: &&Pod| pod.metadata.uid.as_ref().is_some_and(|uid| !before.contains(uid));
        let mut new: Vec<String> = pods.iter().filter(is_new).map(ResourceExt::name_any).collect();
        if new.iter().any(|pod| pod == "zk-2") {
            drop(ensemble.pods().delete("zk-2", &at_once).await);
        }
        new.sort();
        pods.len() == 2 && new == ["zk-0", "zk-1"]
    };
    until("two empty members exist without the third", 60, again).await;
    let runs = async |pod: &str| {
        let status = ensemble.pods().get(pod).await.unwrap().status.unwrap();
        status.container_statuses.iter().flatten().any(|container| container.started == Some(true))
    };
    until("both containers have started", 90, async || runs("zk-0").await && runs("zk-1").await).await;
    for _ in 0..20 {
        assert_eq!(serving(services, &name), 0, "members without data must not serve");
        tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    }
    assert!(ensemble.claims().get_opt("data-zk-2").await.unwrap().is_some(), "the data is still there");
}
