//! Tests with an API server that is disconnected, hangs or denies access. The cluster reports when
//! it became unreachable, keeps its cache and recovers automatically.

use std::{path::PathBuf, sync::Arc, time::Duration};

use futures::future::try_join_all;
use menagerie_core::config::Route;
use menagerie_kubernetes::Cluster;
use tempfile::NamedTempFile;
use tokio::{task::JoinHandle, time::Instant};

use crate::support::{
    api_proxy::proxied_kubeconfig,
    identity::{Identity, changed_kubeconfig},
    kube::{TestNamespace, watch_cluster},
    member_proxy::{MemberProxy, Mode},
};

/// An ensemble with no members, which is enough for discovery.
const OPTED_IN: &str = include_str!("../../fixtures/opted_in.yaml");

async fn watch_through_proxy() -> (MemberProxy, Arc<Cluster>, JoinHandle<()>, NamedTempFile) {
    let (proxy, file) = proxied_kubeconfig().await;
    let (cluster, watch_task) = watch_cluster(PathBuf::from(file.path()), Route::Auto, None).await;
    (proxy, cluster, watch_task, file)
}

async fn wait_for_replicas(env: &TestNamespace, cluster: &Cluster, replicas: u16) {
    let description = format!("{replicas} desired members");
    let now = menagerie_model::Timestamp::from_ms(0);
    let observed = async || {
        cluster
            .observe(&env.namespace, "zk-opted", now)
            .pop()
            .filter(|observed| observed.replicas == replicas)
            .map(drop)
    };
    env.wait_for(&description, observed).await;
}

#[tokio::test]
async fn disconnected_cluster_keeps_cache_and_recovers() {
    let env = TestNamespace::new(Route::Auto).await;
    env.apply(OPTED_IN).await;
    let (proxy, cluster, _watch_task, _kubeconfig) = watch_through_proxy().await;
    wait_for_replicas(&env, &cluster, 0).await;
    env.wait_for("readiness", async || cluster.state().ready.then_some(())).await;
    assert_eq!(cluster.unreachable_since(), None);

    proxy.set_mode(Mode::Cut);
    env.wait_for("the cluster is unreachable", async || cluster.unreachable_since()).await;
    env.apply(&OPTED_IN.replace("zk-opted", "zk-later")).await;
    assert!(
        !cluster
            .observe(&env.namespace, "zk-opted", menagerie_model::Timestamp::from_ms(0))
            .is_empty(),
        "the cache was lost"
    );

    proxy.set_mode(Mode::Forward);
    env.wait_for("the cluster is reachable", async || {
        cluster.unreachable_since().is_none().then_some(())
    })
    .await;
    // A resumed watch delivers its events a moment after it is open.
    env.wait_for("the change during the outage", async || {
        cluster.observe(&env.namespace, "zk-later", menagerie_model::Timestamp::from_ms(0)).pop()
    })
    .await;
    env.remove().await;
}

#[tokio::test]
async fn stalled_watches_restart_within_a_minute() {
    let env = TestNamespace::new(Route::Auto).await;
    env.apply(OPTED_IN).await;
    let (proxy, cluster, _watch_task, _kubeconfig) = watch_through_proxy().await;
    wait_for_replicas(&env, &cluster, 0).await;
    env.wait_for("readiness", async || cluster.state().ready.then_some(())).await;
    // A burst of requests leaves idle connections in the client's pool, which a restarted watch
    // must not get stuck on.
    try_join_all((0..40).map(|_| cluster.fetch_replicas(&env.namespace, "zk-opted")))
        .await
        .unwrap();
    proxy.blackhole_connections();
    let stalled_at = Instant::now();
    env.apply(&OPTED_IN.replace("zk-opted", "zk-later")).await;
    let sees_new_ensemble = || {
        !cluster
            .observe(&env.namespace, "zk-later", menagerie_model::Timestamp::from_ms(0))
            .is_empty()
    };
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert!(!sees_new_ensemble(), "the proxy still forwards stalled connections");
    while !sees_new_ensemble() {
        assert!(
            stalled_at.elapsed() < Duration::from_mins(1),
            "the stalled watch was not restarted"
        );
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    env.remove().await;
}

#[tokio::test]
async fn hanging_cluster_is_unreachable() {
    let env = TestNamespace::new(Route::Auto).await;
    let (proxy, cluster, _watch_task, _kubeconfig) = watch_through_proxy().await;
    env.wait_for("readiness", async || cluster.state().ready.then_some(())).await;
    proxy.set_mode(Mode::Hang);
    env.wait_for("the cluster is unreachable", async || cluster.unreachable_since()).await;
    proxy.set_mode(Mode::Forward);
    env.wait_for("the cluster is reachable", async || {
        cluster.unreachable_since().is_none().then_some(())
    })
    .await;
    env.remove().await;
}

#[tokio::test]
async fn unreachable_cluster_does_not_block_startup() {
    let closed_address = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let file = changed_kubeconfig(|kubeconfig| {
        kubeconfig.clusters[0].cluster.as_mut().unwrap().server =
            Some(format!("https://{closed_address}"))
    });
    let started_at = Instant::now();
    let (cluster, watch_task) = watch_cluster(PathBuf::from(file.path()), Route::Auto, None).await;
    while cluster.unreachable_since().is_none() {
        assert!(
            started_at.elapsed() < Duration::from_secs(60),
            "the cluster was never marked unreachable"
        );
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert!(!cluster.state().ready);
    watch_task.abort();
}

#[tokio::test]
async fn forbidden_kind_does_not_affect_other_watches() {
    let env = TestNamespace::new(Route::Auto).await;
    env.apply(OPTED_IN).await;
    let reader = Identity::new(&env.client, &env.namespace).await.with_partial_read().await;
    let (cluster, watch_task) =
        watch_cluster(reader.kubeconfig.path().into(), Route::Auto, None).await;
    wait_for_replicas(&env, &cluster, 0).await;
    env.wait_for("readiness without events and budgets", async || {
        cluster.state().ready.then_some(())
    })
    .await;
    assert_eq!(cluster.unreachable_since(), None);
    watch_task.abort();
    reader.remove().await;
    env.remove().await;
}
