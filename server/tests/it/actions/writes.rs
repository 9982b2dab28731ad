//! Writes to the API server that are stale, meant for another object, or aimed at an object that
//! Menagerie doesn't own.

mod sizes;

use k8s_openapi::api::core::v1::Namespace;
use kube::{
    Api,
    api::{DeleteParams, PostParams},
};
use menagerie_core::{clock::Clock, config::Route};
use menagerie_kubernetes::{DeleteOutcome, EvictOutcome, WriteError};
use menagerie_model::EnsembleName;
use serde_json::json;

use crate::support::{
    ensemble::{EnsembleOptions, TestEnsemble},
    kube::{TestNamespace, server_kubeconfig, spec, watch_cluster},
    operations::wait_until,
    test_server::test_cluster,
};

#[tokio::test]
async fn stale_writes_and_takeovers_are_conflicts() {
    let env = TestNamespace::cluster_wide(Route::Auto).await;
    let cluster = &env.cluster;
    env.apply(include_str!("../../fixtures/opted_in.yaml")).await;
    // Retry, because the controller may still be updating the new object's status, which makes the
    // resource version stale.
    env.wait_for("a write that is not stale", async || {
        let observed = cluster.fetch_replicas(&env.namespace, "zk-opted").await.unwrap().unwrap();
        cluster
            .set_replicas(&env.namespace, "zk-opted", 1, &observed.resource_version, true)
            .await
            .ok()
    })
    .await;
    assert_eq!(
        cluster.fetch_replicas(&env.namespace, "zk-opted").await.unwrap().unwrap().replicas,
        0,
        "a dry run changed the replica count"
    );

    let stale = cluster.set_replicas(&env.namespace, "zk-opted", 1, "1", false).await;
    assert!(matches!(stale, Err(WriteError::Conflict { .. })), "{stale:?}");
    let gone = cluster.set_replicas(&env.namespace, "nobody", 1, "1", false).await;
    assert!(matches!(gone, Err(WriteError::NotFound { .. })), "{gone:?}");
    let refused = cluster.apply_bundle(&env.name("zk-opted"), &spec(1), Clock.now(), false).await;
    assert!(
        matches!(
            &refused,
            Err(WriteError::Conflict { object, .. }) if object.starts_with("StatefulSet")
        ),
        "{refused:?}"
    );
    assert_eq!(
        cluster.name_conflict(&env.name("zk-opted")).as_deref(),
        Some("StatefulSet zk-opted")
    );

    let mut invalid_spec = spec(1);
    invalid_spec.storage = "much".into();
    let invalid =
        cluster.apply_bundle(&env.name("zk-wrong"), &invalid_spec, Clock.now(), true).await;
    assert!(
        matches!(
            &invalid,
            Err(WriteError::Refused { object, .. }) if object.starts_with("StatefulSet")
        ),
        "{invalid:?}"
    );

    let new_ensemble = EnsembleName::new("test", format!("{}-made", env.namespace), "zk-first");
    assert!(
        cluster
            .render_bundle(&new_ensemble, &spec(1), Clock.now())
            .await
            .iter()
            .any(|write| write.object == format!("Namespace {}", new_ensemble.namespace))
    );
    cluster.apply_bundle(&new_ensemble, &spec(1), Clock.now(), false).await.unwrap();
    env.wait_for("the ensemble in the new namespace", async || {
        cluster.observe(&new_ensemble.namespace, "zk-first", Clock.now()).pop()
    })
    .await;
    Api::<Namespace>::all(env.client.clone())
        .delete(&new_ensemble.namespace, &DeleteParams::default())
        .await
        .unwrap();

    cluster.apply_bundle(&env.name("zk-one"), &spec(1), Clock.now(), false).await.unwrap();
    let observed = env
        .wait_for("the ensemble's pod", async || {
            env.observe_with_pods("zk-one").filter(|observed| !observed.members.is_empty())
        })
        .await;
    let pod = observed.members[0].pod.clone();
    let uid = observed.members[0].facts.as_ref().unwrap().uid.clone();
    let other_uid = "00000000-0000-0000-0000-000000000000";
    assert_eq!(
        cluster.delete_pod(&env.namespace, &pod, &other_uid.into(), false).await.unwrap(),
        DeleteOutcome::Replaced
    );
    assert_eq!(
        cluster.delete_pod(&env.namespace, "zk-one-7", &other_uid.into(), false).await.unwrap(),
        DeleteOutcome::Absent
    );
    assert_eq!(
        cluster.delete_pod(&env.namespace, &pod, &uid, true).await.unwrap(),
        DeleteOutcome::Marked
    );
    assert_eq!(
        env.observe("zk-one").unwrap().members[0].facts.as_ref().unwrap().uid,
        uid,
        "a dry run deleted the pod"
    );
    env.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn eviction_spares_a_pod_with_another_uid() {
    let ensemble = TestEnsemble::with_options(
        &test_cluster(),
        1,
        &EnsembleOptions { has_disruption_budget: true, ..EnsembleOptions::default() },
    )
    .await;
    let (cluster, _watch) =
        watch_cluster(server_kubeconfig(), Route::Auto, Some(&ensemble.namespace)).await;
    // A PodDisruptionBudget doesn't protect a pending pod, so only the UID precondition can block
    // the eviction.
    let pod = json!({
        "metadata": {"name": "waiting"},
        "spec": {"nodeSelector": {"no": "node"}, "containers": [{"name": "a", "image": "a"}]},
    });
    let uid = ensemble
        .pods()
        .create(&PostParams::default(), &serde_json::from_value(pod).unwrap())
        .await
        .unwrap()
        .metadata
        .uid
        .unwrap();
    wait_until("the ensemble is discovered", 60, async || {
        !cluster.observe(&ensemble.namespace, "zk", Clock.now()).is_empty()
    })
    .await;

    let evict = async |uid: &str| {
        cluster.evict_pod(&ensemble.namespace, "zk", "waiting", &uid.into()).await.unwrap()
    };
    assert_eq!(
        evict("00000000-0000-0000-0000-000000000000").await,
        EvictOutcome::Removed(DeleteOutcome::Replaced)
    );
    assert!(ensemble.pods().get("waiting").await.unwrap().metadata.deletion_timestamp.is_none());
    assert_eq!(evict(&uid).await, EvictOutcome::Removed(DeleteOutcome::Marked));
}
