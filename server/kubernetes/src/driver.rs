//! Drivers: turn Kubernetes objects into an observed ensemble, and build the patches that change
//! it, with one module per deployment method. They are pure, with no client or clock; `write` sends
//! the patches.
//!
//! Members, volumes and ports come from the StatefulSets, which every supported operator creates. A
//! driver adds what the custom resources above them report, and how to change those. Pods without a
//! StatefulSet are shown too, but never changed.

mod drift;
mod evidence;
mod facts;
mod listed;
pub(crate) mod opensaola;
mod other_workloads;
mod pod_facts;
pub(crate) mod pod_template;
pub(crate) mod pravega;
pub(crate) mod recognise;
mod stackable;
pub(crate) mod stateful_set;

use std::sync::Arc;

use k8s_openapi::{
    api::{
        apps::v1::StatefulSet,
        core::v1::{PersistentVolumeClaim, Service},
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::api::ApiResource;
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    EnsembleName, Timestamp,
    actions::last_good::LastKnownGood,
    ensemble::{
        driver::{DriverKind, Layer, OwnerSize, ScalingMethod},
        operator_problem::OperatorProblem,
        status::KubeEvent,
        stopped::Stopped,
    },
};
use serde_json::Value;

use super::{deployer, endpoint_slice::EndpointSlice, mark, owners::OwnerObject, pod::Pod};

pub use other_workloads::{
    Workload, client_port as workload_client_port, is_candidate as is_candidate_pod,
    is_zookeeper_pod, observe as observe_workload, workload_name, workload_uid,
};
pub(crate) use recognise::COMMANDS;
pub use recognise::{Container, candidate_evidence, is_opted_out, recognise};
pub(crate) use stateful_set::server_container;
pub use stateful_set::{POD_NAME, client_port, has_client_service, volume_from_claim};

/// Reads one operator's custom resource, and knows which of its fields to change.
pub trait Driver: Sync {
    /// Returns the type of the custom resource.
    fn resource(&self) -> ApiResource;

    /// Summarises the resource's status as a layer of the ownership chain.
    fn layer(&self, owner: &OwnerObject) -> Layer;

    /// Returns the declared member count and the path of its field.
    fn size(&self, owner: &OwnerObject) -> OwnerSize;

    /// Returns whether the operator reports that it has applied the spec. This is necessary before
    /// the next change, but never sufficient.
    fn is_reconciled(&self, owner: &OwnerObject) -> bool;

    /// Returns whether the spec says to delete the volumes with the resource.
    fn deletes_volumes(&self, owner: &OwnerObject) -> bool;

    /// Returns a finalizer that the operator no longer handles because the spec has changed.
    fn stale_finalizer(&self, _: &OwnerObject) -> Option<String> {
        None
    }

    /// Returns the image from before the current upgrade, if the resource records it.
    fn previous_image(&self, _: &OwnerObject) -> Option<String> {
        None
    }

    /// Returns whether the resource declares that no members should run.
    fn is_stopped(&self, owner: &OwnerObject) -> bool {
        self.size(owner).declared == Some(0)
    }

    /// Returns the known problems of this operator that currently apply. Their duration is tracked
    /// elsewhere.
    fn problems(&self, owner: &OwnerObject, objects: &EnsembleObjects) -> Vec<OperatorProblem>;

    /// Builds the merge patch that gives `spec` the members' image. Returns `None` if the operator
    /// chooses the image.
    fn image_patch(&self, spec: &Value, image: &str) -> Option<Value>;

    /// Builds the merge patch for the spec that stops or starts the members. Returns `None` if the
    /// resource has no such field.
    fn stop_patch(&self, _is_stopped: bool) -> Option<Value> {
        None
    }
}

/// A patch that removes a restart trigger, with the names of the fields that it removes.
#[derive(Debug, PartialEq)]
pub(crate) struct Withdrawal {
    pub patch: Value,
    pub fields: Vec<&'static str>,
}

/// The Kubernetes objects that make up an ensemble.
pub struct EnsembleObjects {
    /// The name used on pages and in URLs.
    pub name: String,
    /// The operators' custom resources, topmost first. Empty for a plain StatefulSet.
    pub owners: Vec<OwnerObject>,
    pub related: RelatedObjects,
    /// Whether the objects were inconclusive and a probe confirmed that the pod runs ZooKeeper.
    pub is_confirmed: bool,
    /// The StatefulSets, by name: usually one, one per role group for Stackable, or none if the
    /// operator hasn't created any.
    pub sets: Vec<StatefulSetObjects>,
}

/// Facts about objects outside the ownership chain.
#[derive(Default)]
pub struct RelatedObjects {
    /// The package that the topmost resource names, if it is known not to exist.
    pub missing_package: Option<String>,
    /// `maxUnavailable` of the PodDisruptionBudget that has the StatefulSet's name.
    pub max_unavailable: Option<String>,
}

/// A StatefulSet and the objects that belong to it.
pub struct StatefulSetObjects {
    pub stateful_set: Arc<StatefulSet>,
    /// Pods matched by name. Only the owner reference distinguishes those of an earlier StatefulSet
    /// with the same name.
    pub pods: Vec<Arc<Pod>>,
    /// Claims matched by name.
    pub claims: Vec<Arc<PersistentVolumeClaim>>,
    /// Services that select the pods, or route to them through manually managed endpoints.
    pub services: Vec<Arc<Service>>,
    /// Services that select a single pod by name.
    pub pod_services: Vec<Arc<Service>>,
    /// Services that also select another ensemble's pods, as pairs of Service name and that
    /// ensemble's StatefulSet.
    pub shared_services: Vec<(String, String)>,
    /// Newest first.
    pub events: Vec<Arc<KubeEvent>>,
}

impl OwnerObject {
    fn driver(&self) -> &'static dyn Driver {
        driver(self.driver)
    }
}

