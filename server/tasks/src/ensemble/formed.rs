//! Marks each ensemble created by Menagerie as formed, as soon as a majority of its voters is
//! serving under one leader.
//!
//! This is independent of the operation that created it, so an ensemble that came up late is
//! protected too. The mark is written once and restarts no member.

use std::{
    collections::HashMap,
    time::{Duration, Instant},
};

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{Permission, Uid, ensemble::driver::ScalingMethod};
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::{debug, info};

/// How soon after its first leader an ensemble is protected.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// The delay before retrying a failed write.
const RETRY_DELAY: Duration = Duration::from_secs(60);
/// The permissions without which no request is sent.
const REQUIRED_PERMISSIONS: [Permission; 4] = [
    Permission::new("get", "", "configmaps"),
    Permission::new("patch", "", "configmaps"),
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
];

/// Marks ensembles until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut attempted: HashMap<Uid, Instant> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(POLL_INTERVAL) => {}
        }
        attempted.retain(|_, at| at.elapsed() < RETRY_DELAY);
        let mut due = services.state.all_observed();
        due.retain(|observed| {
            !attempted.contains_key(&observed.uid) && needs_mark(&services, observed)
        });
        for observed in due {
            // This covers successful writes too, which take a moment to show in memory.
            attempted.insert(observed.uid.clone(), Instant::now());
            mark_formed(&services, &observed).await;
        }
    }
}

fn needs_mark(services: &Services, observed: &ObservedEnsemble) -> bool {
    if observed.scaling != ScalingMethod::Menagerie || observed.formed == Some(true) {
        return false;
    }
    let Some(status) = services.state.statuses.find(&observed.name).map(|row| row.status) else {
        return false;
    };
    status.uid == observed.uid && status.leader.is_some() && status.quorum.has_majority()
}

async fn mark_formed(services: &Services, observed: &ObservedEnsemble) {
    let name = &observed.name;
    let Some(cluster) = services.clusters.find(&name.cluster) else { return };
    if !cluster.has_permissions(&REQUIRED_PERMISSIONS, &name.namespace) {
        return;
    }
    match cluster.mark_formed(name, &observed.uid).await {
        Ok(()) => {
            info!(
                ensemble.name = %name,
                "marked `{name}` as formed: no empty ensemble can take its place"
            )
        }
        Err(error) => {
            debug!(ensemble.name = %name, error = %error, "could not mark `{name}` as formed")
        }
    }
}
