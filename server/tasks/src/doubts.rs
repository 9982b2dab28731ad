//! Identifies workloads whose Kubernetes objects don't show whether they run ZooKeeper. Sends `srvr` to one pod of each, until it has
//! responded once.

use std::{collections::HashMap, sync::Arc, time::Duration};

use menagerie_kubernetes::{Cluster, Doubt};
use menagerie_service::Services;
use menagerie_zookeeper::{four_letter, four_letter::AskError};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::watch;

/// How often to check for candidates.
const INTERVAL: Duration = Duration::from_secs(3);
/// The delay before retrying a pod that didn't respond. It may have been starting.
const AGAIN: Duration = Duration::from_secs(60);
const TRIES: u8 = 3;

/// Probes candidates until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    let mut tried: HashMap<String, (u8, Instant)> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
        for cluster in services.clusters.iter() {
            for doubt in cluster.doubts() {
                let (tries, since) = tried.get(&doubt.uid).copied().unwrap_or((0, Instant::now()));
                if tries > 0 && since.elapsed() < AGAIN {
                    continue;
                }
                let answer = ask(&services, cluster, &doubt).await;
                debug!(set = doubt.name, namespace = doubt.place.namespace, ?answer, "probed a workload for ZooKeeper");
                match answer.or((tries + 1 >= TRIES).then_some(false)) {
                    Some(is_zookeeper) => {
                        tried.remove(&doubt.uid);
                        cluster.hear(&doubt, is_zookeeper);
                        watch::one(&services, cluster, &doubt.place.namespace, &doubt.name);
                    }
                    None => drop(tried.insert(doubt.uid, (tries + 1, Instant::now()))),
                }
            }
        }
    }
}

/// Returns whether the pod responds like a ZooKeeper server, or `None` if it doesn't respond.
async fn ask(services: &Services, cluster: &Cluster, doubt: &Doubt) -> Option<bool> {
    let limit = Duration::from_millis(services.config.probe.timeout_ms);
    let stream = timeout(limit, cluster.open(&doubt.place)).await.ok()?.ok()?;
    match four_letter::srvr(stream, limit).await {
        // ClickHouse Keeper also responds to `srvr`, but identifies itself.
        Ok(_) | Err(AskError::NotWhitelisted) => Some(true),
        Err(AskError::Foreign(_) | AskError::TooLong) => Some(false),
        Err(AskError::Silent(_) | AskError::Ended(_) | AskError::Broken(_)) => None,
    }
}
