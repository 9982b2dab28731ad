//! Tests with an API server that is disconnected, hangs or denies access. The cluster reports when it became unreachable, keeps its cache
//! and recovers automatically.

use std::{path::PathBuf, sync::Arc, time::Duration};

use menagerie_core::config::Route;
use menagerie_kubernetes::Cluster;
use tempfile::NamedTempFile;
use tokio::{task::JoinHandle, time::Instant};

use crate::support::{
    api_wire::wired_kubeconfig,
    identity::{Identity, changed_kubeconfig},
    kube::{Site, watched},
    member_wire::{Mode, Wire},
};

/// An ensemble with no members, which is enough for discovery.
const OPTED_IN: &str = include_str!("../fixtures/opted_in.yaml");

async fn over_a_wire() -> (Wire, Arc<Cluster>, JoinHandle<()>, NamedTempFile) {
    let (wire, file) = wired_kubeconfig().await;
    let (cluster, watching) = watched(PathBuf::from(file.path()), Route::Auto, None).await;
    (wire, cluster, watching, file)
}

async fn sees(site: &Site, cluster: &Cluster, replicas: u16) {
    let what = format!("{replicas} desired members");
    let now = menagerie_model::Timestamp::from_ms(0);
    let seen = async || cluster.observe(&site.namespace, "zk-opted", now).pop().filter(|seen| seen.replicas == replicas).map(drop);
    site.until(&what, seen).await;
}

#[tokio::test]
async fn disconnected_cluster_keeps_cache_and_recovers() {
    let site = Site::new(Route::Auto).await;
    site.write(OPTED_IN).await;
    let (wire, cluster, _watching, _kubeconfig) = over_a_wire().await;
    sees(&site, &cluster, 0).await;
    site.until("readiness", async || cluster.state().ready.then_some(())).await;
    assert_eq!(cluster.silent_since(), None);

    wire.becomes(Mode::Cut);
    site.until("the cluster is unreachable", async || cluster.silent_since()).await;
    site.write(&OPTED_IN.replace("zk-opted", "zk-later")).await;
    assert!(!cluster.observe(&site.namespace, "zk-opted", menagerie_model::Timestamp::from_ms(0)).is_empty(), "the cache was lost");

    wire.becomes(Mode::Whole);
    site.until("the cluster is reachable", async || cluster.silent_since().is_none().then_some(())).await;
    let later = cluster.observe(&site.namespace, "zk-later", menagerie_model::Timestamp::from_ms(0)).pop();
    assert!(later.is_some(), "a change during the outage was missed");
    site.remove().await;
}

#[tokio::test]
async fn stalled_watches_restart_within_a_minute() {
    let site = Site::new(Route::Auto).await;
    site.write(OPTED_IN).await;
    let (wire, cluster, _watching, _kubeconfig) = over_a_wire().await;
    sees(&site, &cluster, 0).await;
    site.until("readiness", async || cluster.state().ready.then_some(())).await;
    wire.forgets();
    let forgotten_at = Instant::now();
    site.write(&OPTED_IN.replace("zk-opted", "zk-later")).await;
    let sees_later = || !cluster.observe(&site.namespace, "zk-later", menagerie_model::Timestamp::from_ms(0)).is_empty();
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert!(!sees_later(), "the proxy still forwards stalled connections");
    while !sees_later() {
        assert!(forgotten_at.elapsed() < Duration::from_mins(1), "the stalled watch was not restarted");
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    site.remove().await;
}

#[tokio::test]
async fn hanging_cluster_is_unreachable() {
    let site = Site::new(Route::Auto).await;
    let (wire, cluster, _watching, _kubeconfig) = over_a_wire().await;
    site.until("readiness", async || cluster.state().ready.then_some(())).await;
    wire.becomes(Mode::Hang);
    site.until("the cluster is unreachable", async || cluster.silent_since()).await;
    wire.becomes(Mode::Whole);
    site.until("the cluster is reachable", async || cluster.silent_since().is_none().then_some(())).await;
    site.remove().await;
}

#[tokio::test]
async fn unreachable_cluster_does_not_block_startup() {
    let nobody = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let file = changed_kubeconfig(|access| access.clusters[0].cluster.as_mut().unwrap().server = Some(format!("https://{nobody}")));
    let started_at = Instant::now();
    let (cluster, watching) = watched(PathBuf::from(file.path()), Route::Auto, None).await;
    while cluster.silent_since().is_none() {
        assert!(started_at.elapsed() < Duration::from_secs(60), "the cluster was never marked unreachable");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert!(!cluster.state().ready);
    watching.abort();
}

#[tokio::test]
async fn forbidden_kind_does_not_affect_other_watches() {
    let site = Site::new(Route::Auto).await;
    site.write(OPTED_IN).await;
    let reader = Identity::new(&site.client, &site.namespace).await.may_read_a_part().await;
    let (cluster, watching) = watched(reader.kubeconfig.path().into(), Route::Auto, None).await;
    sees(&site, &cluster, 0).await;
    site.until("readiness without events and budgets", async || cluster.state().ready.then_some(())).await;
    assert_eq!(cluster.silent_since(), None);
    watching.abort();
    reader.remove().await;
    site.remove().await;
}
