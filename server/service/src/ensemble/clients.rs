//! Lists the clients connected to an ensemble. Members are queried on demand.
//!
//! # Invariants
//!
//! - The list is fetched at most once a second per ensemble.
//! - A request looks up at most 200 uncached pods.

mod cache;

use std::{collections::HashMap, time::Duration};

use futures::future::join_all;
use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_kubernetes::PodPort;
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    znodes::{Stat, ZnodePath},
};
use menagerie_view::{
    ensemble::client::{ClientSession, Clients},
    znodes::page::{QueueEntry, SessionOwner},
};
use menagerie_zookeeper::{
    admin_server,
    clients::{Connection, PathsBySession},
    four_letter,
};
use tokio::time::Instant;

use self::cache::FetchCache;
use super::EnsembleService;

/// The timeout of each connection and query to a member.
const QUERY_TIMEOUT: Duration = Duration::from_secs(2);
/// The maximum number of ephemeral znodes listed per session.
const MAX_ZNODES_PER_SESSION: usize = 1_000;
/// The maximum age of a cached client list.
const MAX_AGE: Duration = Duration::from_secs(2);
/// The same for a page's periodic refresh. Otherwise one busy lock has every member list all its sessions and ephemerals at each.
const MAX_REFRESH_AGE: Duration = Duration::from_secs(30);
/// A member with more watches isn't asked to list them, because ZooKeeper fires no watches meanwhile.
const MAX_WATCHES: u64 = 20_000;

/// The members' recent responses.
#[derive(Default)]
pub struct ClientCache {
    sessions: FetchCache<Snapshot>,
    /// The watched paths, by the member's pod.
    watches: FetchCache<Vec<(String, PathsBySession)>>,
}

struct Snapshot {
    sessions: Vec<(i64, ClientSession)>,
    ephemerals: PathsBySession,
    unreachable: Vec<String>,
    max_per_address: Option<u32>,
    at: Timestamp,
}

const fn accepted_age(is_refresh: bool) -> Duration {
    if is_refresh { MAX_REFRESH_AGE } else { MAX_AGE }
}

impl EnsembleService {
    /// Lists the connected clients with their pods, watch counts and ephemeral znodes.
    pub async fn list_clients(&self, cx: &RequestContext, name: &EnsembleName) -> Result<Clients> {
        let mut clients = self.connected_clients(cx, name, MAX_AGE).await?;
        self.resolve_client_pods(name, &mut clients.sessions).await;
        self.count_watches(cx, name, &mut clients.sessions).await?;
        Ok(clients)
    }

    /// Lists the clients that aren't known to use the TLS port, with their pods.
    pub(crate) async fn plaintext_clients(&self, cx: &RequestContext, name: &EnsembleName) -> Result<Clients> {
        let mut clients = self.connected_clients(cx, name, MAX_AGE).await?;
        clients.sessions.retain(|session| session.uses_tls != Some(true));
        clients.sessions.iter_mut().for_each(|session| session.znodes.clear());
        self.resolve_client_pods(name, &mut clients.sessions).await;
        Ok(clients)
    }

