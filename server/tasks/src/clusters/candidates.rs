//! Identifies workloads whose Kubernetes objects don't show whether they run ZooKeeper. Sends
//! `srvr` to one pod of each, until it has responded once. Those that run ZooKeeper are saved, so
//! the next start lists them at once, even if they are down.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
    time::Duration,
};

use futures::{StreamExt, stream};
use menagerie_core::error::{Error, LogError};
use menagerie_kubernetes::{Candidate, Cluster};
use menagerie_model::Uid;
use menagerie_service::Services;
use menagerie_zookeeper::{four_letter, four_letter::CommandError};
use tokio::{
    sync::Notify,
    time::{Instant, sleep, timeout},
};
use tokio_util::sync::CancellationToken;
use tracing::debug;

use crate::retry;

/// How often to check for candidates.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// The delays before retrying a pod that didn't respond. It may have been starting.
const RETRY_DELAYS: [Duration; 3] =
    [Duration::from_secs(5), Duration::from_secs(60), Duration::from_secs(60)];
const MAX_CONCURRENT_PROBES: usize = 16;
/// How often the confirmed workloads are saved again, so that they don't expire.
const SAVE_INTERVAL: Duration = Duration::from_hours(1);
/// The delay before Postgres is tried again. It may be down, or not migrated yet.
const DATABASE_RETRY_DELAY: Duration = Duration::from_secs(2);

/// The next probe of a workload that hasn't responded.
struct Retry {
    failures: usize,
    at: Instant,
}

/// Probes one cluster's candidates until cancelled.
pub(crate) async fn run(services: Services, cluster: Arc<Cluster>, stop: CancellationToken) {
    let probed = Notify::new();
    let probe = async {
        let mut retries_by_uid = HashMap::new();
        loop {
            sleep(POLL_INTERVAL).await;
            probe_due(&services, &cluster, &mut retries_by_uid, &probed).await;
        }
    };
    // Probes never wait for Postgres.
    let persist = async {
        restore(&services, &cluster).await;
        save_changes(&services, &cluster, &probed).await;
    };
    stop.run_until_cancelled(futures::future::join(probe, persist)).await;
}

async fn restore(services: &Services, cluster: &Cluster) {
    let uids = retry::until_ok(DATABASE_RETRY_DELAY, || {
        services.store.confirmed_workloads(cluster.name())
    })
    .await;
    cluster.restore_confirmed(uids);
}

/// Saves the confirmed workloads once the cluster is listed, and after each probe. Never returns.
async fn save_changes(services: &Services, cluster: &Cluster, probed: &Notify) {
    loop {
        if cluster.is_listing_pods() {
            sleep(POLL_INTERVAL).await;
            continue;
        }
        match services
            .store
            .save_confirmed_workloads(
                cluster.name(),
                &cluster.confirmed_workloads(),
                services.clock.now(),
            )
            .await
        {
            Ok(()) => {
                let _ = timeout(SAVE_INTERVAL, probed.notified()).await;
                // Results come in bursts.
                sleep(POLL_INTERVAL).await;
            }
            Err(error) => {
                debug!("{}", Error::from(error).chain());
                sleep(DATABASE_RETRY_DELAY).await;
            }
        }
    }
}

async fn probe_due(
    services: &Services,
    cluster: &Cluster,
    retries_by_uid: &mut HashMap<Uid, Retry>,
    probed: &Notify,
) {
    let mut due = cluster.candidates();
    let uids: HashSet<&Uid> = due.iter().map(|candidate| &candidate.uid).collect();
    retries_by_uid.retain(|uid, _| uids.contains(uid));
    due.retain(|candidate| {
        retries_by_uid.get(&candidate.uid).is_none_or(|retry| retry.at <= Instant::now())
    });
    let mut probes = stream::iter(due)
        .map(|candidate| async move { (identify(services, cluster, &candidate).await, candidate) })
        .buffer_unordered(MAX_CONCURRENT_PROBES);
    while let Some((answer, candidate)) = probes.next().await {
        debug!(
            set = candidate.name,
            namespace = candidate.target.namespace,
            ?answer,
            "probed a workload for ZooKeeper"
        );
        let failures = retries_by_uid.remove(&candidate.uid).map_or(0, |retry| retry.failures);
        if let (None, Some(&delay)) = (answer, RETRY_DELAYS.get(failures)) {
            retries_by_uid.insert(
                candidate.uid,
                Retry { failures: failures + 1, at: Instant::now() + delay },
            );
        } else {
            cluster.record_probe(&candidate, answer == Some(true));
            probed.notify_one();
        }
    }
}

/// Returns whether the pod responds like a ZooKeeper server, or `None` if it doesn't respond.
async fn identify(services: &Services, cluster: &Cluster, candidate: &Candidate) -> Option<bool> {
    let limit = Duration::from_millis(services.config.probe.timeout_ms);
    let stream = cluster
        .open_stream_within(&candidate.target, limit)
        .await
        .ok_or_debug("could not connect to a member")?;
    match four_letter::srvr(stream, limit).await {
        // ClickHouse Keeper also responds to `srvr`, but identifies itself.
        Ok(_) | Err(CommandError::NotWhitelisted) => Some(true),
        Err(CommandError::InvalidResponse(_) | CommandError::TooLong(_)) => Some(false),
        Err(CommandError::Timeout(_) | CommandError::UnexpectedEof(_) | CommandError::Io(_)) => {
            None
        }
    }
}
