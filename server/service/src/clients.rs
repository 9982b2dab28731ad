//! Lists the clients connected to an ensemble, and their load. Members are queried on demand.
//!
//! # Invariants
//!
//! - Each list is fetched at most once a second per ensemble.
//! - A request looks up at most 200 uncached pods.
//! - A count is right or unknown, and covers only the paths that the viewer may read.
//! - A tenant gets only its own sessions, and no figure of the whole ensemble.

mod cache;
mod connected;
mod counters;
mod lists;
mod load;
mod outsiders;
mod owners;
mod readable;
mod reading;
mod source;
pub mod survey;
mod watches;
mod workloads;

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
    time::Duration,
};

use futures::future::BoxFuture;
use menagerie_core::{
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::Clusters;
use menagerie_model::{EnsembleName, Verb, ensemble::client::KnownClient, error::AppError};
use menagerie_state::FleetState;
use menagerie_store::Store;
use menagerie_view::ensemble::{
    client::{ClientSession, Clients},
    client_load::Watches,
};
use menagerie_zookeeper::clients::PathsBySession;
use parking_lot::Mutex;
use typed_builder::TypedBuilder;

use self::{
    cache::FetchCache,
    counters::Counters,
    readable::Readable,
    reading::Reading,
    survey::Suspects,
    watches::{MemberWatches, RequestedCount},
};
use crate::{lookup::Lookup, sessions::SessionService};

/// The maximum age of a cached list.
const MAX_AGE: Duration = Duration::from_secs(2);
/// The same for a page's periodic refresh. Otherwise one busy lock has every member list all its
/// sessions and ephemerals at each.
const MAX_REFRESH_AGE: Duration = Duration::from_secs(30);
/// For how long a requested count of watches is shown.
const MAX_COUNT_AGE: Duration = Duration::from_secs(600);

/// Counts each session's writes per second. The shipped logs have them, and backups lie above this
/// service, so the caller brings the count. It runs only if it is needed.
pub(crate) type WriteRates<'a> = BoxFuture<'a, Result<Option<HashMap<i64, f64>>>>;

/// The members' recent responses.
#[derive(Default)]
pub struct ClientCache {
    sessions: FetchCache<Reading>,
    counters: FetchCache<Counters>,
    ephemerals: FetchCache<Option<PathsBySession>>,
    /// By the member's pod.
    watches: FetchCache<HashMap<String, MemberWatches>>,
    requested_watches: RequestedCounts,
    /// The records of the listed sessions, by their ID in hex.
    known: FetchCache<BTreeMap<String, KnownClient>>,
    /// By session.
    write_rates: FetchCache<Option<HashMap<i64, f64>>>,
    /// The finds of users and of the daily measurement, until the survey takes them.
    suspects: Mutex<HashMap<EnsembleName, Suspects>>,
}

struct RequestedCounts(FetchCache<RequestedCount>);

impl Default for RequestedCounts {
    fn default() -> Self {
        Self(FetchCache::new(MAX_COUNT_AGE))
    }
}

const fn accepted_age(is_refresh: bool) -> Duration {
    if is_refresh { MAX_REFRESH_AGE } else { MAX_AGE }
}

/// Asks the members about their clients.
#[derive(Clone, TypedBuilder)]
pub struct ClientService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    clusters: Clusters,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    sessions: Arc<SessionService>,
    #[builder(default, setter(skip))]
    cache: Arc<ClientCache>,
}

impl ClientService {
    /// Lists the connected clients with their rates, pods, watch counts and ephemeral znodes.
    pub(crate) async fn list_clients(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        write_rates: WriteRates<'_>,
    ) -> Result<Clients> {
        let readable = self.readable(cx, name)?;
        let (clients, _) = Box::pin(self.clients_with_watches(&readable, false, write_rates)).await;
        if clients.coverage.is_empty() {
            return Err(Error::new(
                AppError::ClientsUnknown,
                "could not list any member's clients",
            ));
        }
        Ok(clients)
    }