    /// Lists the connected clients without resolving their pods, which would cost a Kubernetes request per address.
    async fn connected_clients(&self, cx: &RequestContext, name: &EnsembleName, max_age: Duration) -> Result<Clients> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let targets = self.member_ports(name, &self.status_of(name)?.members);
        let snapshot = self.ensemble.client_cache.sessions.get(name, max_age, self.fetch_clients(name, &targets)).await;
        let readable = cx.rights().paths(Verb::ZnodeRead, name);
        let mut sessions = Vec::with_capacity(snapshot.sessions.len());
        for (id, session) in &snapshot.sessions {
            let paths = snapshot.ephemerals.get(id).into_iter().flatten().filter_map(|path| ZnodePath::parse(path).ok());
            let mut znodes: Vec<ZnodePath> =
                paths.filter(|path| readable.iter().any(|root| root.contains(path))).take(MAX_ZNODES_PER_SESSION).collect();
            znodes.sort();
            sessions.push(ClientSession { znodes, ..session.clone() });
        }
        sessions.sort_by(|a, b| b.requests.cmp(&a.requests).then_with(|| a.session.cmp(&b.session)));
        Ok(Clients { sessions, unreachable: snapshot.unreachable.clone(), max_per_address: snapshot.max_per_address, at: snapshot.at })
    }

    async fn fetch_clients(&self, name: &EnsembleName, targets: &[(PodPort, Option<u16>)]) -> Snapshot {
        let reported = join_all(targets.iter().map(|(target, admin_port)| self.query_connections(name, target, *admin_port))).await;
        let mut unreachable = Vec::new();
        let mut sessions = Vec::new();
        let mut ephemerals = PathsBySession::new();
        let mut max_per_address = None;
        for ((target, _), reported) in targets.iter().zip(reported) {
            let Some(MemberReport { connections, znodes, limit_per_address }) = reported else {
                unreachable.push(target.pod.clone());
                continue;
            };
            // Every member knows the znodes of all sessions.
            ephemerals = if znodes.len() > ephemerals.len() { znodes } else { ephemerals };
            max_per_address = limit_per_address.or(max_per_address);
            sessions.extend(connections.into_iter().map(|connection| client_session(target, connection)));
        }
        Snapshot { sessions, ephemerals, unreachable, max_per_address, at: self.clock.now() }
    }

    /// Finds the client that owns an ephemeral znode, and counts the ephemeral znodes of its host.
    pub(crate) async fn find_ephemeral_owner(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        stat: &Stat,
        is_refresh: bool,
    ) -> SessionOwner {
        let Some(owner) = &stat.ephemeral_owner else { return SessionOwner::Unknown };
        let requested_at = Instant::now();
        let Ok(mut clients) = self.connected_clients(cx, name, accepted_age(is_refresh)).await else { return SessionOwner::Unknown };
        // The owner may have connected since.
        if clients.sessions.iter().all(|session| session.session != *owner) {
            let Ok(newer) = self.connected_clients(cx, name, requested_at.elapsed()).await else { return SessionOwner::Unknown };
            clients = newer;
        }
        match clients.sessions.iter().find(|session| session.session == *owner).cloned() {
            Some(mut client) => {
                let same_host = clients.sessions.iter().filter(|session| session.host() == client.host());
                let znodes = same_host.map(|session| session.znodes.len() as u64).sum();
                self.resolve_client_pods(name, std::slice::from_mut(&mut client)).await;
                SessionOwner::Client { client: Box::new(client), znodes }
            }
            None if clients.unreachable.is_empty() => SessionOwner::Disconnected,
            None => SessionOwner::Unknown,
        }
    }

    /// Fills in the client of each queue entry whose session a member reports.
    pub(crate) async fn resolve_queue_clients(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        entries: &mut [QueueEntry],
        is_refresh: bool,
    ) {
        let Ok(clients) = self.connected_clients(cx, name, accepted_age(is_refresh)).await else { return };
        let is_queued = |client: &ClientSession| entries.iter().any(|entry| entry.session == client.session);
        let mut queued: Vec<ClientSession> = clients.sessions.into_iter().filter(is_queued).collect();
        self.resolve_client_pods(name, &mut queued).await;
        for entry in entries {
            entry.client = queued.iter().find(|client| client.session == entry.session).cloned();
        }
    }

    pub(crate) fn member_ports(&self, name: &EnsembleName, members: &[menagerie_model::Member]) -> Vec<(PodPort, Option<u16>)> {
        let Some(observed) = self.state.observed(name) else { return Vec::new() };
        let serving = members.iter().filter(|member| member.state.is_serving());
        let target = |member: &menagerie_model::Member| {
            let ip = member.facts.as_ref().and_then(|facts| facts.ip.clone());
            (PodPort { namespace: name.namespace.clone(), pod: member.pod.clone(), ip, port: observed.client_port }, observed.admin_port)
        };
        serving.map(target).collect()
    }

    /// Queries a member's connections through its AdminServer, falling back to four-letter words on the client port.
    async fn query_connections(&self, name: &EnsembleName, target: &PodPort, admin_port: Option<u16>) -> Option<MemberReport> {
        let cluster = self.clusters.find(&name.cluster)?;
        let open = async |port: u16| {
            cluster
                .open_stream_within(&PodPort { port, ..target.clone() }, QUERY_TIMEOUT)
                .await
                .ok_or_debug("could not connect to a member")
        };
        if let Some(port) = admin_port
            && let Some(stream) = open(port).await
            && let Some(connections) =
                admin_server::connections(stream, QUERY_TIMEOUT).await.ok_or_debug("could not list the connections through the AdminServer")
        {
            let znodes = match open(port).await {
                Some(stream) => admin_server::ephemerals(stream, QUERY_TIMEOUT)
                    .await
                    .ok_or_debug("could not list the ephemeral znodes")
                    .unwrap_or_default(),
                None => PathsBySession::new(),
            };
            let limit_per_address = match open(port).await {
                Some(stream) => {
                    admin_server::max_client_connections(stream, QUERY_TIMEOUT).await.ok_or_debug("could not read the limit of connections")
                }
                None => None,
            };
            return Some(MemberReport { connections, znodes, limit_per_address });
        }
        let connections =
            four_letter::cons(open(target.port).await?, QUERY_TIMEOUT).await.ok_or_debug("could not list the connections with `cons`")?;
        let znodes = four_letter::dump(open(target.port).await?, QUERY_TIMEOUT)
            .await
            .ok_or_debug("could not list the ephemeral znodes with `dump`")
            .unwrap_or_default();
        Some(MemberReport { connections, znodes, limit_per_address: None })
    }

    async fn resolve_client_pods(&self, name: &EnsembleName, sessions: &mut [ClientSession]) {
        let Some(cluster) = self.clusters.find(&name.cluster) else { return };
        let mut hosts: Vec<String> = sessions.iter().map(|session| session.host().to_owned()).collect();
        hosts.sort();
        hosts.dedup();
        let pods = cluster.pods_at(hosts.clone()).await;
        let pods: HashMap<String, _> = hosts.into_iter().zip(pods).collect();
        for session in sessions {
            session.pod = pods.get(session.host()).cloned().flatten();
        }
    }

    async fn count_watches(&self, cx: &RequestContext, name: &EnsembleName, sessions: &mut [ClientSession]) -> Result<()> {
        let targets = self.member_ports(name, &self.status_of(name)?.members);
        let fetch = async {
            let responses = join_all(targets.iter().map(|(target, admin_port)| self.fetch_watches(name, target, *admin_port))).await;
            targets.iter().zip(responses).filter_map(|((target, _), watched)| Some((target.pod.clone(), watched?))).collect()
        };
        let by_pod = self.ensemble.client_cache.watches.get(name, MAX_AGE, fetch).await;
        let readable = cx.rights().paths(Verb::ZnodeRead, name);
        let is_readable = |path: &&String| ZnodePath::parse(path).is_ok_and(|path| readable.iter().any(|root| root.contains(&path)));
        for (pod, watched) in by_pod.iter() {
            let counts: HashMap<String, u64> =
                watched.iter().map(|(id, paths)| (format_session_id(*id), paths.iter().filter(is_readable).count() as u64)).collect();
            for session in sessions.iter_mut().filter(|session| session.member == *pod) {
                session.watches = Some(counts.get(&session.session).copied().unwrap_or_default());
            }
        }
        Ok(())
    }

    async fn fetch_watches(&self, name: &EnsembleName, target: &PodPort, admin_port: Option<u16>) -> Option<PathsBySession> {
        let cluster = self.clusters.find(&name.cluster)?;
        let target = PodPort { port: admin_port?, ..target.clone() };
        let open = async || cluster.open_stream_within(&target, QUERY_TIMEOUT).await.ok_or_debug("could not connect to a member");
        admin_server::watch_count(open().await?, QUERY_TIMEOUT)
            .await
            .ok_or_debug("could not count the watches")?
            .filter(|count| *count <= MAX_WATCHES)?;
        admin_server::watches(open().await?, QUERY_TIMEOUT).await.ok_or_debug("could not list the watches")?
    }
}

struct MemberReport {
    connections: Vec<Connection>,
    znodes: PathsBySession,
    limit_per_address: Option<u32>,
}

fn format_session_id(session: i64) -> String {
    format!("{:#x}", session.cast_unsigned())
}

fn client_session(target: &PodPort, connection: Connection) -> (i64, ClientSession) {
    let session = ClientSession {
        session: format_session_id(connection.session),
        member: target.pod.clone(),
        address: connection.address,
        timeout_ms: connection.timeout_ms,
        since: (connection.since_ms > 0).then(|| Timestamp::from_ms(connection.since_ms)),
        requests: connection.requests,
        outstanding: connection.outstanding,
        latency_ms: connection.latency_ms,
        znodes: Vec::new(),
        watches: None,
        pod: None,
        uses_tls: connection.is_secure,
    };
    (connection.session, session)
}
