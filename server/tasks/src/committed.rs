//! Reads the committed configuration of every ensemble: once when it is known, again when something says that it changed, and before an operation
//! relies on it. Each reading is a session, so they are spread out, a few at once, and never asked for on a whim.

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

/// How often it is looked whether something is to be read, and how much of it is read then: a thousand ensembles take two minutes at a start.
const INTERVAL: Duration = Duration::from_secs(1);
const EACH_TIME: usize = 8;
/// Sessions at once.
const AT_ONCE: usize = 4;
/// Where nobody answered it is tried again after so long.
const AGAIN: Duration = Duration::from_secs(60);

/// What says that a configuration may have changed: another object, another epoch, another number of voters or other voters.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Sign {
    uid: String,
    epoch: Option<u32>,
    size: Option<u16>,
    voters: Vec<MyId>,
}

/// The sign under which an ensemble was read, or when that failed.
enum Read {
    Under(Sign),
    Failed(Instant),
}

/// Reads until told to stop.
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
        // Where no leader is seen although somebody serves, the others belong to it and run elsewhere: nobody can judge it before.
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
            // The sign of afterwards: what was read may itself have told who votes.
            let sign = services.present.board.find(&name).map(|row| sign(&row.status));
            known.insert(name, sign.filter(|_| read).map_or_else(|| Read::Failed(Instant::now()), Read::Under));
        }
    }
}

/// Reads it now and keeps it; false where nobody answered. A server without one is an answer, too: then heads are counted.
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

/// For the next panel, which may start while nobody can be asked. Without Postgres it will have to ask.
async fn keep(services: &Services, part: &EnsembleName, config: &Committed) {
    let name = services.present.whole_of(part);
    let Some(observed) = services.present.observed(&name) else { return };
    if let Err(error) = services.store.keep_configuration(&name, &observed.uid, config).await {
        debug!("{}", Error::from(error).chain());
    }
}

/// Takes over what an earlier panel kept.
pub(crate) async fn recall(services: &Services) {
    match services.store.configurations().await {
        Ok(remembered) => services.present.remember(remembered, services.clock.now()),
        Err(error) => debug!("{}", Error::from(error).chain()),
    }
}

/// Only a member that serves lets clients in.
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
