//! The operators' custom resources in one cluster.
//!
//! A kind is watched only while periodic discovery finds it, so an operator that isn't installed costs one small request. Ownership is
//! resolved by UID, never by label, because two ensembles may have the same labels.

use std::{sync::Arc, time::Duration};

use k8s_openapi::{
    api::apps::v1::StatefulSet,
    apimachinery::pkg::apis::meta::v1::{ObjectMeta, OwnerReference},
};
use kube::{Client, Resource, runtime::reflector::Lookup};
use menagerie_model::ensemble::driver::DriverKind;
use tokio::sync::watch;
use tracing::debug;

use super::{
    custom::{
        Body, Custom, CustomKind, Middleware, MiddlewareAction, MiddlewareBaseline, MiddlewareOperator, MiddlewarePackage, Pravega,
        Stackable,
    },
    feed::Condition,
    platform::Platform,
    prune::Watched,
    reflect::{Kind, Watching},
};

/// A newly installed CRD is noticed within this time.
const ASK_AGAIN: Duration = Duration::from_secs(20);
const ASK_AGAIN_SOON: Duration = Duration::from_secs(2);
/// A longer ownership chain is a mistake or a cycle.
const LONGEST_CHAIN: usize = 4;

/// The kinds to discover: group, version and plurals.
const KINDS: [(&str, &str, &[&str]); 3] = [
    (Middleware::GROUP, Middleware::VERSION, PLATFORM),
    (Pravega::GROUP, Pravega::VERSION, &[Pravega::PLURAL]),
    (Stackable::GROUP, Stackable::VERSION, &[Stackable::PLURAL]),
];
const PLATFORM: &[&str] =
    &[Middleware::PLURAL, MiddlewarePackage::PLURAL, MiddlewareBaseline::PLURAL, MiddlewareOperator::PLURAL, MiddlewareAction::PLURAL];

/// A kind by plural and group.
type KindName = (&'static str, &'static str);

