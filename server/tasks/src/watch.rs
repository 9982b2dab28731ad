//! Applies one cluster's watch events to the fleet state.
//!
//! Updates the affected ensembles, or all of them after a relist, an outage or a recovery. Each pass reads only the current state, so a
//! missed event does no harm.

use std::{collections::HashSet, sync::Arc, time::Duration};

use menagerie_kubernetes::{Changed, Cluster};
use menagerie_model::{EnsembleName, ensemble::driver::DriverKind};
use menagerie_service::Services;
use tokio::time::{Instant, interval_at};
use tokio_util::sync::CancellationToken;

/// How often a full pass repairs anything that events may have missed.
const RESYNC_INTERVAL: Duration = Duration::from_secs(30);
/// How often to check for operator problems that have lasted too long. A stalled object produces no events.
const STALL_CHECK_INTERVAL: Duration = Duration::from_secs(5);

/// Watches one cluster until cancelled.
pub(crate) async fn run(services: Arc<Services>, cluster: Arc<Cluster>, stop: CancellationToken) {
    services.state.await_pods(cluster.name(), services.clock.now());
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
        let changed = tokio::select! {
            changed = cluster.changed() => changed,
            _ = resyncs.tick() => Changed::Everything,
            _ = stall_checks.tick() => {
                services.state.refresh_operator_problems(cluster.name(), services.clock.now());
                continue;
            }
        };
        match changed {
            Changed::Everything => sync_all(services, cluster),
            Changed::Only(names) => {
                for (namespace, name) in names {
                    cluster.refresh_candidate(&namespace, &name);
                    sync_one(services, cluster, &namespace, &name);
                }
            }
        }
    }
}

fn sync_all(services: &Services, cluster: &Cluster) {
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

/// Updates the fleet state from the objects that currently have this name.
fn sync_one(services: &Services, cluster: &Cluster, namespace: &str, name: &str) {
    let now = services.clock.now();
    let ensembles = cluster.observe(namespace, name, now);
    let existing: HashSet<EnsembleName> = ensembles.iter().map(|observed| observed.name.clone()).collect();
    let unreachable_since = cluster.unreachable_since();
    for observed in ensembles {
        services.state.observe(observed, unreachable_since, now);
    }
    for gone in DriverKind::candidate_names(name)
        .map(|name| EnsembleName::new(cluster.name(), namespace, name))
        .filter(|name| !existing.contains(name))
    {
        services.state.remove(&gone, now);
    }
}
