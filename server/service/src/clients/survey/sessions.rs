//! Records the client behind each new session, because transactions name only the session.
//!
//! The members' lists have the sessions that are still connected. Their logs may have those that
//! have ended, and the users.

use std::collections::{BTreeSet, HashMap, HashSet};

use menagerie_core::error::{LogError, Result};
use menagerie_model::{
    Member, MyId, Timestamp,
    ensemble::client::{ClientPod, KnownClient},
    timestamp::{HOUR, MINUTE},
};
use menagerie_zookeeper::log::find_session;

use super::{MIN_INTERVAL_MS, Scene};
use crate::clients::MAX_AGE;

/// Listing costs a member time for each session, so the pause between two lists grows with them.
pub const PAUSE_MS_PER_SESSION: i64 = 10;
/// The addresses whose pods one run looks up. The sessions of the others wait for the next.
const MAX_LOOKUPS: usize = 50;
/// A pod can connect before Kubernetes lists its address, and a lookup can fail. So it is repeated
/// for connections up to this old.
const POD_WAIT_MS: i64 = 90_000;
/// How often the sessions that are still connected are marked as seen, at the latest after this
/// many new ones.
const REFRESH_INTERVAL_MS: i64 = 12 * HOUR;
const REFRESH_AFTER_SESSIONS: usize = 1_000;
/// The time between two reads of the logs. It doubles while they name no session, until a client
/// connects whose user they may name.
const LOG_INTERVAL_MS: i64 = 30_000;
const MAX_DOUBLINGS: u8 = 3;
const MAX_LOG_AGE_MS: i64 = 10 * MINUTE;

#[derive(Default)]
pub struct SessionCheck {
    /// The connected sessions that Postgres has.
    saved: HashSet<i64>,
    /// The polls as of the last complete run.
    polled: Option<Vec<(MyId, u64)>>,
    listed_at: Option<Timestamp>,
    listed: usize,
    has_failed: bool,
    refreshed_at: Option<Timestamp>,
    saved_since_refresh: usize,
    /// The sum of the members' counts of writes at the last run. The member of a new session may be
    /// polled first.
    writes: Option<u64>,
    is_log_wanted: bool,
    log_read_at: Option<Timestamp>,
    empty_log_reads: u8,
    /// Whether the logs have named any user, even Menagerie's own.
    has_logged_users: bool,
}

impl SessionCheck {
    pub fn is_due(&self, scene: &Scene<'_>) -> bool {
        self.is_list_due(scene) || self.is_log_due(scene)
    }

    fn is_list_due(&self, scene: &Scene<'_>) -> bool {
        let pause_ms = if self.has_failed {
            scene.interval_ms
        } else {
            MIN_INTERVAL_MS.max(PAUSE_MS_PER_SESSION * self.listed as i64)
        };
        let has_changed =
            self.polled.as_ref().is_none_or(|polled| !polled.iter().copied().eq(polls(scene)));
        (has_changed || self.is_refresh_due(scene)) && scene.has_waited(self.listed_at, pause_ms)
    }

    fn is_refresh_due(&self, scene: &Scene<'_>) -> bool {
        self.saved_since_refresh >= REFRESH_AFTER_SESSIONS
            || self.refreshed_at.is_none_or(|at| at.plus_ms(REFRESH_INTERVAL_MS) < scene.now)
    }

    fn is_log_due(&self, scene: &Scene<'_>) -> bool {
        self.is_log_wanted
            && !self.has_failed
            && scene.has_waited(self.log_read_at, LOG_INTERVAL_MS << self.empty_log_reads)
    }

    pub async fn run(&mut self, scene: &Scene<'_>) {
        if self.is_list_due(scene) {
            self.listed_at = Some(scene.now);
            let is_complete =
                self.save_listed(scene).await.ok_or_debug("could not save the clients' sessions");
            self.has_failed = is_complete.is_none();
            self.polled = (is_complete == Some(true)).then(|| polls(scene).collect());
            // A session that has ended matters only if it has written.
            let counts = scene
                .status
                .members
                .iter()
                .filter_map(|member| Some(member.mntr.as_ref()?.value.load.activity?.writes));
            let writes = counts.reduce(u64::saturating_add);
            self.is_log_wanted |=
                writes.is_none() || self.writes.is_some_and(|before| Some(before) != writes);
            self.writes = writes;
        }
        if self.is_log_due(scene) {
            self.is_log_wanted = false;
            self.save_logged(scene)
                .await
                .ok_or_debug("could not save the sessions in the members' logs");
        }
    }

