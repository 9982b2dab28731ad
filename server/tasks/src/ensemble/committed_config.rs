//! Reads each ensemble's committed configuration: on discovery, when it seems to have changed, and
//! before an operation relies on it.
//!
//! Each read opens a ZooKeeper session, so reads are spread out, limited in concurrency, and made
//! only when needed.

use std::{
    collections::HashMap,
    time::{Duration, Instant},
};

use futures::{StreamExt, stream};
use menagerie_core::{error::Error, observed::CommittedConfig};
use menagerie_model::{EnsembleName, EnsembleStatus, MyId, Uid, ensemble::member::PeerType};
use menagerie_service::Services;
use menagerie_zookeeper::config::read_committed;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// How often a batch of due configurations is read. At startup, a thousand ensembles take two
/// minutes.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
const BATCH_SIZE: usize = 8;
/// The maximum number of concurrent ZooKeeper sessions.
const MAX_SESSIONS: usize = 4;
/// The delay before retrying an ensemble in which no member responded.
const RETRY_DELAY: Duration = Duration::from_secs(60);

/// The values whose change suggests that the configuration has changed.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Fingerprint {
    uid: Uid,
    epoch: Option<u32>,
    size: Option<u16>,
    voters: Vec<MyId>,
}

/// The ensemble's fingerprint at its last read, or the time at which that read failed.
enum LastRead {
    Succeeded(Fingerprint),
    Failed(Instant),
}

/// Reads due configurations until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut last_reads: HashMap<EnsembleName, LastRead> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(POLL_INTERVAL) => {}
        }
        let statuses = services.state.statuses.statuses();
        if last_reads.len() > statuses.len() {
            last_reads.retain(|name, _| statuses.iter().any(|status| status.name == *name));
        }
        let mut due: Vec<_> =
            statuses.iter().filter(|status| is_due(status, last_reads.get(&status.name))).collect();
        // Ensembles without a visible leader go first. If a member serves anyway, the others run
        // elsewhere, and there can be no verdict without the configuration.
        due.sort_by_key(|status| status.leader.is_some());
        let due: Vec<EnsembleName> =
            due.into_iter().take(BATCH_SIZE).map(|status| status.name.clone()).collect();
        let reads = stream::iter(due).map(|name| {
            let services = &services;
            async move {
                let succeeded = refresh(services, &name).await;
                (name, succeeded)
            }
        });
        for (name, succeeded) in reads.buffer_unordered(MAX_SESSIONS).collect::<Vec<_>>().await {
            // Take the fingerprint after the read, which may itself have changed the known voters.
            let fingerprint =
                services.state.statuses.find(&name).map(|row| fingerprint(&row.status));
            let last_read = match fingerprint {
                Some(fingerprint) if succeeded => LastRead::Succeeded(fingerprint),
                _ => LastRead::Failed(Instant::now()),
            };
            last_reads.insert(name, last_read);
        }
    }
}

/// Reads and saves the ensemble's configuration. Returns `false` if no member responded.
///
/// A server that has no committed configuration counts as a response. The quorum is then a simple
/// count of members.
pub(crate) async fn refresh(services: &Services, name: &EnsembleName) -> bool {
    let hosts = services.sessions().hosts_of(name).await;
    let response = read_committed(&hosts).await;
    let now = services.clock.now();
    if let Some(Some(config)) = &response {
        let hosts = |role| config.hosts(role);
        let voters = hosts(PeerType::Participant);
        let observers = hosts(PeerType::Observer);
        let committed = CommittedConfig { at: now, voters, observers, votes: config.votes.clone() };
        services.state.set_config(name, committed.clone(), now);
        save(services, name, &committed).await;
    }
    response.is_some()
}

/// Saves the configuration for a replica that starts while no member is reachable. If saving fails,
/// that replica has to query the members.
async fn save(services: &Services, part: &EnsembleName, config: &CommittedConfig) {
    let name = services.state.ensemble_of(part);
    let Some(observed) = services.state.observed(&name) else { return };
    if let Err(error) = services.store.save_configuration(&name, &observed.uid, config).await {
        debug!("{}", Error::from(error).chain());
    }
}

/// Loads the configurations saved before this process started.
pub(crate) async fn load_saved(services: &Services) {
    match services.store.configurations().await {
        Ok(saved) => services.state.restore_configs(saved, services.clock.now()),
        Err(error) => debug!("{}", Error::from(error).chain()),
    }
}

/// Returns whether the configuration should be read now. Only serving members accept clients.
fn is_due(status: &EnsembleStatus, last_read: Option<&LastRead>) -> bool {
    let is_serving = status.members.iter().any(|member| member.state.is_serving());
    // `addresses` reads those of the ensembles outside Kubernetes, because it finds their members
    // there.
    is_serving
        && status.name.kind().has_pods()
        && match last_read {
            None => true,
            Some(LastRead::Succeeded(previous)) => *previous != fingerprint(status),
            Some(LastRead::Failed(at)) => at.elapsed() >= RETRY_DELAY,
        }
}

fn fingerprint(status: &EnsembleStatus) -> Fingerprint {
    let zxids = status
        .members
        .iter()
        .filter(|member| member.state.is_serving())
        .filter_map(|member| member.srvr.as_ref());
    let sizes = status.members.iter().filter_map(|member| member.mntr.as_ref()?.value.quorum_size);
    Fingerprint {
        uid: status.uid.clone(),
        epoch: zxids.map(|srvr| srvr.value.zxid.epoch()).max(),
        size: sizes.max(),
        voters: status
            .members
            .iter()
            .filter(|member| member.votes())
            .map(|member| member.myid)
            .collect(),
    }
}
