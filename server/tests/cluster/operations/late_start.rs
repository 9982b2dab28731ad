//! An ensemble that starts after its create operation timed out is protected like any other:
//! members that lose their volumes never form an empty ensemble.

use k8s_openapi::api::core::v1::{ConfigMap, Pod, ResourceQuota};
use kube::{
    Api, ResourceExt,
    api::{DeleteParams, ListParams, Patch, PatchParams},
};
use menagerie_core::{clock::Clock, config::Config};
use menagerie_model::{
    EnsembleName,
    operations::{FailureReason, OperationState},
};
use menagerie_service::Services;
use serde_json::json;

use crate::support::{
    creation::create,
    ensemble::TestEnsemble,
    operations::{describe_operation, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

/// Limits the number of pods in the namespace, and waits until the quota applies. It has a scope,
/// so a plan can't foresee its refusal.
async fn set_pod_quota(ensemble: &TestEnsemble, pods: u16) {
    let quotas: Api<ResourceQuota> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let spec = json!({"hard": {"pods": pods.to_string()}, "scopes": ["NotTerminating"]});
    let quota = json!({
        "apiVersion": "v1",
        "kind": "ResourceQuota",
        "metadata": {"name": "room"},
        "spec": spec,
    });
    quotas.patch("room", &PatchParams::apply("a-test"), &Patch::Apply(quota)).await.unwrap();
    let is_enforced = async || {
        let status = quotas.get_status("room").await.unwrap().status.unwrap_or_default();
        status
            .hard
            .is_some_and(|hard| hard.get("pods").is_some_and(|hard| hard.0 == pods.to_string()))
    };
    wait_until("the quota applies", 30, is_enforced).await;
}

/// Annotates the StatefulSet, so that its controller retries now instead of backing off.
async fn trigger_reconcile(ensemble: &TestEnsemble) {
    let now = Clock.now().rfc3339();
    let patch = json!({"metadata": {"annotations": {"example.org/looked": now}}});
    ensemble
        .stateful_sets()
        .patch("zk", &PatchParams::default(), &Patch::Merge(&patch))
        .await
        .unwrap();
}

fn has_formed(services: &Services, name: &EnsembleName) -> Option<bool> {
    services.state.observed(name).and_then(|observed| observed.formed)
}

fn serving_voters(services: &Services, name: &EnsembleName) -> u16 {
    services.state.statuses.find(name).map_or(0, |row| row.status.quorum.serving)
}

#[tokio::test(flavor = "multi_thread")]
async fn late_ensemble_never_forms_quorum_without_data() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let defaults = config(&database.url(), vec![ensemble.cluster()]);
    let operation = menagerie_core::config::OperationConfig {
        step_timeout_s: 20,
        ..defaults.operation.clone()
    };
    let server = TestServer::start(Config { operation, ..defaults }).await;
    let services = &server.app.services;
    let name = ensemble.name();

    set_pod_quota(&ensemble, 1).await;
    let timed_out = create(services, &name, 3).await;
    assert!(
        timed_out.row.state == OperationState::Failed
            && matches!(timed_out.failure, Some(FailureReason::TimedOut { .. })),
        "{}",
        describe_operation(&timed_out)
    );
    assert_eq!(
        has_formed(services, &name),
        Some(false),
        "one member of three cannot form the ensemble"
    );

    set_pod_quota(&ensemble, 3).await;
    trigger_reconcile(&ensemble).await;
    wait_until_healthy(services, &name).await;
    wait_until("the ensemble is marked as formed", 30, async || {
        has_formed(services, &name) == Some(true)
    })
    .await;
    let config_maps: Api<ConfigMap> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    assert_eq!(
        config_maps.get("zk-start").await.unwrap().data.unwrap().get("formed").map(String::as_str),
        Some("yes")
    );

    // Delete all pods and two of the volumes. The quota keeps the member that has the data from
    // returning.
    set_pod_quota(&ensemble, 2).await;
    for claim in ["data-zk-0", "data-zk-1"] {
        ensemble.claims().delete(claim, &DeleteParams::default()).await.unwrap();
    }
    let before = ensemble.pod_uids().await;
    for pod in ["zk-0", "zk-1", "zk-2"] {
        ensemble.pods().delete(pod, &DeleteParams::default()).await.unwrap();
    }
    // The controller creates the third pod ahead of one whose claim is still terminating.
    let no_grace = DeleteParams::default().grace_period(0);
    let only_empty_members_exist = async || {
        let pods = ensemble.pods().list(&ListParams::default()).await.unwrap().items;
        let is_new =
            |pod: &&Pod| pod.metadata.uid.as_ref().is_some_and(|uid| !before.contains(uid));
        let mut new_pods: Vec<String> =
            pods.iter().filter(is_new).map(ResourceExt::name_any).collect();
        if new_pods.iter().any(|pod| pod == "zk-2") {
            drop(ensemble.pods().delete("zk-2", &no_grace).await);
        }
        new_pods.sort();
        pods.len() == 2 && new_pods == ["zk-0", "zk-1"]
    };
    wait_until("two empty members exist without the third", 60, only_empty_members_exist).await;
    let has_started = async |pod: &str| {
        let status = ensemble.pods().get(pod).await.unwrap().status.unwrap();
        status.container_statuses.iter().flatten().any(|container| container.started == Some(true))
    };
    wait_until("both containers have started", 90, async || {
        has_started("zk-0").await && has_started("zk-1").await
    })
    .await;
    for _ in 0..20 {
        assert_eq!(serving_voters(services, &name), 0, "members without data must not serve");
        tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    }
    assert!(
        ensemble.claims().get_opt("data-zk-2").await.unwrap().is_some(),
        "the data is still there"
    );
}
