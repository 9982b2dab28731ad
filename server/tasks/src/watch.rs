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
const FULL_PASS: Duration = Duration::from_secs(30);
/// How often to check for operator problems that have lasted too long. A stalled object produces no events.
const RIPENING: Duration = Duration::from_secs(5);

/// Watches one cluster until cancelled.
pub(crate) async fn run(services: Arc<Services>, cluster: Arc<Cluster>, stop: CancellationToken) {
    tokio::select! {
        () = stop.cancelled() => {}
        () = cluster.watch(services.clock) => {}
        () = follow(&services, &cluster) => {}
    }
}

async fn follow(services: &Services, cluster: &Cluster) {
    let every = |span| interval_at(Instant::now() + span, span);
    let (mut passes, mut ripening) = (every(FULL_PASS), every(RIPENING));
    loop {
        let changed = tokio::select! {
            changed = cluster.changed() => changed,
            _ = passes.tick() => Changed::Everything,
            _ = ripening.tick() => {
                services.present.ripen(cluster.name(), services.clock.now());
                continue;
            }
        };
        match changed {
            Changed::Everything => everything(services, cluster),
            Changed::These(names) => {
                for (namespace, name) in names {
                    cluster.weigh(&namespace, &name);
                    one(services, cluster, &namespace, &name);
                }
            }
        }
    }
}

fn everything(services: &Services, cluster: &Cluster) {
    let now = services.clock.now();
    let silent_since = cluster.silent_since();
    cluster.weigh_all();
    let mut there = HashSet::new();
    for observed in cluster.observe_all(now) {
        there.insert(observed.name.clone());
        services.present.observe(observed, silent_since, now);
    }
    // Before the first full list an empty cache says nothing about what is gone.
    if cluster.state().ready {
        services.present.keep(cluster.name(), &there, now);
    }
    services.present.silence(cluster.name(), silent_since, now);
}

/// Updates the fleet state from the objects that currently have this name.
pub(super) fn one(services: &Services, cluster: &Cluster, namespace: &str, name: &str) {
    let now = services.clock.now();
    let seen = cluster.observe(namespace, name, now);
    let there: HashSet<EnsembleName> = seen.iter().map(|observed| observed.name.clone()).collect();
    let silent_since = cluster.silent_since();
    for observed in seen {
        services.present.observe(observed, silent_since, now);
    }
    for gone in
        DriverKind::names_from(name).map(|name| EnsembleName::new(cluster.name(), namespace, name)).filter(|name| !there.contains(name))
    {
        services.present.forget(&gone, now);
    }
}
