//! The operators' custom resources in one cluster.
//!
//! A kind is watched only while periodic discovery finds it, so an operator that isn't installed
//! costs one small request. Ownership is resolved by UID, never by label, because two ensembles may
//! have the same labels.
//!
//! # Invariants
//!
//! - The remains of a deleted object aren't an ensemble.

use std::{sync::Arc, time::Duration};

use k8s_openapi::{
    api::apps::v1::StatefulSet,
    apimachinery::pkg::apis::meta::v1::{ObjectMeta, OwnerReference},
};
use kube::{Client, Resource};
use menagerie_model::ensemble::driver::DriverKind;
use tokio::sync::watch;
use tracing::debug;

use super::{
    custom::{
        Body, Custom, CustomKind, Middleware, MiddlewareAction, MiddlewareBaseline,
        MiddlewareOperator, MiddlewarePackage, Pravega, Stackable,
    },
    opensaola::Platform,
    prune::Watched,
    reflect::{Reflector, WatchContext},
    watcher::WatchStatus,
};

/// A newly installed CRD is noticed within this time.
const DISCOVERY_INTERVAL: Duration = Duration::from_secs(20);
const DISCOVERY_RETRY_DELAY: Duration = Duration::from_secs(2);
/// A longer ownership chain is a mistake or a cycle.
const MAX_CHAIN_LEN: usize = 4;

/// The kinds to discover: group, version and plurals.
const KINDS: [(&str, &str, &[&str]); 4] = [
    (Middleware::GROUP, Middleware::VERSION, PLATFORM_PLURALS),
    (Pravega::GROUP, Pravega::VERSION, &[Pravega::PLURAL]),
    (Stackable::GROUP, Stackable::VERSION, &[Stackable::PLURAL]),
    (OPENSHIFT_KIND.1, "v1", &[OPENSHIFT_KIND.0]),
];
/// Only its presence matters.
const OPENSHIFT_KIND: KindName = ("securitycontextconstraints", "security.openshift.io");
const PLATFORM_PLURALS: &[&str] = &[
    Middleware::PLURAL,
    MiddlewarePackage::PLURAL,
    MiddlewareBaseline::PLURAL,
    MiddlewareOperator::PLURAL,
    MiddlewareAction::PLURAL,
];

/// A kind by plural and group.
type KindName = (&'static str, &'static str);

fn kind_name<K: CustomKind>() -> KindName {
    (K::PLURAL, K::GROUP)
}

/// An operator's custom resource, in the form that drivers read.
#[derive(Clone, Debug)]
pub struct OwnerObject {
    pub driver: DriverKind,
    pub kind: &'static str,
    pub api_version: String,
    pub metadata: ObjectMeta,
    pub body: Arc<Body>,
}

/// A reflector per custom kind, and the kinds that the cluster serves (`None` before the first
/// discovery).
pub(super) struct Owners {
    pub middlewares: Reflector<Custom<Middleware>>,
    pub pravega: Reflector<Custom<Pravega>>,
    pub stackable: Reflector<Custom<Stackable>>,
    pub platform: Platform,
    served: watch::Sender<Option<Vec<KindName>>>,
}

impl Default for Owners {
    fn default() -> Self {
        let served = watch::Sender::new(None);
        let platform = Platform::default();
        Self {
            middlewares: Reflector::default(),
            pravega: Reflector::default(),
            stackable: Reflector::default(),
            platform,
            served,
        }
    }
}

impl Owners {
    /// Watches every served kind until the future is dropped. Calls `on_change` for each changed
    /// object.
    pub(super) async fn run(&self, context: &WatchContext<'_>, on_change: impl Fn(&ObjectMeta)) {
        let on_change = &on_change;
        tokio::join!(
            self.run_discovery(context),
            self.watch_owner_kind(&self.middlewares, context, on_change),
            self.watch_owner_kind(&self.pravega, context, on_change),
            self.watch_owner_kind(&self.stackable, context, on_change),
            self.watch_platform_kind(&self.platform.packages, context),
            self.watch_platform_kind(&self.platform.baselines, context),
            self.watch_platform_kind(&self.platform.operators, context),
            self.watch_platform_kind(&self.platform.actions, context),
            self.run_while_served(
                kind_name::<MiddlewarePackage>(),
                &self.platform.secrets,
                context,
                || self.platform.watch_secrets(context)
            ),
        );
    }

    pub(super) fn is_discovered(&self) -> bool {
        self.served.borrow().is_some()
    }

