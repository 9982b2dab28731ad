//! Identifies workloads whose Kubernetes objects don't show whether they run ZooKeeper. Sends `srvr` to one pod of each, until it has
//! responded once.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::Duration,
};

use futures::{StreamExt, stream};
use menagerie_kubernetes::{Candidate, Cluster};
use menagerie_service::Services;
use menagerie_zookeeper::{four_letter, four_letter::CommandError};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tracing::debug;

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

/// Probes one cluster's candidates until cancelled.
pub(crate) async fn run(services: Arc<Services>, cluster: Arc<Cluster>, stop: CancellationToken) {
    let mut retries_by_uid = HashMap::new();
    stop.run_until_cancelled(async {
        loop {
            sleep(POLL_INTERVAL).await;
            probe_due(&services, &cluster, &mut retries_by_uid).await;
        }
    })
    .await;
}

async fn probe_due(services: &Services, cluster: &Cluster, retries_by_uid: &mut HashMap<String, Retry>) {
    let mut due = cluster.candidates();
    let uids: HashSet<&String> = due.iter().map(|candidate| &candidate.uid).collect();
    retries_by_uid.retain(|uid, _| uids.contains(uid));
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
