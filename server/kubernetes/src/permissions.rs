//! Menagerie's Kubernetes permissions, checked at start-up and every minute so that plans and pages don't have to. An unknown permission
//! counts as granted, because a plan's dry run makes the final decision.

mod actions;
mod ask;

use std::{
    collections::{BTreeSet, HashMap},
    sync::{PoisonError, RwLock},
    time::Duration,
};

use kube::Client;
use menagerie_model::{Permission, action::ActionKind, ensemble::driver::DriverKind};

pub(super) use self::actions::PORT_FORWARD;
pub use self::actions::{EVICT, HOLD, POLICY, needs, needs_of_trigger};
use self::actions::{MAKE_NAMESPACE, every};
use super::Cluster;

/// Permissions change only when an administrator changes them.
const PAUSE: Duration = Duration::from_secs(60);
/// How often to check whether the namespaces have synced.
const FIRST_LOOK: Duration = Duration::from_millis(200);
/// The limit on namespaces that are checked individually.
const NAMESPACES: usize = 256;

/// A cache of the permissions known to be missing.
#[derive(Default)]
pub(super) struct Permissions(RwLock<Missing>);

#[derive(Default)]
struct Missing {
    /// Whether a check has completed.
    is_known: bool,
    /// Permissions that aren't granted cluster-wide.
    everywhere: BTreeSet<Permission>,
    /// The subset of `cluster_wide` that each namespace doesn't grant either.
    within: HashMap<String, BTreeSet<Permission>>,
}

impl Permissions {
    /// Refreshes the cache until the future is dropped. A failed check keeps the previous result.
    pub(super) async fn follow(&self, cluster: &Cluster) {
        while !cluster.objects.ready() {
            tokio::time::sleep(FIRST_LOOK).await;
        }
        loop {
            if let Some(missing) = asked(cluster).await {
                *self.0.write().unwrap_or_else(PoisonError::into_inner) = missing;
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    fn read<T>(&self, look: impl FnOnce(&Missing) -> T) -> T {
        look(&self.0.read().unwrap_or_else(PoisonError::into_inner))
    }
}

/// Waits until a permission is granted in a namespace, to avoid requests that would be denied. A failed check counts as granted.
pub(super) async fn awaited(client: &Client, permission: &Permission, namespace: &str) {
    while ask::one(client, permission, Some(namespace)).await == Some(false) {
        tokio::time::sleep(PAUSE).await;
    }
}

async fn asked(cluster: &Cluster) -> Option<Missing> {
    let mut everywhere = BTreeSet::new();
    for permission in every() {
        // When restricted to one namespace, skip the cluster-wide checks.
        if cluster.namespace.is_some() || !ask::one(&cluster.client, &permission, None).await? {
            everywhere.insert(permission);
        }
    }
    let mut within = HashMap::new();
    if !everywhere.is_empty() {
        let namespaces = cluster.namespace.clone().map_or_else(|| cluster.namespaces(), |only| vec![only]);
        for namespace in namespaces.into_iter().take(NAMESPACES) {
            if let Some(given) = ask::within(&cluster.client, &namespace).await? {
                let missing = everywhere.iter().filter(|permission| !given.gives(permission)).cloned().collect();
                within.insert(namespace, missing);
            }
        }
    }
    Some(Missing { is_known: true, everywhere, within })
}

impl Cluster {
    /// Queries the permissions that no namespace grants. Returns `None` if the check fails.
    pub async fn lacking(&self) -> Option<Vec<Permission>> {
        let Missing { everywhere, within, .. } = asked(self).await?;
        Some(everywhere.into_iter().filter(|permission| within.values().all(|missing| missing.contains(permission))).collect())
    }

    /// Returns the permissions that an action needs and Menagerie lacks in a namespace, from the cache.
    pub fn missing(&self, action: ActionKind, driver: DriverKind, namespace: &str) -> Vec<Permission> {
        self.lacks(needs(action, driver), namespace)
    }

    /// Returns whether the cache shows that all of these are granted in a namespace. Background work uses this to avoid denied requests.
    pub fn gives(&self, needs: &[Permission], namespace: &str) -> bool {
        self.permissions.read(|missing| {
            let lacked = missing.within.get(namespace).unwrap_or(&missing.everywhere);
            missing.is_known && !needs.iter().any(|permission| lacked.contains(permission))
        })
    }

    /// Returns those of `required` that Menagerie lacks in a namespace, from the cache.
    pub fn lacks(&self, needs: &[Permission], namespace: &str) -> Vec<Permission> {
        let is_there = self.namespace.as_deref() == Some(namespace)
            || self.objects.namespaces.find("", namespace).is_some()
            || !self.objects.stateful_sets.within(namespace).is_empty();
        let needs = needs.iter().filter(|permission| !is_there || **permission != MAKE_NAMESPACE);
        self.permissions.read(|missing| {
            let lacks = |permission: &&Permission| match missing.within.get(namespace) {
                Some(within) => within.contains(*permission),
                // A namespace that doesn't exist can't have a RoleBinding.
                None => !is_there && missing.everywhere.contains(*permission),
            };
            needs.filter(lacks).cloned().collect()
        })
    }

    /// Returns whether port forwarding is denied in every namespace.
    pub(super) fn lacks_port_forward(&self) -> bool {
        self.permissions.read(|missing| {
            let nowhere = missing.within.values().all(|within| within.contains(&PORT_FORWARD));
            missing.everywhere.contains(&PORT_FORWARD) && nowhere
        })
    }
}
