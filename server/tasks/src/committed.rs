//! Reads each ensemble's committed configuration: on discovery, when it seems to have changed, and before an operation relies on it.
//!
//! Each read opens a ZooKeeper session, so reads are spread out, limited in concurrency, and made only when needed.

use std::{
    collections::HashMap,
    sync::Arc,
    time::{Duration, Instant},
};

use futures::{StreamExt, stream};
use menagerie_core::{error::Error, observed::Committed};
use menagerie_model::{EnsembleName, EnsembleStatus, MyId, ensemble::member::PeerType};
use menagerie_service::Services;
use menagerie_zookeeper::config::committed;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// How often a batch of due configurations is read. At startup, a thousand ensembles take two minutes.
const INTERVAL: Duration = Duration::from_secs(1);
const EACH_TIME: usize = 8;
/// The maximum number of concurrent ZooKeeper sessions.
const AT_ONCE: usize = 4;
/// The delay before retrying an ensemble in which no member responded.
const AGAIN: Duration = Duration::from_secs(60);

/// The values whose change suggests that the configuration has changed.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Sign {
    uid: String,
    epoch: Option<u32>,
    size: Option<u16>,
    voters: Vec<MyId>,
}

/// The ensemble's fingerprint at its last read, or the time at which that read failed.
enum Read {
    Under(Sign),
    Failed(Instant),
}

/// Reads due configurations until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    let mut known: HashMap<EnsembleName, Read> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
        let statuses = services.present.board.statuses();
        if known.len() > statuses.len() {
            known.retain(|name, _| statuses.iter().any(|status| status.name == *name));
        }
        let mut due: Vec<_> = statuses.iter().filter(|status| is_due(status, known.get(&status.name))).collect();
        // Ensembles without a visible leader go first. If a member serves anyway, the others run elsewhere, and there can be no verdict
        // without the configuration.
        due.sort_by_key(|status| status.leader.is_some());
        let due: Vec<EnsembleName> = due.into_iter().take(EACH_TIME).map(|status| status.name.clone()).collect();
        let reading = stream::iter(due).map(|name| {
            let services = &services;
            async move {
                let read = read(services, &name).await;
                (name, read)
            }
        });
        for (name, read) in reading.buffer_unordered(AT_ONCE).collect::<Vec<_>>().await {
            // Take the fingerprint after the read, which may itself have changed the known voters.
            let sign = services.present.board.find(&name).map(|row| sign(&row.status));
            known.insert(name, sign.filter(|_| read).map_or_else(|| Read::Failed(Instant::now()), Read::Under));
        }
    }
}

/// Reads and saves the ensemble's configuration. Returns `false` if no member responded.
///
/// A server that has no committed configuration counts as a response. The quorum is then a simple count of members.
pub(super) async fn read(services: &Services, name: &EnsembleName) -> bool {
    let hosts = services.hosts_of(name).await;
    let told = committed(&hosts).await;
    let now = services.clock.now();
    if let Some(Some(config)) = &told {
        let hosts = |role| config.hosts(role);
        let (voters, observers) = (hosts(PeerType::Participant), hosts(PeerType::Observer));
        let committed = Committed { at: now, voters, observers, votes: config.votes.clone() };
        services.present.told_config(name, committed.clone(), now);
        keep(services, name, &committed).await;
    }
    told.is_some()
}

/// Saves the configuration for a replica that starts while no member is reachable. If saving fails, that replica has to query the members.
async fn keep(services: &Services, part: &EnsembleName, config: &Committed) {
    let name = services.present.whole_of(part);
    let Some(observed) = services.present.observed(&name) else { return };
    if let Err(error) = services.store.keep_configuration(&name, &observed.uid, config).await {
        debug!("{}", Error::from(error).chain());
    }
}

/// Loads the configurations saved before this process started.
pub(crate) async fn recall(services: &Services) {
    match services.store.configurations().await {
        Ok(remembered) => services.present.remember(remembered, services.clock.now()),
        Err(error) => debug!("{}", Error::from(error).chain()),
    }
}

/// Returns whether the configuration should be read now. Only serving members accept clients.
fn is_due(status: &EnsembleStatus, read: Option<&Read>) -> bool {
    let serves = status.members.iter().any(|member| member.state.serves());
    serves
        && match read {
            None => true,
            Some(Read::Under(under)) => *under != sign(status),
            Some(Read::Failed(at)) => at.elapsed() >= AGAIN,
        }
}

fn sign(status: &EnsembleStatus) -> Sign {
    let zxids = status.members.iter().filter(|member| member.state.serves()).filter_map(|member| member.srvr.as_ref());
    let sizes = status.members.iter().filter_map(|member| member.mntr.as_ref()?.value.quorum_size);
    Sign {
        uid: status.uid.clone(),
        epoch: zxids.map(|seen| seen.value.zxid.epoch()).max(),
        size: sizes.max(),
        voters: status.members.iter().filter(|member| member.votes()).map(|member| member.myid).collect(),
    }
}
