//! Marks each ensemble created by Menagerie as formed, as soon as a majority of its voters is serving under one leader.
//!
//! This is independent of the operation that created it, so an ensemble that came up late is protected too. The mark is written once and
//! restarts no member.

use std::{
    collections::HashMap,
    sync::Arc,
    time::{Duration, Instant},
};

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{Permission, ensemble::driver::Layout};
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::{debug, info};

/// How soon after its first leader an ensemble is protected.
const INTERVAL: Duration = Duration::from_secs(2);
/// The delay before retrying a failed write.
const AGAIN: Duration = Duration::from_secs(60);
/// The permissions without which no request is sent.
const NEEDS: [Permission; 4] = [
    Permission::of("get", "", "configmaps"),
    Permission::of("patch", "", "configmaps"),
    Permission::of("get", "apps", "statefulsets"),
    Permission::of("patch", "apps", "statefulsets"),
];

/// Marks ensembles until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    let mut put_off: HashMap<String, Instant> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
        put_off.retain(|_, at| at.elapsed() < AGAIN);
        let due = |observed: &Arc<ObservedEnsemble>| !put_off.contains_key(&observed.uid) && has_served_unnoted(&services, observed);
        let due: Vec<_> = services.present.all_observed().into_iter().filter(due).collect();
        for observed in due {
            // This covers successful writes too, which take a moment to show in memory.
            put_off.insert(observed.uid.clone(), Instant::now());
            note(&services, &observed).await;
        }
    }
}

fn has_served_unnoted(services: &Services, observed: &ObservedEnsemble) -> bool {
    let serves = || {
        let status = services.present.board.find(&observed.name).map(|row| row.status);
        status.is_some_and(|status| status.uid == observed.uid && status.leader.is_some() && status.quorum.holds())
    };
    observed.layout == Layout::Menagerie && observed.formed != Some(true) && serves()
}

async fn note(services: &Services, observed: &ObservedEnsemble) {
    let name = &observed.name;
    let Some(cluster) = services.clusters.find(&name.cluster) else { return };
    if !cluster.gives(&NEEDS, &name.namespace) {
        return;
    }
    match cluster.mark_formed(name, &observed.uid).await {
        Ok(()) => info!(ensemble.name = %name, "marked `{name}` as formed: no empty ensemble can take its place"),
        Err(error) => debug!(ensemble.name = %name, error = %error, "could not mark `{name}` as formed"),
    }
}
