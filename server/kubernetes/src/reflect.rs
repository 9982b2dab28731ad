//! The object cache of one cluster: a reflector per kind, and the mapping from each change to the StatefulSets that it affects. Reads never
//! send a list request to the API server.

use std::{collections::BTreeMap, sync::Arc};

use k8s_openapi::{
    api::{
        apps::v1::StatefulSet,
        core::v1::{Event as CoreEvent, Namespace, PersistentVolumeClaim, Service},
        discovery::v1::EndpointSlice,
        policy::v1::PodDisruptionBudget,
        storage::v1::StorageClass,
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{
    Api, Client, Resource,
    core::NamespaceResourceScope,
    runtime::{
        reflector::{Lookup, ObjectRef, Store, store::Writer},
        watcher::{Config, Event},
    },
};
use menagerie_core::clock::Clock;
use menagerie_model::{Permission, Timestamp};
use tokio::sync::Mutex;

use super::{
    changes::Changes,
    driver::makers_name,
    event_log::{EventLog, Stem, without_ordinal},
    feed::{Condition, Feed},
    node::Node,
    owners::Owners,
    pod::Pod,
    prune::Watched,
};

/// The watch and the cached objects of one kind.
pub(super) struct Kind<K: Watched + Lookup<DynamicType = ()>> {
    feed: Feed,
    writer: Mutex<Writer<K>>,
    store: Store<K>,
}

impl<K: Watched + Lookup<DynamicType = ()>> Default for Kind<K> {
    fn default() -> Self {
        let writer = Writer::new(());
        Self { feed: Feed::default(), store: writer.as_reader(), writer: Mutex::new(writer) }
    }
}

impl<K: Watched + Lookup<DynamicType = ()>> Kind<K> {
    pub(super) fn find(&self, namespace: &str, name: &str) -> Option<Arc<K>> {
        self.store.get(&ObjectRef::new(name).within(namespace))
    }

    pub(super) fn within(&self, namespace: &str) -> Vec<Arc<K>> {
        self.store.state_filter(|object| object.meta().namespace.as_deref() == Some(namespace))
    }

    pub(super) fn all(&self) -> Vec<Arc<K>> {
        self.store.state()
    }

    /// Watches the namespaces in scope until the future is dropped. Calls `on_change` for each object that changes after the initial list.
    pub(super) async fn follow(&self, watching: &Watching<'_>, touched: impl Fn(&K))
    where
        K: Resource<Scope = NamespaceResourceScope>,
    {
        self.follow_some(watching, (watching.api(), Config::default()), touched).await;
    }

    /// Like `watch`, for the entire cluster.
    pub(super) async fn follow_all(&self, watching: &Watching<'_>, touched: impl Fn(&K)) {
        self.follow_some(watching, (Api::all(watching.client.clone()), Config::default()), touched).await;
    }

    /// Like `watch`, with a custom `Api` and selectors.
    pub(super) async fn follow_some(&self, watching: &Watching<'_>, some: (Api<K>, Config), touched: impl Fn(&K)) {
        let mut writer = self.writer.lock().await;
        let take = |event: Event<K>| {
            let event = match event {
                // Treat an object that is no longer relevant as deleted.
                Event::Apply(object) if !object.matters() => Event::Delete(object),
                Event::InitApply(object) if !object.matters() => return,
                event => event,
            };
            let event = match event {
                Event::Apply(object) => Event::Apply(object.kept()),
                Event::InitApply(object) => Event::InitApply(object.kept()),
                event => event,
            };
            writer.apply_watcher_event(&event);
            if let Event::Apply(object) | Event::Delete(object) = &event {
                touched(object);
            }
        };
        self.feed.follow(watching.cluster, some, watching.clock, take, || watching.changes.touch_everything()).await;
    }

    /// Empties the cache when the kind is no longer served.
    pub(super) async fn clear(&self) {
        let mut writer = self.writer.lock().await;
        writer.apply_watcher_event(&Event::Init);
        writer.apply_watcher_event(&Event::InitDone);
        self.feed.reset();
    }

    pub(super) fn condition(&self) -> Condition {
        self.feed.condition()
    }
}

/// The context shared by all watches of a cluster.
pub(super) struct Watching<'a> {
    pub cluster: &'a str,
    /// The only namespace in scope, or `None` for all.
    pub namespace: Option<&'a str>,
    /// The namespace of OpenSaola's packages.
    pub packages: &'a str,
    pub client: Client,
    pub clock: Clock,
    pub changes: &'a Changes,
}

impl Watching<'_> {
    /// Returns an `Api` for the namespaces in scope.
    fn api<K: Resource<DynamicType = (), Scope = NamespaceResourceScope>>(&self) -> Api<K> {
        match self.namespace {
            Some(namespace) => Api::namespaced(self.client.clone(), namespace),
            None => Api::all(self.client.clone()),
        }
    }

    /// Returns the `Api` and selector that watch the Namespace objects in scope.
    fn namespaces(&self) -> (Api<Namespace>, Config) {
        let only = self.namespace.map(|namespace| Config::default().fields(&format!("metadata.name={namespace}")));
        (Api::all(self.client.clone()), only.unwrap_or_default())
    }
}

/// The reflectors of one cluster.
#[derive(Default)]
pub(super) struct Objects {
    pub stateful_sets: Kind<StatefulSet>,
    pub pods: Kind<Pod>,
    pub services: Kind<Service>,
    pub claims: Kind<PersistentVolumeClaim>,
    pub budgets: Kind<PodDisruptionBudget>,
    pub slices: Kind<EndpointSlice>,
    pub namespaces: Kind<Namespace>,
    pub storage_classes: Kind<StorageClass>,
    pub nodes: Kind<Node>,
    pub owners: Owners,
    pub events: EventLog,
    events_feed: Feed,
}

impl Objects {
    /// Watches every kind until the future is dropped. A forbidden kind doesn't affect the others.
    pub(super) async fn follow(&self, watching: &Watching<'_>) {
        let changes = watching.changes;
        let maker_of_pod = |pod: &Pod| {
            let maker = makers_name(pod);
            maker.iter().for_each(|maker| self.touch_set(changes, pod.metadata.namespace.as_deref().unwrap_or_default(), maker));
        };
        let take_event = |event| {
            if let Some(stem) = self.events.take(event) {
                self.touch_stem(changes, &stem);
            }
        };
        tokio::join!(
            self.stateful_sets.follow(watching, |set| self.touch_chain(changes, &set.metadata)),
            self.owners.follow(watching, |owner| self.touch_chain(changes, owner)),
            self.pods.follow(watching, maker_of_pod),
            self.services.follow(watching, |service| self.touch_selected(changes, &service.metadata, selector_of_service(service))),
            self.claims.follow(watching, |claim| self.touch_claim(changes, &claim.metadata)),
            self.budgets.follow(watching, |budget| self.touch_selected(changes, &budget.metadata, selector_of_budget(budget))),
            self.slices.follow(watching, |slice| self.touch_targets(changes, slice)),
            self.namespaces.follow_some(watching, watching.namespaces(), |_| {}),
            self.storage_classes.follow_all(watching, |_| {}),
            // Only plans read nodes, so a node change affects no ensemble.
            self.nodes.follow_all(watching, |_| {}),
            self.events_feed
                .follow(watching.cluster, (watching.api::<CoreEvent>(), Config::default()), watching.clock, take_event, || changes
                    .touch_everything()),
        );
    }

    /// Returns whether every kind is synced or forbidden. StatefulSets and pods must be synced.
    pub(super) fn ready(&self) -> bool {
        self.conditions().iter().all(|c| c.ready || c.forbidden.is_some())
            && self.essential().iter().all(|c| c.ready)
            && self.owners.settled()
    }

    /// Returns the earliest failure that may have left the cache stale. A forbidden kind counts only if it is essential.
    pub(super) fn failing_since(&self) -> Option<Timestamp> {
        let others = self.conditions().into_iter().chain(self.owners.conditions()).filter(|c| c.forbidden.is_none());
        others.chain(self.essential()).filter_map(|c| c.failing_since).min()
    }

    /// Returns the read permissions that the API server has denied.
    pub(super) fn forbidden(&self) -> Vec<Permission> {
        self.conditions().into_iter().chain(self.owners.conditions()).filter_map(|c| c.forbidden).collect()
    }

    fn essential(&self) -> [Condition; 2] {
        [self.stateful_sets.feed.condition(), self.pods.feed.condition()]
    }

    fn conditions(&self) -> [Condition; 10] {
        [
            self.stateful_sets.feed.condition(),
            self.pods.feed.condition(),
            self.services.feed.condition(),
            self.claims.feed.condition(),
            self.budgets.feed.condition(),
            self.slices.feed.condition(),
            self.namespaces.feed.condition(),
            self.storage_classes.feed.condition(),
            self.nodes.feed.condition(),
            self.events_feed.condition(),
        ]
    }

    /// Marks the names of the object and its owners as changed, since any of them may be the ensemble's. An extra name costs one lookup.
    fn touch_chain(&self, changes: &Changes, meta: &ObjectMeta) {
        let namespace = meta.namespace.as_deref().unwrap_or_default();
        changes.touch(namespace, meta.name.as_deref().unwrap_or_default());
        for owner in self.owners.above(meta) {
            changes.touch(namespace, owner.metadata.name.as_deref().unwrap_or_default());
        }
    }

    fn touch_set(&self, changes: &Changes, namespace: &str, name: &str) {
        match self.stateful_sets.find(namespace, name) {
            Some(set) => self.touch_chain(changes, &set.metadata),
            None => changes.touch(namespace, name),
        }
    }

    /// Marks every StatefulSet in the namespace that references the claim or matches its name. `<template>-<set>-<ordinal>` is ambiguous,
    /// because both names may contain dashes.
    fn touch_claim(&self, changes: &Changes, meta: &ObjectMeta) {
        let namespace = meta.namespace.as_deref().unwrap_or_default();
        for set in self.stateful_sets.within(namespace).iter().filter(|set| names_claim(set, meta.name.as_deref())) {
            self.touch_chain(changes, &set.metadata);
        }
        if let Some(stem) = meta.name.as_deref().and_then(without_ordinal) {
            self.touch_stem(changes, &Stem { namespace: namespace.into(), claim: true, name: stem.into() });
        }
    }

    fn touch_stem(&self, changes: &Changes, stem: &Stem) {
        if !stem.claim {
            return self.touch_set(changes, &stem.namespace, &stem.name);
        }
        for set in self.stateful_sets.within(&stem.namespace) {
            let name = set.metadata.name.as_deref().unwrap_or_default();
            if stem.name.strip_suffix(name).is_some_and(|template| template.ends_with('-')) {
                self.touch_chain(changes, &set.metadata);
            }
        }
    }

    fn touch_selected(&self, changes: &Changes, meta: &ObjectMeta, selector: Option<&Labels>) {
        let namespace = meta.namespace.as_deref().unwrap_or_default();
        for set in self.stateful_sets.within(namespace) {
            if selector.is_some_and(|selector| selects(selector, &set)) {
                self.touch_chain(changes, &set.metadata);
            }
        }
    }

    /// Marks the StatefulSets whose pods are endpoints of the slice.
    fn touch_targets(&self, changes: &Changes, slice: &EndpointSlice) {
        let namespace = slice.metadata.namespace.as_deref().unwrap_or_default();
        let pods = slice.endpoints.iter().filter_map(|endpoint| endpoint.target_ref.as_ref()?.name.as_deref());
        pods.filter_map(without_ordinal).for_each(|set| self.touch_set(changes, namespace, set));
    }
}

fn names_claim(set: &StatefulSet, claim: Option<&str>) -> bool {
    let pod = set.spec.as_ref().and_then(|spec| spec.template.spec.as_ref());
    let mut volumes = pod.into_iter().flat_map(|pod| pod.volumes.iter().flatten());
    volumes.any(|volume| volume.persistent_volume_claim.as_ref().is_some_and(|named| Some(named.claim_name.as_str()) == claim))
}

pub(super) type Labels = BTreeMap<String, String>;

/// Returns whether a selector matches a StatefulSet's pods. An empty selector, which Kubernetes reads as "none" or "all" depending on the
/// kind, matches nothing.
pub(super) fn selects(selector: &Labels, set: &StatefulSet) -> bool {
    picks(selector, set.spec.as_ref().and_then(|spec| spec.template.metadata.as_ref()).and_then(|meta| meta.labels.as_ref()))
}

/// Like `selects`, for a pod's labels.
pub(super) fn picks(selector: &Labels, labels: Option<&Labels>) -> bool {
    !selector.is_empty() && labels.is_some_and(|labels| selector.iter().all(|(key, value)| labels.get(key) == Some(value)))
}

pub(super) fn selector_of_service(service: &Service) -> Option<&Labels> {
    service.spec.as_ref()?.selector.as_ref()
}

pub(super) fn selector_of_budget(budget: &PodDisruptionBudget) -> Option<&Labels> {
    budget.spec.as_ref()?.selector.as_ref()?.match_labels.as_ref()
}
