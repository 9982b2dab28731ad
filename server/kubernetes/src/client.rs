//! A Kubernetes cluster's client, caches and reachability. Construction never waits for the network, so an unreachable cluster blocks
//! nothing.

use std::{
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use kube::Client;
use menagerie_core::{
    clock::Clock,
    config::{ClusterConfig, Route},
};
use menagerie_model::{
    Permission, Timestamp,
    action::create::{ClusterOffer, StorageClass},
    ensemble::driver::DriverKind,
    fleet::ClusterState,
};

use super::{
    access::Access,
    changes::{Changed, Changes},
    door::Ways,
    doubts::Doubts,
    permissions::{PORT_FORWARD, Permissions},
    reflect::{Objects, Watching},
};

const PULSE_PAUSE: Duration = Duration::from_secs(5);
const PULSE_LIMIT: Duration = Duration::from_secs(5);
/// One late response from a busy API server doesn't make it unreachable.
const PULSES_MISSED: u32 = 2;

pub struct Cluster {
    name: String,
    /// Whether this replica runs as a pod in the cluster.
    pub(super) is_inside: bool,
    pub(super) route: Route,
    /// The namespace that Menagerie is restricted to, if any.
    pub(super) namespace: Option<String>,
    pub(super) package_namespace: String,
    pub(super) client: Client,
    pub(super) access: Access,
    pub(super) objects: Objects,
    pub(super) ways: Ways,
    pub(super) doubts: Doubts,
    pub(super) permissions: Permissions,
    pub(super) pods_by_address: super::client_pod::PodsByAddress,
    changes: Changes,
    pulse: Mutex<Pulse>,
}

/// The state of the periodic API server check. Watches notice a broken connection at once, but not a server that keeps it open without
/// responding.
#[derive(Default)]
struct Pulse {
    missed: u32,
    silent_since: Option<Timestamp>,
}

impl Cluster {
    /// Starts connecting in the background. Must be called within a Tokio runtime.
    pub fn connect(config: &ClusterConfig) -> Self {
        let access = Access::new(config.clone());
        Self {
            name: config.name.clone(),
            is_inside: config.kubeconfig.is_none(),
            route: config.route,
            namespace: config.namespace.clone(),
            package_namespace: config.opensaola_namespace.clone(),
            client: access.client.clone(),
            access,
            objects: Objects::default(),
            ways: Ways::default(),
            doubts: Doubts::default(),
            permissions: Permissions::default(),
            pods_by_address: Default::default(),
            changes: Changes::default(),
            pulse: Mutex::default(),
        }
    }

    /// Returns the configured name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Runs the watches until the future is dropped.
    pub async fn watch(&self, clock: Clock) {
        let (client, packages, namespace) = (self.client.clone(), &*self.package_namespace, self.namespace.as_deref());
        let watching = Watching { cluster: &self.name, namespace, packages, client, clock, changes: &self.changes };
        tokio::join!(self.objects.follow(&watching), self.feel_pulse(clock), self.permissions.follow(self));
    }

    /// Waits for changes. Supports only one reader.
    pub async fn changed(&self) -> Changed {
        self.changes.taken().await
    }

    /// Returns readiness, reachability and missing permissions. The caller fills in the number of ensembles.
    pub fn state(&self) -> ClusterState {
        ClusterState {
            name: self.name.clone(),
            ensembles: 0,
            silent_since: self.silent_since(),
            no_access: self.access.fault(),
            ready: self.objects.ready(),
            forbidden: self.forbidden(),
        }
    }

    /// Returns the permissions that are needed for observation but missing.
    pub fn forbidden(&self) -> Vec<Permission> {
        let forward = self.needs_forward() && self.lacks_port_forward();
        self.objects.forbidden().into_iter().chain(forward.then_some(PORT_FORWARD)).collect()
    }

    /// Returns the time since which the caches may be stale.
    pub fn silent_since(&self) -> Option<Timestamp> {
        let pulse = self.pulse.lock().unwrap_or_else(PoisonError::into_inner).silent_since;
        [pulse, self.objects.failing_since()].into_iter().flatten().min()
    }

    /// Returns the usable namespaces. A configured namespace is included even without permission to read its object.
    pub(super) fn namespaces(&self) -> Vec<String> {
        if let Some(only) = self.namespace.as_ref().filter(|_| self.objects.namespaces.condition().forbidden.is_some()) {
            return vec![only.clone()];
        }
        let mut namespaces: Vec<String> = self.objects.namespaces.all().iter().filter_map(|n| n.metadata.name.clone()).collect();
        namespaces.sort();
        namespaces
    }

    /// Returns the options for a new ensemble in this cluster, from the caches.
    pub fn offer(&self) -> ClusterOffer {
        let namespaces = self.namespaces();
        let classes = self.objects.storage_classes.all();
        let mut storage_classes: Vec<StorageClass> = classes
            .iter()
            .filter_map(|c| Some(StorageClass { name: c.metadata.name.clone()?, default: is_default(&c.metadata) }))
            .collect();
        storage_classes.sort_by(|a, b| b.default.cmp(&a.default).then_with(|| a.name.cmp(&b.name)));
        let owners = &self.objects.owners;
        let package = self.package();
        let makes = |driver: &DriverKind| match driver {
            DriverKind::StatefulSet => true,
            DriverKind::OpenSaola => package.is_ok(),
            driver => owners.serves(*driver),
        };
        let drivers = DriverKind::MADE.into_iter().filter(makes).collect();
        ClusterOffer {
            name: self.name.clone(),
            namespaces,
            only_namespace: self.namespace.clone(),
            drivers,
            operators: self.ready_operators(),
            package,
            storage_classes,
            sees_classes: self.objects.storage_classes.condition().forbidden.is_none(),
        }
    }

    async fn feel_pulse(&self, clock: Clock) {
        loop {
            let asked_at = clock.now();
            let answer = tokio::time::timeout(PULSE_LIMIT, self.client.apiserver_version()).await;
            // An API error also proves that the server is reachable.
            let alive = matches!(answer, Ok(Ok(_) | Err(kube::Error::Api(_))));
            if self.pulse.lock().unwrap_or_else(PoisonError::into_inner).beat(alive, asked_at) {
                self.changes.touch_everything();
            }
            tokio::time::sleep(PULSE_PAUSE).await;
        }
    }
}

impl Pulse {
    /// Records a result, and returns whether reachability changed.
    fn beat(&mut self, alive: bool, asked_at: Timestamp) -> bool {
        let before = self.silent_since;
        if alive {
            *self = Pulse::default();
        } else {
            self.missed += 1;
            if self.missed >= PULSES_MISSED {
                self.silent_since.get_or_insert(asked_at);
            }
        }
        before.is_some() != self.silent_since.is_some()
    }
}

/// Checks for the default class annotation, or its pre-1.6 form, which some installers still write.
fn is_default(meta: &k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta) -> bool {
    let keys = ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"];
    meta.annotations.as_ref().is_some_and(|a| keys.iter().any(|key| a.get(*key).is_some_and(|v| v == "true")))
}

/// Every configured cluster, in the order of the configuration.
#[derive(Clone)]
pub struct Clusters(Arc<[Arc<Cluster>]>);

impl Clusters {
    /// Starts connecting in the background. Must be called within a Tokio runtime.
    pub fn connect(configs: &[ClusterConfig]) -> Self {
        Self(configs.iter().map(|config| Arc::new(Cluster::connect(config))).collect())
    }

    pub fn iter(&self) -> impl Iterator<Item = &Arc<Cluster>> {
        self.0.iter()
    }

    pub fn find(&self, name: &str) -> Option<&Arc<Cluster>> {
        self.0.iter().find(|cluster| cluster.name == name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn second_missed_heartbeat_marks_unreachable() {
        let mut pulse = Pulse::default();
        let at = Timestamp::from_ms;
        assert!(!pulse.beat(false, at(1_000)));
        assert_eq!(pulse.silent_since, None);
        assert!(pulse.beat(false, at(6_000)));
        assert!(!pulse.beat(false, at(11_000)));
        assert_eq!(pulse.silent_since, Some(at(6_000)));
        assert!(pulse.beat(true, at(16_000)));
        assert_eq!(pulse.silent_since, None);
    }
}
