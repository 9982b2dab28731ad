//! Writes to the API server that are stale, meant for another object, or aimed at an object that Menagerie doesn't own.

mod sizes;

use k8s_openapi::api::core::v1::Namespace;
use kube::{
    Api,
    api::{DeleteParams, PostParams},
};
use menagerie_core::{clock::Clock, config::Route};
use menagerie_kubernetes::{Deleted, Evicted, WriteError};
use menagerie_model::EnsembleName;
use serde_json::json;

use crate::support::{
    ensemble::{Shape, TestEnsemble},
    kube::{Site, panel_kubeconfig, spec, watched},
    operations::until,
    panel::test_cluster,
};

#[tokio::test]
async fn stale_writes_and_takeovers_are_conflicts() {
    let site = Site::among_others(Route::Auto).await;
    let cluster = &site.cluster;
    site.write(include_str!("../fixtures/opted_in.yaml")).await;
    // Retry, because the controller may still be updating the new object's status, which makes the resource version stale.
    site.until("a write that is not stale", async || {
        let seen = cluster.replicas_of(&site.namespace, "zk-opted").await.unwrap().unwrap();
        cluster.set_replicas(&site.namespace, "zk-opted", 1, &seen.resource_version, true).await.ok()
    })
    .await;
    assert_eq!(cluster.replicas_of(&site.namespace, "zk-opted").await.unwrap().unwrap().replicas, 0, "a dry run changed the replica count");

    let stale = cluster.set_replicas(&site.namespace, "zk-opted", 1, "1", false).await;
    assert!(matches!(stale, Err(WriteError::Conflict { .. })), "{stale:?}");
    let gone = cluster.set_replicas(&site.namespace, "nobody", 1, "1", false).await;
    assert!(matches!(gone, Err(WriteError::Gone { .. })), "{gone:?}");
    let refused = cluster.apply_bundle(&site.name("zk-opted"), &spec(1), false).await;
    assert!(matches!(&refused, Err(WriteError::Conflict { object, .. }) if object.starts_with("StatefulSet")), "{refused:?}");
    assert_eq!(cluster.taken(&site.name("zk-opted")).as_deref(), Some("StatefulSet zk-opted"));

    let mut storage = spec(1);
    storage.storage = "much".into();
    let wrong = cluster.apply_bundle(&site.name("zk-wrong"), &storage, true).await;
    assert!(matches!(&wrong, Err(WriteError::Refused { object, .. }) if object.starts_with("StatefulSet")), "{wrong:?}");

    let elsewhere = EnsembleName::new("test", format!("{}-made", site.namespace), "zk-first");
    assert!(cluster.render_bundle(&elsewhere, &spec(1)).iter().any(|write| write.object == format!("Namespace {}", elsewhere.namespace)));
    cluster.apply_bundle(&elsewhere, &spec(1), false).await.unwrap();
    site.until("the ensemble in the new namespace", async || cluster.observe(&elsewhere.namespace, "zk-first", Clock.now()).pop()).await;
    Api::<Namespace>::all(site.client.clone()).delete(&elsewhere.namespace, &DeleteParams::default()).await.unwrap();

    cluster.apply_bundle(&site.name("zk-one"), &spec(1), false).await.unwrap();
    let seen = site.until("the ensemble's pod", async || site.seen_whole("zk-one").filter(|seen| !seen.members.is_empty())).await;
    let (pod, uid) = (seen.members[0].pod.clone(), seen.members[0].facts.clone().unwrap().uid);
    let another = "00000000-0000-0000-0000-000000000000";
    assert_eq!(cluster.delete_pod(&site.namespace, &pod, another, false).await.unwrap(), Deleted::Another);
    assert_eq!(cluster.delete_pod(&site.namespace, "zk-one-7", another, false).await.unwrap(), Deleted::Absent);
    assert_eq!(cluster.delete_pod(&site.namespace, &pod, &uid, true).await.unwrap(), Deleted::Marked);
    assert_eq!(site.seen("zk-one").unwrap().members[0].facts.clone().unwrap().uid, uid, "a dry run deleted the pod");
    site.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn eviction_spares_a_pod_with_another_uid() {
    let ensemble = TestEnsemble::shaped(&test_cluster(), 1, &Shape { budget: true, ..Shape::default() }).await;
    let (cluster, _watch) = watched(panel_kubeconfig(), Route::Auto, Some(&ensemble.namespace)).await;
    // A PodDisruptionBudget doesn't protect a pending pod, so only the UID precondition can block the eviction.
    let pod =
        json!({"metadata": {"name": "waiting"}, "spec": {"nodeSelector": {"no": "node"}, "containers": [{"name": "a", "image": "a"}]}});
    let uid = ensemble.pods().create(&PostParams::default(), &serde_json::from_value(pod).unwrap()).await.unwrap().metadata.uid.unwrap();
    until("the ensemble is discovered", 60, async || !cluster.observe(&ensemble.namespace, "zk", Clock.now()).is_empty()).await;

    let evict = async |uid| cluster.evict_pod(&ensemble.namespace, "zk", "waiting", uid).await.unwrap();
    assert_eq!(evict("00000000-0000-0000-0000-000000000000").await, Evicted::Gone(Deleted::Another));
    assert!(ensemble.pods().get("waiting").await.unwrap().metadata.deletion_timestamp.is_none());
    assert_eq!(evict(&uid).await, Evicted::Gone(Deleted::Marked));
}