/// Returns the driver for a kind of custom resource.
pub(crate) fn driver(kind: DriverKind) -> &'static dyn Driver {
    match kind {
        DriverKind::OpenSaola => &opensaola::OpenSaola,
        DriverKind::Stackable => &stackable::Stackable,
        DriverKind::Pravega
        | DriverKind::StatefulSet
        | DriverKind::Foreign
        | DriverKind::Address
        | DriverKind::Tenant => &pravega::Pravega,
    }
}

/// Builds the ensemble from its objects. Returns `None` without enough evidence that it is
/// ZooKeeper.
pub fn observe(
    cluster: &str,
    objects: &EnsembleObjects,
    seen_at: Timestamp,
) -> Option<ObservedEnsemble> {
    if objects.owners.is_empty() && !objects.is_confirmed {
        recognise(&objects.sets.first()?.stateful_set)?;
    }
    let top = objects.owners.first().map(|owner| &owner.metadata);
    let meta = top.or(objects.sets.first().map(|set| &set.stateful_set.metadata))?;
    let kind = objects.owners.first().map_or("StatefulSet", |owner| owner.kind);
    let sets = stateful_set::summarise(objects)?;
    let size = objects.owners.first().map(|owner| owner.driver().size(owner));
    let has_unknown_owner =
        objects.sets.iter().any(|set| evidence::unknown_owner(objects, set).is_some());
    Some(ObservedEnsemble {
        name: EnsembleName::new(cluster, meta.namespace.clone()?, &objects.name),
        uid: meta.uid.clone()?.into(),
        resource_version: meta.resource_version.clone()?,
        created_at: created_at(meta),
        labels: meta.labels.clone().unwrap_or_default(),
        driver: match objects.owners.first() {
            Some(owner) => owner.driver,
            None if has_unknown_owner => DriverKind::Foreign,
            None => DriverKind::StatefulSet,
        },
        scaling: if size.is_some() { ScalingMethod::Operator } else { sets.scaling },
        chain: evidence::chain(objects),
        deployer: deployer::recognize(kind, meta).map(Arc::new),
        evidence: evidence::collect(objects),
        stateful_set: objects.sets.first().and_then(|set| set.stateful_set.metadata.name.clone()),
        replicas: if objects.sets.is_empty() {
            size.as_ref().and_then(|s| s.declared).unwrap_or_default()
        } else {
            sets.replicas
        },
        requirements: sets.requirements,
        colocated: sets.colocated,
        size,
        volumes_deleted_by: volumes_deleted_by(objects).or(sets.volumes_deleted_by),
        volumes_deleted_on_scale_by: sets.volumes_deleted_on_scale_by,
        stale_finalizer: objects
            .owners
            .first()
            .and_then(|owner| owner.driver().stale_finalizer(owner)),
        stopped: stopped_state(objects, sets.stopped),
        is_reconciled: objects.owners.iter().all(|owner| owner.driver().is_reconciled(owner)),
        default_password_works: None,
        operator_problems: objects
            .owners
            .iter()
            .flat_map(|owner| owner.driver().problems(owner, objects))
            .map(|problem| (problem, seen_at))
            .collect(),
        updated_replicas: sets.updated_replicas,
        rolling_out: sets.rolling_out,
        outdated: sets.outdated,
        settings_written: mark::settings_written_at(meta),
        last_known_good: last_known_good(objects, meta),
        update_strategy: sets.update_strategy,
        rollout_blocker: sets.rollout_blocker,
        membership: sets.membership,
        image: sets.image,
        client_port: sets.client_port,
        admin_port: sets.admin_port,
        startup: stateful_set::startup(objects),
        client_endpoint: sets.client_endpoint,
        shared_services: objects.sets.iter().flat_map(|set| set.shared_services.clone()).collect(),
        members: sets.members,
        spare_volumes: sets.spare_volumes,
        formed: sets.super_secret.as_ref().and_then(|_| mark::has_formed(meta)),
        super_secret: sets.super_secret,
        addresses: None,
        tenant: None,
        events: sets.events,
        seen_at,
    })
}