fn name_of<K: CustomKind>() -> KindName {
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

/// A reflector per custom kind, and the kinds that the cluster serves (`None` before the first discovery).
pub(super) struct Owners {
    pub middlewares: Kind<Custom<Middleware>>,
    pub pravega: Kind<Custom<Pravega>>,
    pub stackable: Kind<Custom<Stackable>>,
    pub platform: Platform,
    served: watch::Sender<Option<Vec<KindName>>>,
}

impl Default for Owners {
    fn default() -> Self {
        let served = watch::Sender::new(None);
        let platform = Platform::default();
        Self { middlewares: Kind::default(), pravega: Kind::default(), stackable: Kind::default(), platform, served }
    }
}

impl Owners {
    /// Watches every served kind until the future is dropped. Calls `on_change` for each changed object.
    pub(super) async fn follow(&self, watching: &Watching<'_>, touched: impl Fn(&ObjectMeta)) {
        let touched = &touched;
        tokio::join!(
            self.ask(watching),
            self.while_served(&self.middlewares, watching, touched),
            self.while_served(&self.pravega, watching, touched),
            self.while_served(&self.stackable, watching, touched),
            self.while_offered(&self.platform.packages, watching),
            self.while_offered(&self.platform.baselines, watching),
            self.while_offered(&self.platform.operators, watching),
            self.while_offered(&self.platform.actions, watching),
            self.while_has(name_of::<MiddlewarePackage>(), &self.platform.secrets, watching, || self.platform.follow_secrets(watching)),
        );
    }

    /// Returns whether discovery has run and every served kind is either synced or forbidden.
    pub(super) fn settled(&self) -> bool {
        self.served.borrow().is_some() && self.conditions().iter().all(|c| c.ready || c.forbidden.is_some())
    }

    /// Returns whether this driver's CRD is installed.
    pub(super) fn serves(&self, driver: DriverKind) -> bool {
        let name = match driver {
            DriverKind::OpenSaola => name_of::<Middleware>(),
            DriverKind::Pravega => name_of::<Pravega>(),
            DriverKind::Stackable => name_of::<Stackable>(),
            DriverKind::StatefulSet | DriverKind::Foreign => return false,
        };
        self.has(&name)
    }

    fn has(&self, name: &KindName) -> bool {
        self.served.borrow().as_ref().is_some_and(|served| served.contains(name))
    }

    /// Returns the watch status of each served kind.
    pub(super) fn conditions(&self) -> Vec<Condition> {
        let all = [
            (name_of::<Middleware>(), self.middlewares.condition()),
            (name_of::<Pravega>(), self.pravega.condition()),
            (name_of::<Stackable>(), self.stackable.condition()),
            (name_of::<MiddlewarePackage>(), self.platform.packages.condition()),
            (name_of::<MiddlewareBaseline>(), self.platform.baselines.condition()),
            (name_of::<MiddlewareOperator>(), self.platform.operators.condition()),
            (name_of::<MiddlewareAction>(), self.platform.actions.condition()),
        ];
        all.into_iter().filter(|(name, _)| self.has(name)).map(|(_, condition)| condition).collect()
    }

    pub(super) fn all(&self) -> Vec<OwnerObject> {
        let middlewares = self.middlewares.all().into_iter().map(|o| object(DriverKind::OpenSaola, &o));
        let pravega = self.pravega.all().into_iter().map(|o| object(DriverKind::Pravega, &o));
        let stackable = self.stackable.all().into_iter().map(|o| object(DriverKind::Stackable, &o));
        middlewares.chain(pravega).chain(stackable).collect()
    }

    /// Returns the resources with this name, at most one per kind.
    pub(super) fn named(&self, namespace: &str, name: &str) -> Vec<OwnerObject> {
        let middleware = self.middlewares.find(namespace, name).map(|o| object(DriverKind::OpenSaola, &o));
        let pravega = self.pravega.find(namespace, name).map(|o| object(DriverKind::Pravega, &o));
        let stackable = self.stackable.find(namespace, name).map(|o| object(DriverKind::Stackable, &o));
        [middleware, pravega, stackable].into_iter().flatten().collect()
    }

    /// Returns the object's known owners, topmost first, without the object itself.
    pub(super) fn above(&self, meta: &ObjectMeta) -> Vec<OwnerObject> {
        let mut chain = Vec::new();
        let mut below = meta.clone();
        while let Some(owner) = self.owner_of(&below).filter(|_| chain.len() < LONGEST_CHAIN) {
            below = owner.metadata.clone();
            chain.push(owner);
        }
        chain.reverse();
        chain
    }

    /// Returns a StatefulSet's known owners, topmost first.
    pub(super) fn of_set(&self, set: &StatefulSet) -> Vec<OwnerObject> {
        self.above(&set.metadata)
    }

    /// Returns whether the object's controller is of a synced kind but doesn't exist.
    ///
    /// An operator may recreate a child while it finalises the deleted parent. Kubernetes garbage-collects that child.
    pub(super) fn is_bereft(&self, meta: &ObjectMeta) -> bool {
        let Some(owner) = controller(meta) else { return false };
        let kinds = [
            (Middleware::KIND, name_of::<Middleware>(), self.middlewares.condition()),
            (Pravega::KIND, name_of::<Pravega>(), self.pravega.condition()),
            (Stackable::KIND, name_of::<Stackable>(), self.stackable.condition()),
        ];
        let group = owner.api_version.split('/').next().unwrap_or_default();
        let mut of_kind = kinds.iter().filter(|(kind, (_, known), _)| *kind == owner.kind && *known == group);
        let is_read = of_kind.any(|(_, name, condition)| self.has(name) && condition.ready && condition.forbidden.is_none());
        is_read && self.owner_of(meta).is_none()
    }

    fn owner_of(&self, meta: &ObjectMeta) -> Option<OwnerObject> {
        let owner = controller(meta)?;
        let group = owner.api_version.split('/').next().unwrap_or_default();
        let candidates = self.named(meta.namespace.as_deref()?, &owner.name);
        candidates.into_iter().find(|candidate| {
            let same_kind = candidate.kind == owner.kind && candidate.api_version.split('/').next() == Some(group);
            same_kind && candidate.metadata.uid.as_deref() == Some(owner.uid.as_str())
        })
    }

    async fn ask(&self, watching: &Watching<'_>) {
        loop {
            let pause = match served(&watching.client).await {
                Ok(found) => {
                    let kinds = format!("{found:?}");
                    let changed = self.served.send_if_modified(|served| {
                        let changed = served.as_ref() != Some(&found);
                        *served = Some(found);
                        changed
                    });
                    if changed {
                        debug!(cluster.name = watching.cluster, "discovered operator kinds: {kinds}");
                        watching.changes.touch_everything();
                    }
                    ASK_AGAIN
                }
                Err(_) => ASK_AGAIN_SOON,
            };
            tokio::time::sleep(pause).await;
        }
    }

    /// Watches a kind while it is served. Deleting its CRD also deletes its objects.
    async fn while_served<K: CustomKind>(&self, kind: &Kind<Custom<K>>, watching: &Watching<'_>, touched: &impl Fn(&ObjectMeta)) {
        let follow = || kind.follow(watching, |object: &Custom<K>| touched(&object.metadata));
        self.while_has(name_of::<K>(), kind, watching, follow).await;
    }

    /// Watches one of OpenSaola's supporting kinds cluster-wide, since its objects can be anywhere.
    async fn while_offered<K: CustomKind>(&self, kind: &Kind<Custom<K>>, watching: &Watching<'_>) {
        self.while_has(name_of::<K>(), kind, watching, || kind.follow_all(watching, |_| watching.changes.touch_everything())).await;
    }

    async fn while_has<K, F>(&self, name: KindName, kind: &Kind<K>, watching: &Watching<'_>, follow: impl Fn() -> F)
    where
        K: Watched + Lookup<DynamicType = ()>,
        F: Future<Output = ()>,
    {
        let mut served = self.served.subscribe();
        let has = |served: &Option<Vec<KindName>>| served.as_ref().is_some_and(|served| served.contains(&name));
        loop {
            if served.wait_for(has).await.is_err() {
                return;
            }
            tokio::select! {
                () = follow() => {}
                _ = served.wait_for(|served| !has(served)) => {}
            }
            kind.clear().await;
            watching.changes.touch_everything();
        }
    }
}

/// Returns the reference to the object's controller, which recreates it after deletion.
pub(super) fn controller(meta: &ObjectMeta) -> Option<&OwnerReference> {
    meta.owner_references.iter().flatten().find(|owner| owner.controller == Some(true))
}

/// Returns the kinds that the API server serves in the versions that the drivers support.
async fn served(client: &Client) -> kube::Result<Vec<KindName>> {
    let groups = client.list_api_groups().await?;
    let mut found = Vec::new();
    for (group, version, plurals) in KINDS {
        let group_version = format!("{group}/{version}");
        let versions = groups.groups.iter().filter(|g| g.name == group).flat_map(|g| &g.versions);
        if versions.into_iter().any(|v| v.group_version == group_version) {
            let resources = client.list_api_group_resources(&group_version).await?.resources;
            let there = plurals.iter().filter(|plural| resources.iter().any(|resource| resource.name == **plural));
            found.extend(there.map(|plural| (*plural, group)));
        }
    }
    Ok(found)
}

fn object<K: CustomKind>(driver: DriverKind, custom: &Custom<K>) -> OwnerObject {
    OwnerObject {
        driver,
        kind: K::KIND,
        api_version: <Custom<K> as Resource>::api_version(&()).into_owned(),
        metadata: custom.metadata.clone(),
        body: custom.body.clone(),
    }
}
