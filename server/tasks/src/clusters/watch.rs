//! Applies one cluster's watch events to the fleet state.
//!
//! Updates the affected ensembles, or all of them after a relist, an outage or a recovery. Each
//! pass reads only the current state, so a missed event does no harm.

use std::{
    collections::{BTreeSet, HashSet},
    sync::Arc,
    time::Duration,
};

use futures::FutureExt;
use menagerie_kubernetes::{Changed, Cluster};
use menagerie_model::{EnsembleName, ensemble::driver::DriverKind};
use menagerie_service::Services;
use tokio::time::{Instant, interval_at, sleep};
use tokio_util::sync::CancellationToken;

/// How often a full pass repairs anything that events may have missed.
const RESYNC_INTERVAL: Duration = Duration::from_secs(30);
/// How often to check for operator problems that have lasted too long. A stalled object produces no
/// events.
const STALL_CHECK_INTERVAL: Duration = Duration::from_secs(5);
/// How many ensembles the periodic pass updates before it lets changes through, and for how long.
const RESYNC_BATCH: u32 = 20;
const RESYNC_PAUSE: Duration = Duration::from_millis(5);

/// Watches one cluster until cancelled.
pub(crate) async fn run(services: Services, cluster: Arc<Cluster>, stop: CancellationToken) {
    services.state.await_pods(cluster.name(), services.clock.now());
    cluster.set_recreations(&services.recreations.borrow());
    tokio::select! {
        () = stop.cancelled() => {}
        () = cluster.watch(services.clock) => {}
        () = process_changes(&services, &cluster) => {}
    }
}

async fn process_changes(services: &Services, cluster: &Cluster) {
    let every = |period| interval_at(Instant::now() + period, period);
    let mut resyncs = every(RESYNC_INTERVAL);
    let mut stall_checks = every(STALL_CHECK_INTERVAL);
    loop {
        tokio::select! {
            changed = cluster.changed() => match changed {
                Changed::Everything => sync_all(services, cluster),
                Changed::Only(names) => sync_names(services, cluster, &names),
            },
            _ = resyncs.tick() => resync(services, cluster).await,
            _ = stall_checks.tick() => services.state.refresh_operator_problems(cluster.name(), services.clock.now()),
        }
    }
}

pub(crate) fn sync_all(services: &Services, cluster: &Cluster) {
    let now = services.clock.now();
    let unreachable_since = cluster.unreachable_since();
    let is_listing_pods = cluster.is_listing_pods();
    cluster.refresh_all_candidates();
    let mut existing = HashSet::new();
    for observed in cluster.observe_all(now) {
        existing.insert(observed.name.clone());
        services.state.observe(observed, unreachable_since, now);
    }
    if !is_listing_pods {
        services.state.on_pods_listed(cluster.name(), now);
    }
    // Before the first full list an empty cache says nothing about what is gone.
    if cluster.state().ready {
        services.state.retain(cluster.name(), &existing, now);
    }
    services.state.set_unreachable(cluster.name(), unreachable_since, now);
}

/// Does what [`sync_all`] does in batches, and applies changes in between. They would otherwise
/// wait for the whole fleet.
async fn resync(services: &Services, cluster: &Cluster) {
    if !cluster.state().ready {
        return sync_all(services, cluster);
    }
    cluster.refresh_all_candidates();
    let mut existing = HashSet::new();
    // The pass may have read these before they changed, so it neither updates nor removes them.
    let mut changed = HashSet::new();
    for (count, observed) in (1..).zip(cluster.observe_all(services.clock.now())) {
        if !changed.contains(&observed.name) {
            existing.insert(observed.name.clone());
            services.state.observe(observed, cluster.unreachable_since(), services.clock.now());
        }
        if count % RESYNC_BATCH != 0 {
            continue;
        }
        sleep(RESYNC_PAUSE).await;
        match cluster.changed().now_or_never() {
            Some(Changed::Everything) => return sync_all(services, cluster),
            Some(Changed::Only(names)) => {
                sync_names(services, cluster, &names);
                changed.extend(
                    names
                        .iter()
                        .flat_map(|(namespace, name)| possible_names(cluster, namespace, name)),
                );
            }
            None => {}
        }
    }
    existing.extend(changed);
    services.state.retain(cluster.name(), &existing, services.clock.now());
}

fn sync_names(services: &Services, cluster: &Cluster, names: &BTreeSet<(String, String)>) {
    for (namespace, name) in names {
        cluster.refresh_candidate(namespace, name);
        sync_one(services, cluster, namespace, name);
    }
}

/// Updates the fleet state from the objects that currently have this name.
fn sync_one(services: &Services, cluster: &Cluster, namespace: &str, name: &str) {
    let now = services.clock.now();
    let ensembles = cluster.observe(namespace, name, now);
    let existing: HashSet<EnsembleName> =
        ensembles.iter().map(|observed| observed.name.clone()).collect();
    let unreachable_since = cluster.unreachable_since();
    for observed in ensembles {
        services.state.observe(observed, unreachable_since, now);
    }
    for gone in possible_names(cluster, namespace, name).filter(|name| !existing.contains(name)) {
        services.state.remove(&gone, now);
    }
}

/// Returns every name that the ensemble of an object with this name can have.
fn possible_names(
    cluster: &Cluster,
    namespace: &str,
    name: &str,
) -> impl Iterator<Item = EnsembleName> {
    DriverKind::candidate_names(name)
        .map(move |name| EnsembleName::new(cluster.name(), namespace, name))
}