pub fn created_at(meta: &ObjectMeta) -> Option<Timestamp> {
    meta.creation_timestamp.as_ref().map(|at| Timestamp::from_ms(at.0.as_millisecond()))
}

/// Returns whether the slice routes to one of the pods.
pub(crate) fn routes_to(slice: &EndpointSlice, pods: &[Arc<Pod>]) -> bool {
    slice
        .targets()
        .any(|target| target.uid.is_some() && pods.iter().any(|pod| pod.metadata.uid == target.uid))
}

/// Returns the stopped state. Under an operator, the custom resource decides: a StatefulSet scaled
/// to zero is an accident unless the resource declares it.
fn stopped_state(objects: &EnsembleObjects, from_sets: Option<Stopped>) -> Option<Stopped> {
    let Some(owner) = objects.owners.first() else { return from_sets };
    let declared = owner.driver().size(owner).declared.filter(|members| *members > 0);
    let counted = from_sets.map_or(0, |stopped| stopped.members);
    let members = declared.unwrap_or(counted);
    owner.driver().is_stopped(owner).then_some(Stopped {
        members,
        is_recorded: declared.is_some(),
        since: None,
        by: None,
    })
}

/// Returns the topmost custom resource whose deletion also deletes the volumes.
fn volumes_deleted_by(objects: &EnsembleObjects) -> Option<String> {
    objects.owners.iter().find(|owner| owner.driver().deletes_volumes(owner)).map(facts::title)
}

/// Reads the annotations of `top`, the user's topmost resource. With several StatefulSets there is
/// no single newest revision.
fn last_known_good(objects: &EnsembleObjects, top: &ObjectMeta) -> LastKnownGood {
    let newest = match objects.sets.as_slice() {
        [only] => {
            only.stateful_set.status.as_ref().and_then(|status| status.update_revision.clone())
        }
        _ => None,
    };
    let recorded =
        top.annotations.as_ref().and_then(|annotations| annotations.get(mark::LAST_GOOD_REVISION));
    LastKnownGood {
        newest,
        recorded: if objects.owners.is_empty() { recorded.cloned() } else { None },
        settings: mark::settings_before(top),
        settings_at: mark::settings_written_at(top),
        image: objects.owners.iter().find_map(|owner| owner.driver().previous_image(owner)),
    }
}

#[cfg(test)]
mod tests;
