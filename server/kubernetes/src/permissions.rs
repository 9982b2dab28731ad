//! Menagerie's Kubernetes permissions, checked at start-up and every minute so that plans and pages
//! don't have to. An unknown permission counts as granted, because a plan's dry run makes the final
//! decision.
//!
//! # Invariants
//!
//! - Menagerie needs exactly the permissions in `deploy/kubernetes/`, and uses all of them.
//! - Missing permissions are named before an action starts.

mod actions;
mod review;

use std::{
    collections::{BTreeSet, HashMap},
    time::Duration,
};

use kube::Client;
use menagerie_model::{
    Permission,
    actions::{ActionKind, restore::EXEC},
    ensemble::driver::DriverKind,
};
use parking_lot::RwLock;

use self::actions::{CREATE_NAMESPACE, all_permissions};
use super::Cluster;

pub use self::actions::{
    EVICT, MANAGE_LEASE, MANAGE_NETWORK_POLICY, required_permissions, restart_permissions,
};
pub(super) use self::{actions::PORT_FORWARD, review::access_review};

/// Permissions change only when an administrator changes them.
const REFRESH_INTERVAL: Duration = Duration::from_secs(60);
/// How often to check whether the namespaces have synced.
const SYNC_POLL_INTERVAL: Duration = Duration::from_millis(200);
/// The limit on namespaces that are checked individually.
const MAX_NAMESPACES: usize = 256;

/// A cache of the permissions known to be missing.
#[derive(Default)]
pub(super) struct Permissions(RwLock<Missing>);

#[derive(Default)]
struct Missing {
    /// Whether a check has completed.
    is_known: bool,
    /// Permissions that aren't granted cluster-wide.
    cluster_wide: BTreeSet<Permission>,
    /// The subset of `cluster_wide` that each namespace doesn't grant either.
    denied: HashMap<String, BTreeSet<Permission>>,
}

impl Permissions {
    /// Refreshes the cache until the future is dropped. A failed check keeps the previous result.
    pub(super) async fn run(&self, cluster: &Cluster) {
        while !cluster.objects.status().is_synced {
            tokio::time::sleep(SYNC_POLL_INTERVAL).await;
        }
        loop {
            if let Some(missing) = fetch_missing(cluster).await {
                *self.0.write() = missing;
            }
            tokio::time::sleep(REFRESH_INTERVAL).await;
        }
    }
}

/// Waits until a permission is granted in a namespace, to avoid requests that would be denied. A
/// failed check counts as granted.
pub(super) async fn wait_until_granted(client: &Client, permission: &Permission, namespace: &str) {
    while review::is_allowed(client, permission, Some(namespace)).await == Some(false) {
        tokio::time::sleep(REFRESH_INTERVAL).await;
    }
}

async fn fetch_missing(cluster: &Cluster) -> Option<Missing> {
    let mut cluster_wide = BTreeSet::new();
    for permission in all_permissions() {
        // When restricted to one namespace, skip the cluster-wide checks.
        if cluster.namespace.is_some()
            || !review::is_allowed(&cluster.client, &permission, None).await?
        {
            cluster_wide.insert(permission);
        }
    }
    let mut denied = HashMap::new();
    if !cluster_wide.is_empty() {
        let namespaces = match &cluster.namespace {
            Some(only) => vec![only.clone()],
            None => cluster.namespaces(),
        };
        for namespace in namespaces.into_iter().take(MAX_NAMESPACES) {
            if let Some(rules) = review::fetch_rules(&cluster.client, &namespace).await? {
                let missing = cluster_wide
                    .iter()
                    .filter(|permission| !rules.allows(permission))
                    .cloned()
                    .collect();
                denied.insert(namespace, missing);
            }
        }
    }
    Some(Missing { is_known: true, cluster_wide, denied })
}

impl Cluster {
    /// Queries the permissions that no namespace grants. Returns `None` if the check fails.
    pub async fn fetch_missing_permissions(&self) -> Option<Vec<Permission>> {
        let Missing { cluster_wide, denied, .. } = fetch_missing(self).await?;
        Some(
            cluster_wide
                .into_iter()
                .filter(|permission| denied.values().all(|missing| missing.contains(permission)))
                .collect(),
        )
    }

    /// Asks the API server for a permission that few installations grant, and that the cache
    /// therefore leaves out.
    pub(crate) async fn is_granted(&self, permission: &Permission, namespace: &str) -> bool {
        review::is_allowed(&self.client, permission, Some(namespace)).await == Some(true)
    }

    /// Returns the permissions that an action needs and Menagerie lacks in a namespace, from the
    /// cache.
    pub fn missing_for_action(
        &self,
        action: ActionKind,
        driver: DriverKind,
        namespace: &str,
    ) -> Vec<Permission> {
        let mut missing = self.missing_permissions(required_permissions(action, driver), namespace);
        if matches!(action, ActionKind::Restore | ActionKind::Recover) {
            missing.extend(self.missing_permissions(&[EXEC], namespace));
        }
        missing
    }

    /// Returns whether the cache shows that all of these are granted in a namespace. Background
    /// work uses this to avoid denied requests.
    pub fn has_permissions(&self, required: &[Permission], namespace: &str) -> bool {
        let missing = self.permissions.0.read();
        let denied = missing.denied.get(namespace).unwrap_or(&missing.cluster_wide);
        missing.is_known && !required.iter().any(|permission| denied.contains(permission))
    }

    /// Returns those of `required` that Menagerie lacks in a namespace, from the cache.
    pub fn missing_permissions(&self, required: &[Permission], namespace: &str) -> Vec<Permission> {
        let namespace_exists = self.namespace.as_deref() == Some(namespace)
            || self.objects.namespaces.find("", namespace).is_some()
            || !self.objects.stateful_sets.in_namespace(namespace).is_empty();
        let required = required
            .iter()
            .filter(|permission| !namespace_exists || **permission != CREATE_NAMESPACE);
        let missing = self.permissions.0.read();
        let denied = match missing.denied.get(namespace) {
            Some(denied) => denied,
            None if namespace_exists => return Vec::new(),
            // A namespace that doesn't exist can't have a RoleBinding.
            None => &missing.cluster_wide,
        };
        required.filter(|permission| denied.contains(*permission)).cloned().collect()
    }

    /// Returns whether port forwarding is denied in every namespace.
    pub(super) fn is_port_forward_denied(&self) -> bool {
        let missing = self.permissions.0.read();
        let is_denied_in_all = missing.denied.values().all(|denied| denied.contains(&PORT_FORWARD));
        missing.cluster_wide.contains(&PORT_FORWARD) && is_denied_in_all
    }
}
