//! Identifies workloads whose Kubernetes objects don't show whether they run ZooKeeper. Sends `srvr` to one pod of each, until it has
//! responded once.

use std::{collections::HashMap, sync::Arc, time::Duration};

use menagerie_kubernetes::{Candidate, Cluster};
use menagerie_service::Services;
use menagerie_zookeeper::{four_letter, four_letter::CommandError};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::watch;

/// How often to check for candidates.
const POLL_INTERVAL: Duration = Duration::from_secs(3);
/// The delay before retrying a pod that didn't respond. It may have been starting.
const RETRY_DELAY: Duration = Duration::from_secs(60);
const MAX_ATTEMPTS: u8 = 3;

/// Probes candidates until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    let mut attempts_by_uid: HashMap<String, (u8, Instant)> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(POLL_INTERVAL) => {}
        }
        for cluster in services.clusters.iter() {
            for candidate in cluster.candidates() {
                let (attempts, since) = attempts_by_uid.get(&candidate.uid).copied().unwrap_or((0, Instant::now()));
                if attempts > 0 && since.elapsed() < RETRY_DELAY {
                    continue;
                }
                let answer = identify(&services, cluster, &candidate).await;
                debug!(set = candidate.name, namespace = candidate.target.namespace, ?answer, "probed a workload for ZooKeeper");
                match answer.or((attempts + 1 >= MAX_ATTEMPTS).then_some(false)) {
                    Some(is_zookeeper) => {
                        attempts_by_uid.remove(&candidate.uid);
                        cluster.record_probe(&candidate, is_zookeeper);
                        watch::sync_one(&services, cluster, &candidate.target.namespace, &candidate.name);
                    }
                    None => drop(attempts_by_uid.insert(candidate.uid, (attempts + 1, Instant::now()))),
                }
            }
        }
    }
}

/// Returns whether the pod responds like a ZooKeeper server, or `None` if it doesn't respond.
async fn identify(services: &Services, cluster: &Cluster, candidate: &Candidate) -> Option<bool> {
    let limit = Duration::from_millis(services.config.probe.timeout_ms);
    let stream = timeout(limit, cluster.open_stream(&candidate.target)).await.ok()?.ok()?;
    match four_letter::srvr(stream, limit).await {
        // ClickHouse Keeper also responds to `srvr`, but identifies itself.
        Ok(_) | Err(CommandError::NotWhitelisted) => Some(true),
        Err(CommandError::InvalidResponse(_) | CommandError::TooLong(_)) => Some(false),
        Err(CommandError::Timeout(_) | CommandError::UnexpectedEof(_) | CommandError::Io(_)) => None,
    }
}
