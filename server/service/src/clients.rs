//! Lists the clients connected to an ensemble. Members are queried on demand.

mod shared;
mod watches;

use std::{collections::HashMap, time::Duration};

use futures::future::join_all;
use menagerie_core::{context::OpContext, error::Result};
use menagerie_kubernetes::Place;
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    ensemble::client::{ClientSession, Clients},
    znode::{
        Stat, ZnodePath,
        page::{Held, QueuePlace},
    },
};
use menagerie_zookeeper::{
    admin_server,
    clients::{Connection, PathsBySession},
    four_letter,
};
use tokio::time::{Instant, timeout};

use self::shared::Shared;
use super::Services;

/// The timeout of each connection and query to a member.
const LIMIT: Duration = Duration::from_secs(2);
/// The maximum number of ephemeral znodes listed per session.
const NAMED: usize = 1_000;
/// The maximum age of a cached client list.
const MAX_AGE: Duration = Duration::from_secs(2);

/// The members' recent responses.
#[derive(Default)]
pub struct RecentClients {
    sessions: Shared<Snapshot>,
    /// The watched paths, by the member's pod.
    watches: Shared<Vec<(String, PathsBySession)>>,
}

struct Snapshot {
    sessions: Vec<(i64, ClientSession)>,
    ephemerals: PathsBySession,
    silent: Vec<String>,
    most_per_address: Option<u32>,
    at: Timestamp,
}

impl Services {
    /// Lists the connected clients with their pods, watch counts and ephemeral znodes.
    pub async fn list_clients(&self, cx: &OpContext, name: &EnsembleName) -> Result<Clients> {
        let mut clients = self.connected(cx, name, MAX_AGE).await?;
        self.name_pods(name, &mut clients.sessions).await;
        self.count_watches(cx, name, &mut clients.sessions).await?;
        Ok(clients)
    }

