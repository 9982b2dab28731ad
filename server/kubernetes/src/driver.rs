//! Drivers: turn Kubernetes objects into an observed ensemble, with one module per deployment method. They are pure, with no client or
//! clock.
//!
//! Members, volumes and ports come from the StatefulSets, which every supported operator creates. A driver adds what the custom resources
//! above them report, and how to change those. Pods without a StatefulSet are shown too, but never changed.

mod evidence;
mod facts;
mod kept;
mod layers;
mod loose;
mod opensaola;
mod pod_facts;
mod pravega;
mod recognise;
mod served;
mod stackable;
mod stateful_set;

use std::sync::Arc;

use k8s_openapi::{
    api::{
        apps::v1::StatefulSet,
        core::v1::{PersistentVolumeClaim, Service},
        discovery::v1::EndpointSlice,
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
pub use loose::{
    Loose, client_port as loose_port, is_doubt as is_loose_doubt, is_loose, makers_name, makers_uid, observe as observe_loose,
};
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    EnsembleName, Timestamp,
    ensemble::{
        driver::{DriverKind, Layer, Layout, OwnerSize},
        owner_trouble::OwnerTrouble,
        status::KubeEvent,
    },
};
pub use recognise::{Container, doubt, is_refused, recognise};
pub use stateful_set::{POD_NAME, client_port, leads_clients, volume_of};

use super::{mark, owners::OwnerObject, pod::Pod};

/// Reads one operator's custom resource, and knows which of its fields to change.
pub trait Driver: Sync {
    /// Summarises the resource's status as a layer of the ownership chain.
    fn layer(&self, owner: &OwnerObject) -> Layer;

    /// Returns the declared member count and the path of its field.
    fn size(&self, owner: &OwnerObject) -> OwnerSize;

    /// Returns whether the operator reports that it has applied the spec. This is necessary before the next change, but never sufficient.
    fn caught_up(&self, owner: &OwnerObject) -> bool;

    /// Returns whether the spec says to delete the volumes with the resource.
    fn takes_volumes(&self, owner: &OwnerObject) -> bool;

    /// Returns a finalizer that the operator no longer handles because the spec has changed.
    fn idle_finalizer(&self, _: &OwnerObject) -> Option<String> {
        None
    }

    /// Returns the image from before the current upgrade, if the resource records it.
    fn image_before(&self, _: &OwnerObject) -> Option<String> {
        None
    }

    /// Returns whether the resource declares that no members should run.
    fn is_stopped(&self, owner: &OwnerObject) -> bool {
        self.size(owner).declared == Some(0)
    }

    /// Returns the known problems of this operator that currently apply. Their duration is tracked elsewhere.
    fn troubles(&self, owner: &OwnerObject, gathered: &Gathered) -> Vec<OwnerTrouble>;
}

/// The Kubernetes objects that make up an ensemble.
pub struct Gathered {
    /// The name used on pages and in URLs.
    pub name: String,
    /// The operators' custom resources, topmost first. Empty for a plain StatefulSet.
    pub owners: Vec<OwnerObject>,
    pub beside: Beside,
    /// Whether the objects were inconclusive and a probe confirmed that the pod runs ZooKeeper.
    pub says_so: bool,
    /// The StatefulSets, by name: usually one, one per role group for Stackable, or none if the operator hasn't created any.
    pub sets: Vec<GatheredSet>,
}

/// Facts about objects outside the ownership chain.
#[derive(Default)]
pub struct Beside {
    /// The package that the topmost resource names, if it is known not to exist.
    pub package_gone: Option<String>,
    /// `maxUnavailable` of the PodDisruptionBudget that has the StatefulSet's name.
    pub budget: Option<String>,
}

/// A StatefulSet and the objects that belong to it.
pub struct GatheredSet {
    pub stateful_set: Arc<StatefulSet>,
    /// Pods matched by name. Only the owner reference distinguishes those of an earlier StatefulSet with the same name.
    pub pods: Vec<Arc<Pod>>,
    /// Claims matched by name.
    pub claims: Vec<Arc<PersistentVolumeClaim>>,
    /// Services that select the pods, or route to them through manually managed endpoints.
    pub services: Vec<Arc<Service>>,
    /// Services that select a single pod by name.
    pub own_services: Vec<Arc<Service>>,
    /// Services that also select another ensemble's pods, as pairs of Service name and that ensemble's StatefulSet.
    pub shared_services: Vec<(String, String)>,
    /// Newest first.
    pub events: Vec<KubeEvent>,
}

/// Returns the driver for a custom resource.
fn driver(owner: &OwnerObject) -> &'static dyn Driver {
    match owner.driver {
        DriverKind::OpenSaola => &opensaola::OpenSaola,
        DriverKind::Stackable => &stackable::Stackable,
        DriverKind::Pravega | DriverKind::StatefulSet | DriverKind::Foreign => &pravega::Pravega,
    }
}