    /// Returns whether discovery has run and every served kind is either synced or forbidden.
    pub(super) fn is_synced(&self) -> bool {
        self.is_discovered()
            && self.statuses().iter().all(|status| status.ready || status.forbidden.is_some())
    }

    /// Returns whether this driver's CRD is installed.
    pub(super) fn serves(&self, driver: DriverKind) -> bool {
        let name = match driver {
            DriverKind::OpenSaola => kind_name::<Middleware>(),
            DriverKind::Pravega => kind_name::<Pravega>(),
            DriverKind::Stackable => kind_name::<Stackable>(),
            DriverKind::StatefulSet
            | DriverKind::Foreign
            | DriverKind::Address
            | DriverKind::Tenant => return false,
        };
        self.has_kind(&name)
    }

    pub(super) fn is_openshift(&self) -> bool {
        self.has_kind(&OPENSHIFT_KIND)
    }

    fn has_kind(&self, name: &KindName) -> bool {
        self.served.borrow().as_ref().is_some_and(|served| served.contains(name))
    }

    /// Returns the watch status of each served kind.
    pub(super) fn statuses(&self) -> Vec<WatchStatus> {
        if self.served.borrow().as_ref().is_none_or(|served| served.is_empty()) {
            return Vec::new();
        }
        let all = [
            (kind_name::<Middleware>(), self.middlewares.status()),
            (kind_name::<Pravega>(), self.pravega.status()),
            (kind_name::<Stackable>(), self.stackable.status()),
            (kind_name::<MiddlewarePackage>(), self.platform.packages.status()),
            (kind_name::<MiddlewareBaseline>(), self.platform.baselines.status()),
            (kind_name::<MiddlewareOperator>(), self.platform.operators.status()),
            (kind_name::<MiddlewareAction>(), self.platform.actions.status()),
        ];
        all.into_iter().filter(|(name, _)| self.has_kind(name)).map(|(_, status)| status).collect()
    }

    pub(super) fn all(&self) -> Vec<OwnerObject> {
        let middlewares =
            self.middlewares.all().into_iter().map(|o| to_owner(DriverKind::OpenSaola, &o));
        let pravega = self.pravega.all().into_iter().map(|o| to_owner(DriverKind::Pravega, &o));
        let stackable =
            self.stackable.all().into_iter().map(|o| to_owner(DriverKind::Stackable, &o));
        middlewares.chain(pravega).chain(stackable).collect()
    }

    /// Returns the resources with this name, at most one per kind.
    pub(super) fn find_by_name(&self, namespace: &str, name: &str) -> Vec<OwnerObject> {
        let middleware =
            self.middlewares.find(namespace, name).map(|o| to_owner(DriverKind::OpenSaola, &o));
        let pravega = self.pravega.find(namespace, name).map(|o| to_owner(DriverKind::Pravega, &o));
        let stackable =
            self.stackable.find(namespace, name).map(|o| to_owner(DriverKind::Stackable, &o));
        [middleware, pravega, stackable].into_iter().flatten().collect()
    }

    /// Returns the object's known owners, topmost first, without the object itself.
    pub(super) fn ancestors(&self, meta: &ObjectMeta) -> Vec<OwnerObject> {
        let mut chain = Vec::new();
        let mut child = meta.clone();
        while chain.len() < MAX_CHAIN_LEN
            && let Some(owner) = self.owner_of(&child)
        {
            child = owner.metadata.clone();
            chain.push(owner);
        }
        chain.reverse();
        chain
    }

    /// Returns a StatefulSet's known owners, topmost first.
    pub(super) fn for_stateful_set(&self, set: &StatefulSet) -> Vec<OwnerObject> {
        self.ancestors(&set.metadata)
    }

    /// Returns whether the object's controller is of a synced kind but doesn't exist.
    ///
    /// An operator may recreate a child while it finalises the deleted parent. Kubernetes
    /// garbage-collects that child.
    pub(super) fn is_orphaned(&self, meta: &ObjectMeta) -> bool {
        let Some(owner) = controller(meta) else { return false };
        let kinds = [
            (Middleware::KIND, kind_name::<Middleware>(), self.middlewares.status()),
            (Pravega::KIND, kind_name::<Pravega>(), self.pravega.status()),
            (Stackable::KIND, kind_name::<Stackable>(), self.stackable.status()),
        ];
        let group = owner.api_version.split('/').next().unwrap_or_default();
        let mut matching =
            kinds.iter().filter(|(kind, (_, known), _)| *kind == owner.kind && *known == group);
        let is_synced = matching.any(|(_, name, status)| {
            self.has_kind(name) && status.ready && status.forbidden.is_none()
        });
        is_synced && self.owner_of(meta).is_none()
    }

