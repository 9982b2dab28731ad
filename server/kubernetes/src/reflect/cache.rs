//! The object cache of one cluster: a reflector per kind, and the mapping from each change to the
//! StatefulSets that it affects.

use k8s_openapi::{
    api::{
        apps::v1::StatefulSet,
        core::v1::{Event as CoreEvent, Namespace, PersistentVolumeClaim, Service},
        policy::v1::PodDisruptionBudget,
        storage::v1::StorageClass,
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::runtime::watcher::Config;
use menagerie_model::{Permission, Timestamp};

use super::{Reflector, WatchContext};
use crate::{
    changes::Changes,
    driver::workload_name,
    endpoint_slice::EndpointSlice,
    event_log::{EventLog, Stem, strip_ordinal},
    node::Node,
    owners::Owners,
    pod::Pod,
    selectors::{budget_covers, service_selects},
    watcher::Watcher,
};

/// The reflectors of one cluster.
#[derive(Default)]
pub(crate) struct ObjectCache {
    pub stateful_sets: Reflector<StatefulSet>,
    pub pods: Reflector<Pod>,
    pub services: Reflector<Service>,
    pub claims: Reflector<PersistentVolumeClaim>,
    pub budgets: Reflector<PodDisruptionBudget>,
    pub slices: Reflector<EndpointSlice>,
    pub namespaces: Reflector<Namespace>,
    pub storage_classes: Reflector<StorageClass>,
    pub nodes: Reflector<Node>,
    pub owners: Owners,
    pub events: EventLog,
    event_watcher: Watcher,
}

/// The health of all watches of a cluster. A forbidden kind makes the cache neither unsynced nor
/// stale, except for StatefulSets and pods.
pub(crate) struct CacheStatus {
    pub is_synced: bool,
    /// The earliest failure that may have left the cache stale.
    pub failing_since: Option<Timestamp>,
    /// The read permissions that the API server has denied.
    pub forbidden: Vec<Permission>,
}

impl ObjectCache {
    /// Watches every kind until the future is dropped. A forbidden kind doesn't affect the others.
    pub(crate) async fn watch(&self, context: &WatchContext<'_>) {
        let changes = context.changes;
        let on_pod_change = |pod: &Pod| {
            let workload = workload_name(pod);
            workload.iter().for_each(|workload| {
                self.touch_set(
                    changes,
                    pod.metadata.namespace.as_deref().unwrap_or_default(),
                    workload,
                )
            });
        };
        let on_event = |event| {
            if let Some(stem) = self.events.apply(event) {
                self.touch_stem(changes, &stem);
            }
        };
        // The lists compete for the API server, so they start in order of urgency: what exists,
        // then its health, then the events.
        let watch_dependents = async {
            self.stateful_sets.watcher.first_attempt().await;
            tokio::join!(
                self.pods.watch(context, on_pod_change),
                self.services.watch(context, |service| self.touch_selected(
                    changes,
                    &service.metadata,
                    |set| service_selects(service, set)
                )),
                self.claims.watch(context, |claim| self.touch_claim(changes, &claim.metadata)),
                self.budgets.watch(context, |budget| self.touch_selected(
                    changes,
                    &budget.metadata,
                    |set| budget_covers(budget, set)
                )),
                self.slices.watch(context, |slice| self.touch_targets(changes, slice)),
                self.namespaces.watch_filtered(context, context.namespaces(), |_| {}),
                self.storage_classes.watch_all(context, |_| {}),
                // Only plans read nodes, so a node change affects no ensemble.
                self.nodes.watch_all(context, |_| {}),
            );
        };
        let watch_events = async {
            self.pods.watcher.first_attempt().await;
            let source = (context.api::<CoreEvent>(), Config::default());
            self.event_watcher
                .run(context.cluster, source, context.clock, on_event, || {
                    changes.touch_everything()
                })
                .await;
        };
        tokio::join!(
            self.stateful_sets.watch(context, |set| self.touch_chain(changes, &set.metadata)),
            self.owners.run(context, |owner| self.touch_chain(changes, owner)),
            watch_dependents,
            watch_events,
        );
    }

    /// Sums up the watches. Every list of the fleet asks for this, so each is read once.
    pub(crate) fn status(&self) -> CacheStatus {
        let essential = [&self.stateful_sets.watcher, &self.pods.watcher]
            .map(|watcher| (watcher.status(), true));
        let others = [
            &self.services.watcher,
            &self.claims.watcher,
            &self.budgets.watcher,
            &self.slices.watcher,
            &self.namespaces.watcher,
            &self.storage_classes.watcher,
            &self.nodes.watcher,
            &self.event_watcher,
        ];
        let mut total = CacheStatus {
            is_synced: self.owners.is_discovered(),
            failing_since: None,
            forbidden: Vec::new(),
        };
        let others = others.into_iter().map(Watcher::status).chain(self.owners.statuses());
        for (status, is_essential) in
            essential.into_iter().chain(others.map(|status| (status, false)))
        {
            if is_essential || status.forbidden.is_none() {
                total.is_synced &= status.ready;
                total.failing_since =
                    total.failing_since.into_iter().chain(status.failing_since).min();
            }
            total.forbidden.extend(status.forbidden);
        }
        total
    }

    /// Marks the names of the object and its owners as changed, since any of them may be the
    /// ensemble's. An extra name costs one lookup.
    fn touch_chain(&self, changes: &Changes, meta: &ObjectMeta) {
        let namespace = meta.namespace.as_deref().unwrap_or_default();
        changes.touch(namespace, meta.name.as_deref().unwrap_or_default());
        for owner in self.owners.ancestors(meta) {
            changes.touch(namespace, owner.metadata.name.as_deref().unwrap_or_default());
        }
    }

    fn touch_set(&self, changes: &Changes, namespace: &str, name: &str) {
        match self.stateful_sets.find(namespace, name) {
            Some(set) => self.touch_chain(changes, &set.metadata),
            None => changes.touch(namespace, name),
        }
    }

    /// Marks every StatefulSet in the namespace that references the claim or matches its name.
    /// `<template>-<set>-<ordinal>` is ambiguous, because both names may contain dashes.
    fn touch_claim(&self, changes: &Changes, meta: &ObjectMeta) {
        let namespace = meta.namespace.as_deref().unwrap_or_default();
        for set in self
            .stateful_sets
            .in_namespace(namespace)
            .iter()
            .filter(|set| references_claim(set, meta.name.as_deref()))
        {
            self.touch_chain(changes, &set.metadata);
        }
        if let Some(stem) = meta.name.as_deref().and_then(strip_ordinal) {
            self.touch_stem(
                changes,
                &Stem { namespace: namespace.into(), is_claim: true, name: stem.into() },
            );
        }
    }

    fn touch_stem(&self, changes: &Changes, stem: &Stem) {
        if !stem.is_claim {
            return self.touch_set(changes, &stem.namespace, &stem.name);
        }
        for set in self.stateful_sets.in_namespace(&stem.namespace) {
            let name = set.metadata.name.as_deref().unwrap_or_default();
            if stem.name.strip_suffix(name).is_some_and(|template| template.ends_with('-')) {
                self.touch_chain(changes, &set.metadata);
            }
        }
    }

    fn touch_selected(
        &self,
        changes: &Changes,
        meta: &ObjectMeta,
        is_selected: impl Fn(&StatefulSet) -> bool,
    ) {
        let namespace = meta.namespace.as_deref().unwrap_or_default();
        for set in self.stateful_sets.in_namespace(namespace) {
            if is_selected(&set) {
                self.touch_chain(changes, &set.metadata);
            }
        }
    }

    /// Marks the StatefulSets whose pods are endpoints of the slice.
    fn touch_targets(&self, changes: &Changes, slice: &EndpointSlice) {
        let namespace = slice.metadata.namespace.as_deref().unwrap_or_default();
        let pods = slice.targets().filter_map(|target| target.name.as_deref());
        pods.filter_map(strip_ordinal).for_each(|set| self.touch_set(changes, namespace, set));
    }
}

fn references_claim(set: &StatefulSet, claim: Option<&str>) -> bool {
    let pod = set.spec.as_ref().and_then(|spec| spec.template.spec.as_ref());
    let mut volumes = pod.into_iter().flat_map(|pod| pod.volumes.iter().flatten());
    volumes.any(|volume| {
        volume
            .persistent_volume_claim
            .as_ref()
            .is_some_and(|source| Some(source.claim_name.as_str()) == claim)
    })
}
