//! Identifies workloads whose Kubernetes objects don't show whether they run ZooKeeper. Sends `srvr` to one pod of each, until it has
//! responded once.

use std::{collections::HashMap, sync::Arc, time::Duration};

use futures::{StreamExt, stream};
use menagerie_kubernetes::{Candidate, Cluster};
use menagerie_service::Services;
use menagerie_zookeeper::{four_letter, four_letter::CommandError};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::watch;

/// How often to check for candidates.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// The delays before retrying a pod that didn't respond. It may have been starting.
const RETRY_DELAYS: [Duration; 3] = [Duration::from_secs(5), Duration::from_secs(60), Duration::from_secs(60)];
const MAX_CONCURRENT_PROBES: usize = 16;

/// The next probe of a workload that hasn't responded.
struct Retry {
    failures: usize,
    at: Instant,
}

/// Probes candidates until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    let mut retries_by_uid = HashMap::new();
    stop.run_until_cancelled(async {
        loop {
            sleep(POLL_INTERVAL).await;
            for cluster in services.clusters.iter() {
                probe_cluster(&services, cluster, &mut retries_by_uid).await;
            }
        }
    })
    .await;
}

async fn probe_cluster(services: &Services, cluster: &Cluster, retries_by_uid: &mut HashMap<String, Retry>) {
    let mut due = cluster.candidates();
    due.retain(|candidate| retries_by_uid.get(&candidate.uid).is_none_or(|retry| retry.at <= Instant::now()));
    let mut probes = stream::iter(due)
        .map(|candidate| async move { (identify(services, cluster, &candidate).await, candidate) })
        .buffer_unordered(MAX_CONCURRENT_PROBES);
    while let Some((answer, candidate)) = probes.next().await {
        debug!(set = candidate.name, namespace = candidate.target.namespace, ?answer, "probed a workload for ZooKeeper");
        let failures = retries_by_uid.remove(&candidate.uid).map_or(0, |retry| retry.failures);
        if let (None, Some(&delay)) = (answer, RETRY_DELAYS.get(failures)) {
            retries_by_uid.insert(candidate.uid, Retry { failures: failures + 1, at: Instant::now() + delay });
        } else {
            cluster.record_probe(&candidate, answer == Some(true));
            watch::sync_one(services, cluster, &candidate.target.namespace, &candidate.name);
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