    fn owner_of(&self, meta: &ObjectMeta) -> Option<OwnerObject> {
        let owner = controller(meta)?;
        let group = owner.api_version.split('/').next().unwrap_or_default();
        let candidates = self.find_by_name(meta.namespace.as_deref()?, &owner.name);
        candidates.into_iter().find(|candidate| {
            let same_kind = candidate.kind == owner.kind
                && candidate.api_version.split('/').next() == Some(group);
            same_kind && candidate.metadata.uid.as_deref() == Some(owner.uid.as_str())
        })
    }

    async fn run_discovery(&self, context: &WatchContext<'_>) {
        loop {
            let delay = match discover_kinds(&context.client).await {
                Ok(discovered) => {
                    let kinds = format!("{discovered:?}");
                    let changed = self.served.send_if_modified(|served| {
                        let changed = served.as_ref() != Some(&discovered);
                        *served = Some(discovered);
                        changed
                    });
                    if changed {
                        debug!(
                            cluster.name = context.cluster,
                            "discovered operator kinds: {kinds}"
                        );
                        context.changes.touch_everything();
                    }
                    DISCOVERY_INTERVAL
                }
                Err(_) => DISCOVERY_RETRY_DELAY,
            };
            tokio::time::sleep(delay).await;
        }
    }

    /// Watches a kind while it is served. Deleting its CRD also deletes its objects.
    async fn watch_owner_kind<K: CustomKind>(
        &self,
        kind: &Reflector<Custom<K>>,
        context: &WatchContext<'_>,
        on_change: &impl Fn(&ObjectMeta),
    ) {
        let run = || kind.watch(context, |object: &Custom<K>| on_change(&object.metadata));
        self.run_while_served(kind_name::<K>(), kind, context, run).await;
    }

    /// Watches one of OpenSaola's supporting kinds cluster-wide, since its objects can be anywhere.
    async fn watch_platform_kind<K: CustomKind>(
        &self,
        kind: &Reflector<Custom<K>>,
        context: &WatchContext<'_>,
    ) {
        self.run_while_served(kind_name::<K>(), kind, context, || {
            kind.watch_all(context, |_| context.changes.touch_everything())
        })
        .await;
    }

    async fn run_while_served<K, F>(
        &self,
        name: KindName,
        kind: &Reflector<K>,
        context: &WatchContext<'_>,
        run: impl Fn() -> F,
    ) where
        K: Watched,
        F: Future<Output = ()>,
    {
        let mut served = self.served.subscribe();
        let has_kind = |served: &Option<Vec<KindName>>| {
            served.as_ref().is_some_and(|served| served.contains(&name))
        };
        loop {
            if served.wait_for(has_kind).await.is_err() {
                return;
            }
            tokio::select! {
                () = run() => {}
                _ = served.wait_for(|served| !has_kind(served)) => {}
            }
            kind.clear();
            context.changes.touch_everything();
        }
    }
}

/// Returns the reference to the object's controller, which recreates it after deletion.
pub(super) fn controller(meta: &ObjectMeta) -> Option<&OwnerReference> {
    meta.owner_references.iter().flatten().find(|owner| owner.controller == Some(true))
}

/// Returns the kinds that the API server serves in the versions that the drivers support.
async fn discover_kinds(client: &Client) -> kube::Result<Vec<KindName>> {
    let groups = client.list_api_groups().await?;
    let mut discovered = Vec::new();
    for (group, version, plurals) in KINDS {
        let group_version = format!("{group}/{version}");
        let versions = groups.groups.iter().filter(|g| g.name == group).flat_map(|g| &g.versions);
        if versions.into_iter().any(|v| v.group_version == group_version) {
            let resources = client.list_api_group_resources(&group_version).await?.resources;
            let available = plurals
                .iter()
                .filter(|plural| resources.iter().any(|resource| resource.name == **plural));
            discovered.extend(available.map(|plural| (*plural, group)));
        }
    }
    Ok(discovered)
}

fn to_owner<K: CustomKind>(driver: DriverKind, custom: &Custom<K>) -> OwnerObject {
    OwnerObject {
        driver,
        kind: K::KIND,
        api_version: <Custom<K> as Resource>::api_version(&()).into_owned(),
        metadata: custom.metadata.clone(),
        body: custom.body.clone(),
    }
}
