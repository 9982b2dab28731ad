//! A Kubernetes cluster's client, caches and reachability. Construction never waits for the
//! network, so an unreachable cluster blocks nothing.

use std::{sync::Arc, time::Duration};

use futures::{StreamExt, future::BoxFuture, stream::FuturesUnordered};
use kube::Client;
use menagerie_core::{
    clock::Clock,
    config::{ClusterConfig, Route},
};
use menagerie_model::{
    Permission, Timestamp,
    actions::create::{ClusterOffer, StorageClass},
    clusters::ClusterState,
    ensemble::driver::DriverKind,
};
use parking_lot::{Mutex, RwLock};
use tokio::sync::watch;

use super::{
    candidates::Candidates,
    changes::{Changed, Changes},
    clusters::{access::Access, added::TokenAccess},
    connect::TransportCache,
    owned::CertificateSettings,
    permissions::{PORT_FORWARD, Permissions},
    reflect::{ObjectCache, WatchContext},
};

const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(5);
const HEARTBEAT_TIMEOUT: Duration = Duration::from_secs(5);
/// One late response from a busy API server doesn't make it unreachable.
const MAX_MISSED_HEARTBEATS: u32 = 2;
/// The time between the requests that look for a live connection.
const CONNECTION_SEARCH_INTERVAL: Duration = Duration::from_millis(50);

pub struct Cluster {
    name: String,
    /// Whether this replica runs as a pod in the cluster.
    pub(super) is_in_cluster: bool,
    pub(super) route: Route,
    /// The namespace that Menagerie is restricted to, if any.
    pub(super) namespace: Option<String>,
    pub(super) package_namespace: String,
    pub(super) certificates: CertificateSettings,
    pub(super) client: Client,
    pub(super) access: Access,
    pub(super) objects: ObjectCache,
    pub(super) transports: Arc<TransportCache>,
    pub(super) candidates: Candidates,
    pub(super) recreated: RwLock<super::recreated::Recreated>,
    pub(super) permissions: Permissions,
    pub(super) pods_by_address: super::client_pod::PodsByAddress,
    pub(super) changes: Changes,
    heartbeat: Mutex<Heartbeat>,
}

/// The state of the periodic API server check. Watches notice a broken connection at once, but not
/// a server that keeps it open without responding.
#[derive(Default)]
struct Heartbeat {
    missed: u32,
    unreachable_since: Option<Timestamp>,
}

impl Cluster {
    /// Starts connecting in the background. Must be called within a Tokio runtime.
    pub fn connect(config: &ClusterConfig) -> Self {
        Self::with_access(config, Access::new(config.clone()))
    }

    /// Like [`Self::connect`], for a cluster that was added in the console. Follows changes of its
    /// token and authority.
    pub fn connect_added(access: watch::Receiver<TokenAccess>) -> Self {
        let connection = access.borrow().connection.clone();
        let config = ClusterConfig {
            namespace: Some(connection.namespace).filter(|namespace| !namespace.is_empty()),
            // Another cluster's pod addresses may belong to something else in Menagerie's own
            // network.
            route: Route::PortForward,
            ..ClusterConfig::named(connection.name)
        };
        Self {
            is_in_cluster: false,
            ..Self::with_access(&config, Access::with_token(config.name.clone(), access))
        }
    }

    fn with_access(config: &ClusterConfig, access: Access) -> Self {
        Self {
            name: config.name.clone(),
            is_in_cluster: config.kubeconfig.is_none(),
            route: config.route,
            namespace: config.namespace.clone(),
            package_namespace: config.opensaola_namespace.clone(),
            certificates: config.into(),
            client: access.client.clone(),
            access,
            objects: ObjectCache::default(),
            transports: Arc::default(),
            candidates: Candidates::default(),
            recreated: RwLock::default(),
            permissions: Permissions::default(),
            pods_by_address: Default::default(),
            changes: Changes::default(),
            heartbeat: Mutex::default(),
        }
    }