/// Builds the ensemble from its objects. Returns `None` without enough evidence that it is ZooKeeper.
pub fn observe(cluster: &str, gathered: &Gathered, seen_at: Timestamp) -> Option<ObservedEnsemble> {
    if gathered.owners.is_empty() && !gathered.says_so {
        recognise(&gathered.sets.first()?.stateful_set)?;
    }
    let top = gathered.owners.first().map(|owner| &owner.metadata);
    let meta = top.or(gathered.sets.first().map(|set| &set.stateful_set.metadata))?;
    let sets = stateful_set::together(gathered)?;
    let size = gathered.owners.first().map(|owner| driver(owner).size(owner));
    let owned_by_others = gathered.sets.iter().any(|set| evidence::unknown_owner(gathered, set).is_some());
    Some(ObservedEnsemble {
        name: EnsembleName::new(cluster, meta.namespace.clone()?, &gathered.name),
        uid: meta.uid.clone()?,
        resource_version: meta.resource_version.clone()?,
        created_at: created_at(meta),
        labels: meta.labels.clone().unwrap_or_default(),
        driver: match gathered.owners.first() {
            Some(owner) => owner.driver,
            None if owned_by_others => DriverKind::Foreign,
            None => DriverKind::StatefulSet,
        },
        layout: if size.is_some() { Layout::Operator } else { sets.layout },
        chain: evidence::chain(gathered),
        evidence: evidence::all(gathered),
        stateful_set: gathered.sets.first().and_then(|set| set.stateful_set.metadata.name.clone()),
        replicas: if gathered.sets.is_empty() { size.as_ref().and_then(|s| s.declared).unwrap_or_default() } else { sets.replicas },
        asks: sets.asks,
        beside: sets.beside,
        size,
        volumes_go_by: kept::volumes_go_by(gathered).or(sets.volumes_go_by),
        volumes_go_with_members: sets.volumes_go_with_members,
        idle_finalizer: gathered.owners.first().and_then(|owner| driver(owner).idle_finalizer(owner)),
        stopped: kept::stopped(gathered, sets.stopped),
        caught_up: gathered.owners.iter().all(|owner| driver(owner).caught_up(owner)),
        default_opens: None,
        troubles: gathered
            .owners
            .iter()
            .flat_map(|owner| driver(owner).troubles(owner, gathered))
            .map(|trouble| (trouble, seen_at))
            .collect(),
        updated_replicas: sets.updated_replicas,
        rolling_out: sets.rolling_out,
        outdated: sets.outdated,
        settings_written: mark::settings_written(meta),
        served: served::of(gathered, meta),
        update_strategy: sets.update_strategy,
        rollout_hold: sets.rollout_hold,
        membership: sets.membership,
        image: sets.image,
        client_port: sets.client_port,
        admin_port: sets.admin_port,
        startup: stateful_set::startup(gathered),
        client_endpoint: sets.client_endpoint,
        shared_services: gathered.sets.iter().flat_map(|set| set.shared_services.clone()).collect(),
        members: sets.members,
        spare_volumes: sets.spare_volumes,
        formed: sets.super_secret.as_ref().and_then(|_| mark::formed(meta)),
        super_secret: sets.super_secret,
        events: sets.events,
        seen_at,
    })
}

pub fn created_at(meta: &ObjectMeta) -> Option<Timestamp> {
    meta.creation_timestamp.as_ref().map(|at| Timestamp::from_ms(at.0.as_millisecond()))
}

/// Returns whether the slice routes to one of the pods.
pub fn routes_to(slice: &EndpointSlice, pods: &[Arc<Pod>]) -> bool {
    let targets = slice.endpoints.iter().filter_map(|endpoint| endpoint.target_ref.as_ref());
    targets.into_iter().any(|target| target.uid.is_some() && pods.iter().any(|pod| pod.metadata.uid == target.uid))
}

#[cfg(test)]
mod tests;