    /// Returns whether every listed session is saved.
    async fn save_listed(&mut self, scene: &Scene<'_>) -> Result<bool> {
        let (service, name, uid) = (scene.service, scene.name(), &scene.status.uid);
        let reading = service.read_sessions(name, MAX_AGE).await;
        self.listed = reading.sessions.len();
        let own = service.sessions.own_sessions(name);
        let is_refresh = self.is_refresh_due(scene);
        self.saved
            .retain(|id| !is_refresh && (reading.sessions.contains_key(id) || own.contains(id)));

        let unsaved_own = own.iter().filter(|id| !self.saved.contains(id));
        let mut new: HashMap<i64, KnownClient> = unsaved_own
            .map(|id| (*id, KnownClient { is_own: true, ..KnownClient::default() }))
            .collect();
        let is_client =
            |id: &i64| !self.saved.contains(id) && !service.sessions.is_own_session(name, *id);
        let mut unsaved: Vec<i64> = reading.sessions.keys().copied().filter(is_client).collect();
        self.saved.extend(service.store.touch_client_sessions(uid, &unsaved, scene.now).await?);
        unsaved.retain(|id| !self.saved.contains(id));

        let host = |id: &i64| reading.sessions[id].host();
        let pods = find_pods(scene, unsaved.iter().map(host).collect()).await;
        for id in &unsaved {
            if let Some(pod) = pods.get(host(id)) {
                let client = KnownClient {
                    address: Some(host(id).to_owned()),
                    pod: pod.clone(),
                    ..KnownClient::default()
                };
                new.insert(*id, client);
                self.is_log_wanted = true;
                if self.has_logged_users {
                    self.empty_log_reads = 0;
                }
            }
        }
        self.save(scene, &new).await?;
        let is_young = |id: &i64| {
            let since = reading.sessions.get(id).and_then(|session| session.since);
            since.is_some_and(|since| (0..POD_WAIT_MS).contains(&(scene.now.ms() - since.ms())))
        };
        new.retain(|id, client| client.is_own || client.pod.is_some() || !is_young(id));
        self.saved.extend(new.into_keys());
        if is_refresh {
            service.store.trim_client_sessions(uid).await?;
            self.refreshed_at = Some(scene.now);
            self.saved_since_refresh = 0;
        }
        Ok(unsaved.iter().all(|id| self.saved.contains(id)))
    }

    async fn save_logged(&mut self, scene: &Scene<'_>) -> Result<()> {
        let oldest = scene.now.plus_ms(-MAX_LOG_AGE_MS);
        let since = self.log_read_at.replace(scene.now).map_or(oldest, |at| at.max(oldest));
        let mut logged: HashMap<i64, (Timestamp, KnownClient)> = HashMap::new();
        let read = scene.read_logs(since, |entry| {
            let Some(session) = find_session(&entry.text) else { return };
            let (_, client) = logged
                .entry(session.id)
                .or_insert((Timestamp::from_ms(entry.at_ns / 1_000_000), KnownClient::default()));
            client.address = client.address.take().or(session.host.map(|host| host.to_string()));
            client.user = session.user.or(client.user.take());
        });
        read.await;
        self.has_logged_users |= logged.values().any(|(_, client)| client.user.is_some());
        logged.retain(|id, _| !scene.service.sessions.is_own_session(scene.name(), *id));
        self.empty_log_reads =
            if logged.is_empty() { MAX_DOUBLINGS.min(self.empty_log_reads + 1) } else { 0 };

        let unlisted = logged.iter().filter(|(id, _)| !self.saved.contains(id));
        let pods = find_pods(
            scene,
            unlisted.filter_map(|(_, (_, client))| client.address.as_deref()).collect(),
        )
        .await;
        let mut clients = HashMap::new();
        for (id, (at, client)) in logged {
            let pod =
                client.address.as_ref().and_then(|address| pods.get(address)).cloned().flatten();
            let pod = pod.filter(|pod| pod.created_at.is_some_and(|created_at| created_at <= at));
            clients.insert(id, KnownClient { pod, ..client });
        }
        self.save(scene, &clients).await
    }

    async fn save(
        &mut self,
        scene: &Scene<'_>,
        sessions: &HashMap<i64, KnownClient>,
    ) -> Result<()> {
        scene.service.store.save_client_sessions(&scene.status.uid, sessions, scene.now).await?;
        self.saved_since_refresh += sessions.keys().filter(|id| !self.saved.contains(id)).count();
        Ok(())
    }
}

/// Returns a number for each serving member that changes when a client connects: its count of
/// those, or else of its connections.
fn polls<'a>(scene: &Scene<'a>) -> impl Iterator<Item = (MyId, u64)> + use<'a> {
    scene.status.members.iter().filter(|member| member.state.is_serving()).filter_map(poll)
}

fn poll(member: &Member) -> Option<(MyId, u64)> {
    let count = match member.mntr.as_ref().and_then(|mntr| mntr.value.load.activity) {
        Some(activity) => activity.connects,
        None => u64::from(member.clients()?),
    };
    Some((member.myid, count))
}

/// Looks up the first of these addresses.
async fn find_pods(
    scene: &Scene<'_>,
    addresses: BTreeSet<&str>,
) -> HashMap<String, Option<ClientPod>> {
    let addresses: Vec<String> =
        addresses.into_iter().take(MAX_LOOKUPS).map(str::to_owned).collect();
    let Some(cluster) = scene.service.clusters.find(&scene.name().cluster) else {
        return HashMap::new();
    };
    let pods = cluster.pods_at(addresses.clone()).await;
    addresses.into_iter().zip(pods).collect()
}