    /// Returns the configured name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Runs the watches until the future is dropped.
    ///
    /// The future is boxed so that this crate compiles the objects' deserialisers, which the crates
    /// above it then share.
    pub fn watch(&self, clock: Clock) -> BoxFuture<'_, ()> {
        let client = self.client.clone();
        let package_namespace = &*self.package_namespace;
        let namespace = self.namespace.as_deref();
        let context = WatchContext {
            cluster: &self.name,
            namespace,
            package_namespace,
            client,
            clock,
            changes: &self.changes,
        };
        Box::pin(async move {
            tokio::join!(
                self.objects.watch(&context),
                self.run_heartbeat(clock),
                self.permissions.run(self)
            );
        })
    }

    /// Waits for changes. Supports only one reader.
    pub async fn changed(&self) -> Changed {
        self.changes.take().await
    }

    /// Returns readiness, reachability and missing permissions. The caller fills in the number of
    /// ensembles.
    pub fn state(&self) -> ClusterState {
        let cache = self.objects.status();
        let heartbeat = self.heartbeat.lock().unreachable_since;
        let forward = self.needs_forward() && self.is_port_forward_denied();
        ClusterState {
            name: self.name.clone(),
            ensembles: 0,
            unreachable_since: heartbeat.into_iter().chain(cache.failing_since).min(),
            no_access: self.access.failure(),
            ready: cache.is_synced,
            forbidden: cache.forbidden.into_iter().chain(forward.then_some(PORT_FORWARD)).collect(),
        }
    }

    /// Returns whether the first list of pods is incomplete. It stays so while that list fails.
    pub fn is_listing_pods(&self) -> bool {
        !self.objects.pods.status().ready
    }

    /// Returns the permissions that are needed for observation but missing.
    pub fn forbidden(&self) -> Vec<Permission> {
        self.state().forbidden
    }

    /// Returns the time since which the caches may be stale.
    pub fn unreachable_since(&self) -> Option<Timestamp> {
        self.state().unreachable_since
    }

    /// Returns whether the caches would have the objects of this namespace.
    pub fn watches(&self, namespace: &str) -> bool {
        self.namespace.as_deref().is_none_or(|only| only == namespace)
    }

    /// Returns whether a StatefulSet exists, also one that doesn't count as ZooKeeper.
    pub fn has_stateful_set(&self, namespace: &str, name: &str) -> bool {
        self.stateful_set(namespace, name).is_some()
    }

    /// Returns the usable namespaces. A configured namespace is included even without permission to
    /// read its object.
    pub(super) fn namespaces(&self) -> Vec<String> {
        if self.objects.namespaces.status().forbidden.is_some()
            && let Some(only) = self.namespace.as_ref()
        {
            return vec![only.clone()];
        }
        let mut namespaces: Vec<String> =
            self.objects.namespaces.all().iter().filter_map(|n| n.metadata.name.clone()).collect();
        namespaces.sort();
        namespaces
    }

    /// Returns the options for a new ensemble in this cluster, from the caches.
    pub fn offer(&self) -> ClusterOffer {
        let namespaces = self.namespaces();
        let classes = self.objects.storage_classes.all();
        let mut storage_classes: Vec<StorageClass> = classes
            .iter()
            .filter_map(|c| {
                Some(StorageClass {
                    name: c.metadata.name.clone()?,
                    default: is_default(&c.metadata),
                })
            })
            .collect();
        storage_classes.sort_by(|a, b| b.default.cmp(&a.default).then_with(|| a.name.cmp(&b.name)));
        let owners = &self.objects.owners;
        let package = self.package();
        let can_create = |driver: &DriverKind| match driver {
            DriverKind::StatefulSet => true,
            DriverKind::OpenSaola => package.is_ok(),
            driver => owners.serves(*driver),
        };
        let drivers = DriverKind::CREATABLE.into_iter().filter(can_create).collect();
        ClusterOffer {
            name: self.name.clone(),
            namespaces,
            only_namespace: self.namespace.clone(),
            drivers,
            operators: self.ready_operators(),
            package,
            storage_classes,
            can_list_classes: self.objects.storage_classes.status().forbidden.is_none(),
        }
    }

    async fn run_heartbeat(&self, clock: Clock) {
        loop {
            let sent_at = clock.now();
            let has_missed_one = self.heartbeat.lock().missed == 1;
            let ping = async {
                if has_missed_one { self.ping_each_connection().await } else { self.ping().await }
            };
            let alive = tokio::time::timeout(HEARTBEAT_TIMEOUT, ping).await.unwrap_or(false);
            if self.heartbeat.lock().record(alive, sent_at) {
                self.changes.touch_everything();
            }
            tokio::time::sleep(HEARTBEAT_INTERVAL).await;
        }
    }

    /// Returns whether the API server responded. An API error also proves that it is reachable.
    async fn ping(&self) -> bool {
        matches!(self.client.apiserver_version().await, Ok(_) | Err(kube::Error::Api(_)))
    }

    /// Sends more and more pings until one ends, and closes the connections of the others.
    ///
    /// A gateway may have dropped all connections silently. Each ping takes one from kube's pool,
    /// which can't be emptied otherwise.
    async fn ping_each_connection(&self) -> bool {
        let mut pings = FuturesUnordered::new();
        loop {
            pings.push(self.ping());
            if let Ok(Some(alive)) =
                tokio::time::timeout(CONNECTION_SEARCH_INTERVAL, pings.next()).await
            {
                return alive;
            }
        }
    }
}

impl Heartbeat {
    /// Records a result, and returns whether reachability changed.
    fn record(&mut self, alive: bool, sent_at: Timestamp) -> bool {
        let previous = self.unreachable_since;
        if alive {
            *self = Heartbeat::default();
        } else {
            self.missed += 1;
            if self.missed >= MAX_MISSED_HEARTBEATS {
                self.unreachable_since.get_or_insert(sent_at);
            }
        }
        previous.is_some() != self.unreachable_since.is_some()
    }
}

/// Checks for the default class annotation, or its pre-1.6 form, which some installers still write.
fn is_default(meta: &k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta) -> bool {
    let keys = [
        "storageclass.kubernetes.io/is-default-class",
        "storageclass.beta.kubernetes.io/is-default-class",
    ];
    meta.annotations
        .as_ref()
        .is_some_and(|a| keys.iter().any(|key| a.get(*key).is_some_and(|v| v == "true")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn second_missed_heartbeat_marks_unreachable() {
        let mut heartbeat = Heartbeat::default();
        let at = Timestamp::from_ms;
        assert!(!heartbeat.record(false, at(1_000)));
        assert_eq!(heartbeat.unreachable_since, None);
        assert!(heartbeat.record(false, at(6_000)));
        assert!(!heartbeat.record(false, at(11_000)));
        assert_eq!(heartbeat.unreachable_since, Some(at(6_000)));
        assert!(heartbeat.record(true, at(16_000)));
        assert_eq!(heartbeat.unreachable_since, None);
    }
}