    /// Lists the other clients that aren't known to use the TLS port, with their pods.
    pub(crate) async fn plaintext_clients(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Clients> {
        cx.authorize(Verb::ZnodeRead, name)?;
        self.lookup.status_of(name)?;
        let mut clients =
            self.to_clients(name, &*self.read_sessions(name, MAX_AGE).await, |_, _| {});
        clients.sessions.retain(|session| !session.is_own && session.uses_tls != Some(true));
        self.resolve_client_pods(name, &mut clients.sessions).await;
        Ok(clients)
    }

    async fn clients_with_watches(
        &self,
        readable: &Readable,
        is_refresh: bool,
        write_rates: WriteRates<'_>,
    ) -> (Clients, Watches) {
        let name = &readable.host;
        let reading = self.read_session_rates(name).await;
        let max_age = accepted_age(is_refresh);
        let (ephemerals, listed, write_rates) = tokio::join!(
            self.read_ephemerals(name, max_age),
            self.read_watches(name, max_age),
            Box::pin(self.read_write_rates(name, readable, write_rates))
        );
        let is_crowded =
            listed.values().any(|watches| matches!(watches, MemberWatches::Crowded(_)));
        let requested = if is_crowded && readable.is_everything() {
            self.cache.requested_watches.0.peek(name, MAX_COUNT_AGE).await
        } else {
            None
        };
        let mut clients = self.to_clients(name, &reading, |id, session| {
            add_ephemerals(session, id, Option::as_ref(&ephemerals), readable);
            session.write_rate = Option::as_ref(&write_rates)
                .map(|rates| rates.get(&id).copied().unwrap_or_default());
            session.watches = match listed.get(&session.member) {
                Some(MemberWatches::Listed(paths)) => readable.count(paths.get(id)),
                Some(MemberWatches::Crowded(_)) => {
                    let counts = requested
                        .as_ref()
                        .and_then(|requested| requested.members.get(&session.member));
                    counts.map(|counts| counts.get(&id).copied().unwrap_or_default())
                }
                Some(MemberWatches::Unlisted) | None => None,
            };
        });
        self.describe_all_sessions(name, &mut clients.sessions, max_age).await;
        clients.sessions.retain(|session| readable.includes(session));
        (clients, describe_watches(&listed, requested.as_deref()))
    }

    /// Lists all clients of the members without resolving their pods, which would cost a Kubernetes
    /// request per address.
    async fn connected_clients(&self, readable: &Readable, max_age: Duration) -> Clients {
        let name = &readable.host;
        let (reading, ephemerals) = tokio::join!(
            Box::pin(self.read_sessions(name, max_age)),
            Box::pin(self.read_ephemerals(name, max_age))
        );
        self.to_clients(name, &reading, |id, session| {
            add_ephemerals(session, id, Option::as_ref(&ephemerals), readable)
        })
    }

    fn to_clients(
        &self,
        name: &EnsembleName,
        reading: &Reading,
        complete: impl Fn(i64, &mut ClientSession),
    ) -> Clients {
        let mut sessions = Vec::with_capacity(reading.sessions.len());
        for (id, session) in &reading.sessions {
            let mut session = ClientSession {
                is_own: self.sessions.is_own_session(name, *id),
                ..session.clone()
            };
            complete(*id, &mut session);
            sessions.push(session);
        }
        sessions
            .sort_by(|a, b| b.requests.cmp(&a.requests).then_with(|| a.session.cmp(&b.session)));
        Clients {
            sessions,
            coverage: reading.coverage.clone(),
            max_per_address: reading.max_per_address,
            at: reading.at,
        }
    }

    async fn resolve_client_pods(&self, name: &EnsembleName, sessions: &mut [ClientSession]) {
        let Some(cluster) = self.clusters.find(&name.cluster) else { return };
        let mut hosts: Vec<String> =
            sessions.iter().map(|session| session.host().to_owned()).collect();
        hosts.sort();
        hosts.dedup();
        let pods = cluster.pods_at(hosts.clone()).await;
        let pods: HashMap<String, _> = hosts.into_iter().zip(pods).collect();
        for session in sessions {
            session.pod = pods.get(session.host()).cloned().flatten();
        }
    }
}

fn add_ephemerals(
    session: &mut ClientSession,
    id: i64,
    ephemerals: Option<&PathsBySession>,
    readable: &Readable,
) {
    if let Some(ephemerals) = ephemerals {
        session.ephemerals = readable.count(ephemerals.get(id));
        session.znodes = readable.first(ephemerals.get(id));
    }
}

fn describe_watches(
    listed: &HashMap<String, MemberWatches>,
    requested: Option<&RequestedCount>,
) -> Watches {
    let mut watches =
        Watches { counted: requested.map(|requested| requested.count), ..Watches::default() };
    for (pod, member) in listed {
        match member {
            MemberWatches::Listed(_) => {}
            MemberWatches::Crowded(count) => {
                watches.crowded.push((pod.clone(), *count));
                if requested.is_some_and(|requested| !requested.members.contains_key(pod)) {
                    watches.unlisted.push(pod.clone());
                }
            }
            MemberWatches::Unlisted => watches.unlisted.push(pod.clone()),
        }
    }
    watches.crowded.sort();
    watches.unlisted.sort();
    watches
}
