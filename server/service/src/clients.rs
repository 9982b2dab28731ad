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
    error::{Error, LogError, Result},
};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    EnsembleName, Timestamp, Verb, ensemble::client::KnownClient, znodes::ZnodePath,
};
use menagerie_state::FleetState;
use menagerie_store::Store;
use menagerie_view::ensemble::{
    client::{ClientSession, Clients},
    client_load::{ClientLoad, LoadFigures, LoadQuery, Watches},
};
use menagerie_zookeeper::clients::PathsBySession;
use parking_lot::Mutex;
use tokio::time::timeout;
use tracing::{Instrument, info};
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

const MAX_PATHS: usize = 10;
/// The maximum age of a cached list.
const MAX_AGE: Duration = Duration::from_secs(2);
/// The same for a page's periodic refresh. Otherwise one busy lock has every member list all its
/// sessions and ephemerals at each.
const MAX_REFRESH_AGE: Duration = Duration::from_secs(30);
/// How often members with many watches list them at most, and for how long the result is shown.
const MIN_COUNT_INTERVAL: Duration = Duration::from_secs(60);
const MAX_COUNT_AGE: Duration = Duration::from_secs(600);
/// The live view does without writes if the shipped logs take longer.
const WRITES_TIMEOUT: Duration = Duration::from_secs(3);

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
        Ok(clients)
    }

    /// Groups the clients by workload, and adds the busiest paths. A refresh accepts older lists of
    /// watches and ephemeral znodes.
    pub(crate) async fn get_client_load(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &LoadQuery,
        is_refresh: bool,
        write_rates: WriteRates<'_>,
    ) -> Result<ClientLoad> {
        let readable = self.readable(cx, name)?;
        let is_tenant = readable.tenant.is_some();
        if let Ok(offered_ms) = query.count_watches.parse()
            && !is_tenant
        {
            Box::pin(self.count_all_watches(cx, name, Timestamp::from_ms(offered_ms))).await?;
        }
        let counters = async {
            if is_tenant {
                return None;
            }
            Some(Box::pin(self.read_counters(name)).await)
        };
        let ((Clients { sessions, unreachable, max_per_address, at }, watches), counters) = tokio::join!(
            Box::pin(self.clients_with_watches(&readable, is_refresh, write_rates)),
            counters
        );
        let paths = counters.as_ref().and_then(|counters| counters.paths.as_ref());
        let paths = paths.map(|paths| {
            paths
                .iter()
                .filter(|load| readable.contains(load.path.as_str()))
                .take(MAX_PATHS)
                .cloned()
                .collect()
        });
        let total = LoadFigures::sum(sessions.iter().filter(|session| !session.is_own));
        let (workloads, more_workloads) = workloads::group(sessions, query);
        let can_count = readable.is_everything() && cx.rights().may(Verb::Restart, name);
        let watches = match counters {
            Some(counters) => Watches { total: counters.watches, can_count, ..watches },
            None => Watches::default(),
        };
        Ok(ClientLoad {
            total,
            workloads,
            more_workloads,
            paths,
            watches,
            unreachable,
            max_per_address,
            at,
        })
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

    /// Has the members with many watches list them. That disturbs their clients, so it takes the
    /// right to restart a member.
    ///
    /// A count since `offered_at` suffices, and an old offer has lapsed. So a link that is reloaded
    /// or shared disturbs them only once.
    async fn count_all_watches(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        offered_at: Timestamp,
    ) -> Result<()> {
        let age = Duration::from_millis(self.clock.now().ms().abs_diff(offered_at.ms()));
        if age >= MAX_COUNT_AGE {
            return Ok(());
        }
        cx.authorize_at(Verb::ZnodeRead, name, &ZnodePath::root())?;
        cx.authorize(Verb::Restart, name)?;
        let listed = self.read_watches(name, MAX_AGE).await;
        let mut crowded = self.client_sources(name);
        crowded
            .retain(|source| matches!(listed.get(source.pod()), Some(MemberWatches::Crowded(_))));
        if crowded.is_empty() {
            return Ok(());
        }
        let service = self.clone();
        let name = name.clone();
        // If the request's end cancelled this, each reload would stall the members again.
        let count = async move {
            let take = |_| async {
                let requested = RequestedCount::take(&crowded, service.clock.now()).await;
                info!(
                    ensemble = %name,
                    took_ms = requested.count.took_ms,
                    "listed all watches on request"
                );
                requested
            };
            service.cache.requested_watches.0.get(&name, age.max(MIN_COUNT_INTERVAL), take).await;
        };
        tokio::spawn(count.in_current_span())
            .await
            .map_err(|error| Error::internal("could not count the watches").with_source(error))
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
            unreachable: reading.unreachable.clone(),
            max_per_address: reading.max_per_address,
            at: reading.at,
        }
    }

    async fn read_sessions(&self, name: &EnsembleName, max_age: Duration) -> Arc<Reading> {
        let take = |previous: Option<Arc<Reading>>| async move {
            Reading::take(&self.client_sources(name), previous.as_deref(), self.clock.now()).await
        };
        self.cache.sessions.get(name, max_age, take).await
    }

    /// Reads twice unless there is a recent reading to compare with.
    async fn read_session_rates(&self, name: &EnsembleName) -> Arc<Reading> {
        let reading = self.read_sessions(name, MAX_AGE).await;
        if reading.is_first { self.read_sessions(name, Duration::ZERO).await } else { reading }
    }

    /// Reads twice unless there is a recent reading to compare with.
    async fn read_counters(&self, name: &EnsembleName) -> Arc<Counters> {
        let cache = &self.cache.counters;
        let take = |previous: Option<Arc<Counters>>| async move {
            Counters::take(&self.client_sources(name), previous.as_deref()).await
        };
        let counters = cache.get(name, MAX_AGE, take).await;
        if counters.is_first { cache.get(name, Duration::ZERO, take).await } else { counters }
    }

    /// Asks one member, because each knows the ephemeral znodes of all sessions.
    async fn read_ephemerals(
        &self,
        name: &EnsembleName,
        max_age: Duration,
    ) -> Arc<Option<PathsBySession>> {
        let list = |_| async move {
            for source in self.client_sources(name) {
                if let Some(paths) = source.ephemerals().await {
                    return Some(paths);
                }
            }
            None
        };
        self.cache.ephemerals.get(name, max_age, list).await
    }

    /// They aren't counted by path, so only a viewer who may read everything gets them.
    async fn read_write_rates(
        &self,
        name: &EnsembleName,
        readable: &Readable,
        write_rates: WriteRates<'_>,
    ) -> Arc<Option<HashMap<i64, f64>>> {
        if !readable.is_everything() {
            return Arc::new(None);
        }
        let read = |_| async move {
            let rates = timeout(WRITES_TIMEOUT, write_rates)
                .await
                .ok_or_debug("could not count writes in time")?;
            rates.ok_or_debug("could not count the recent writes")?
        };
        self.cache.write_rates.get(name, MAX_REFRESH_AGE, read).await
    }

    async fn read_watches(
        &self,
        name: &EnsembleName,
        max_age: Duration,
    ) -> Arc<HashMap<String, MemberWatches>> {
        self.cache
            .watches
            .get(name, max_age, |_| async move {
                watches::list_if_few(&self.client_sources(name)).await
            })
            .await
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