    /// Lists the connected clients without resolving their pods, which would cost a Kubernetes request per address.
    async fn connected(&self, cx: &OpContext, name: &EnsembleName, max_age: Duration) -> Result<Clients> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let places = self.places_of(name, &self.status_of(name)?.members);
        let snapshot = self.recent_clients.sessions.get(name, max_age, self.ask_for_clients(name, &places)).await;
        let reach = cx.rights().paths(Verb::ZnodeRead, name);
        let mut sessions = Vec::with_capacity(snapshot.sessions.len());
        for (id, session) in &snapshot.sessions {
            let paths = snapshot.ephemerals.get(id).into_iter().flatten().filter_map(|path| ZnodePath::parse(path).ok());
            let mut znodes: Vec<ZnodePath> = paths.filter(|path| reach.iter().any(|own| own.holds(path))).take(NAMED).collect();
            znodes.sort();
            sessions.push(ClientSession { znodes, ..session.clone() });
        }
        sessions.sort_by(|one, other| other.requests.cmp(&one.requests).then_with(|| one.session.cmp(&other.session)));
        Ok(Clients { sessions, silent: snapshot.silent.clone(), most_per_address: snapshot.most_per_address, at: snapshot.at })
    }

    async fn ask_for_clients(&self, name: &EnsembleName, places: &[(Place, Option<u16>)]) -> Snapshot {
        let told = join_all(places.iter().map(|(place, admin)| self.connected_to(name, place, *admin))).await;
        let mut silent = Vec::new();
        let (mut sessions, mut ephemerals, mut most_per_address) = (Vec::new(), PathsBySession::new(), None);
        for ((place, _), told) in places.iter().zip(told) {
            let Some(Told { connections, znodes, most }) = told else {
                silent.push(place.pod.clone());
                continue;
            };
            // Every member knows the znodes of all sessions.
            ephemerals = if znodes.len() > ephemerals.len() { znodes } else { ephemerals };
            most_per_address = most.or(most_per_address);
            sessions.extend(connections.into_iter().map(|connection| session(place, connection)));
        }
        Snapshot { sessions, ephemerals, silent, most_per_address, at: self.clock.now() }
    }

    /// Finds the client that owns an ephemeral znode, and counts the ephemeral znodes of its host.
    pub(super) async fn held(&self, cx: &OpContext, name: &EnsembleName, stat: &Stat) -> Held {
        let Some(owner) = &stat.ephemeral_owner else { return Held::Unknown };
        let asked_at = Instant::now();
        let Ok(mut clients) = self.connected(cx, name, MAX_AGE).await else { return Held::Unknown };
        // The owner may have connected since.
        if clients.sessions.iter().all(|session| session.session != *owner) {
            let Ok(newer) = self.connected(cx, name, asked_at.elapsed()).await else { return Held::Unknown };
            clients = newer;
        }
        match clients.sessions.iter().find(|session| session.session == *owner).cloned() {
            Some(mut client) => {
                let own = clients.sessions.iter().filter(|session| session.host() == client.host());
                let znodes = own.map(|session| session.znodes.len() as u64).sum();
                self.name_pods(name, std::slice::from_mut(&mut client)).await;
                Held::By { client: Box::new(client), znodes }
            }
            None if clients.silent.is_empty() => Held::ByNobody,
            None => Held::Unknown,
        }
    }

    /// Fills in the client of each queue entry whose session a member reports.
    pub(super) async fn name_clients(&self, cx: &OpContext, name: &EnsembleName, places: &mut [QueuePlace]) {
        let Ok(clients) = self.connected(cx, name, MAX_AGE).await else { return };
        let is_in_line = |client: &ClientSession| places.iter().any(|place| place.session == client.session);
        let mut own: Vec<ClientSession> = clients.sessions.into_iter().filter(is_in_line).collect();
        self.name_pods(name, &mut own).await;
        for place in places {
            place.client = own.iter().find(|client| client.session == place.session).cloned();
        }
    }

    pub(super) fn places_of(&self, name: &EnsembleName, members: &[menagerie_model::Member]) -> Vec<(Place, Option<u16>)> {
        let Some(observed) = self.present.observed(name) else { return Vec::new() };
        let serving = members.iter().filter(|member| member.state.serves());
        let place = |member: &menagerie_model::Member| {
            let ip = member.facts.as_ref().and_then(|facts| facts.ip.clone());
            (Place { namespace: name.namespace.clone(), pod: member.pod.clone(), ip, port: observed.client_port }, observed.admin_port)
        };
        serving.map(place).collect()
    }

    /// Queries a member's connections through its AdminServer, falling back to four-letter words on the client port.
    async fn connected_to(&self, name: &EnsembleName, place: &Place, admin: Option<u16>) -> Option<Told> {
        let cluster = self.clusters.find(&name.cluster)?;
        let open = async |port: u16| timeout(LIMIT, cluster.open(&Place { port, ..place.clone() })).await.ok()?.ok();
        if let Some(port) = admin
            && let Some(stream) = open(port).await
            && let Ok(connections) = admin_server::connections(stream, LIMIT).await
        {
            let znodes = match open(port).await {
                Some(stream) => admin_server::ephemerals(stream, LIMIT).await.unwrap_or_default(),
                None => PathsBySession::new(),
            };
            let most = match open(port).await {
                Some(stream) => admin_server::most_per_address(stream, LIMIT).await.ok(),
                None => None,
            };
            return Some(Told { connections, znodes, most });
        }
        let connections = four_letter::cons(open(place.port).await?, LIMIT).await.ok()?;
        let znodes = four_letter::dump(open(place.port).await?, LIMIT).await.unwrap_or_default();
        Some(Told { connections, znodes, most: None })
    }

    async fn name_pods(&self, name: &EnsembleName, sessions: &mut [ClientSession]) {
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
}

struct Told {
    connections: Vec<Connection>,
    znodes: PathsBySession,
    most: Option<u32>,
}

fn hex(session: i64) -> String {
    format!("{:#x}", session.cast_unsigned())
}

fn session(place: &Place, told: Connection) -> (i64, ClientSession) {
    let session = ClientSession {
        session: hex(told.session),
        member: place.pod.clone(),
        address: told.address,
        timeout_ms: told.timeout_ms,
        since: (told.since_ms > 0).then(|| Timestamp::from_ms(told.since_ms)),
        requests: told.requests,
        outstanding: told.outstanding,
        latency_ms: told.latency_ms,
        znodes: Vec::new(),
        watches: None,
        pod: None,
    };
    (told.session, session)
}
