//! Prunes objects before they are cached, with an allow-list of fields per kind. At 5,000 pods this cuts memory to a third.
//!
//! Most environment variable values are dropped, because they may be secrets.

mod node;
mod pod;
mod stateful_set;

use std::fmt::Debug;

use k8s_openapi::{
    api::{
        core::v1::{
            Namespace, PersistentVolumeClaim, PersistentVolumeClaimSpec, PersistentVolumeClaimStatus, Secret, Service, ServiceSpec,
        },
        discovery::v1::{Endpoint, EndpointSlice},
        policy::v1::{PodDisruptionBudget, PodDisruptionBudgetSpec, PodDisruptionBudgetStatus},
        storage::v1::StorageClass,
    },
    apimachinery::pkg::apis::meta::v1::{LabelSelector, ObjectMeta},
};
use kube::{Resource, core::PartialObjectMeta};
use serde::de::DeserializeOwned;

/// A kind that this crate watches and caches.
pub(super) trait Watched: Resource<DynamicType = ()> + Clone + DeserializeOwned + Debug + Send + Sync + 'static {
    /// Returns whether the object is worth caching.
    fn matters(&self) -> bool {
        true
    }

    /// Drops the fields that Menagerie doesn't read.
    fn pruned(self) -> Self;

    /// Prunes the object and releases spare capacity.
    ///
    /// A deserialised `Vec` has capacity for at least four elements, and containers and volumes take a kilobyte each. A clone allocates
    /// only what it needs.
    fn kept(self) -> Self {
        self.pruned().clone()
    }
}

/// Keeps the fields that identify an object and link it to others, and the annotations that Menagerie reads.
pub(super) fn identity(meta: ObjectMeta) -> ObjectMeta {
    ObjectMeta {
        name: meta.name,
        namespace: meta.namespace,
        uid: meta.uid,
        resource_version: meta.resource_version,
        generation: meta.generation,
        labels: meta.labels,
        annotations: meta.annotations.map(told).filter(|a| !a.is_empty()),
        owner_references: meta.owner_references,
        creation_timestamp: meta.creation_timestamp,
        deletion_timestamp: meta.deletion_timestamp,
        ..ObjectMeta::default()
    }
}

type Annotations = std::collections::BTreeMap<String, String>;

const READ: [&str; 4] = ["menagerie.dev/", "middleware.cn/", "middleware.maintenance.", "restarter.stackable.tech/expires-at."];

fn told(annotations: Annotations) -> Annotations {
    let read = |key: &str| READ.iter().any(|prefix| key.starts_with(prefix));
    annotations.into_iter().filter(|(key, _)| read(key) || key.ends_with("/is-default-class")).collect()
}

/// OpenSaola packages. Only a Secret's metadata is requested, never its data.
impl Watched for PartialObjectMeta<Secret> {
    fn pruned(self) -> Self {
        Self { metadata: identity(self.metadata), ..self }
    }
}

impl Watched for Service {
    fn matters(&self) -> bool {
        self.spec.as_ref().is_some_and(|spec| spec.ports.as_ref().is_some_and(|ports| !ports.is_empty()))
    }

    fn pruned(self) -> Self {
        let spec = self.spec.map(|spec| ServiceSpec {
            selector: spec.selector,
            ports: spec.ports,
            cluster_ip: spec.cluster_ip,
            publish_not_ready_addresses: spec.publish_not_ready_addresses,
            ..ServiceSpec::default()
        });
        Service { metadata: identity(self.metadata), spec, status: None }
    }
}

impl Watched for PersistentVolumeClaim {
    fn pruned(self) -> Self {
        let spec = self.spec.map(|spec| PersistentVolumeClaimSpec {
            resources: spec.resources,
            storage_class_name: spec.storage_class_name,
            volume_name: spec.volume_name,
            ..PersistentVolumeClaimSpec::default()
        });
        let status = self.status.map(|status| PersistentVolumeClaimStatus {
            phase: status.phase,
            capacity: status.capacity,
            ..PersistentVolumeClaimStatus::default()
        });
        PersistentVolumeClaim { metadata: identity(self.metadata), spec, status }
    }
}

impl Watched for PodDisruptionBudget {
    fn pruned(self) -> Self {
        let spec = self.spec.map(|spec| PodDisruptionBudgetSpec {
            max_unavailable: spec.max_unavailable,
            min_available: spec.min_available,
            selector: spec.selector.map(|selector| LabelSelector { match_labels: selector.match_labels, match_expressions: None }),
            ..PodDisruptionBudgetSpec::default()
        });
        let status = self.status.map(|status| PodDisruptionBudgetStatus {
            disruptions_allowed: status.disruptions_allowed,
            ..PodDisruptionBudgetStatus::default()
        });
        PodDisruptionBudget { metadata: identity(self.metadata), spec, status }
    }
}

impl Watched for EndpointSlice {
    /// Accepts only slices of pods, whose `targetRef` names the pod.
    fn matters(&self) -> bool {
        self.endpoints.iter().any(|endpoint| endpoint.target_ref.is_some())
    }

    fn pruned(self) -> Self {
        let pods_of = |endpoint: Endpoint| Endpoint { target_ref: endpoint.target_ref, ..Endpoint::default() };
        let endpoints = self.endpoints.into_iter().map(pods_of).collect();
        EndpointSlice { metadata: identity(self.metadata), address_type: self.address_type, endpoints, ports: self.ports }
    }
}

/// The annotation with the range of user IDs that OpenShift allows in a namespace. It rejects pods that specify others.
pub(super) const USERS: &str = "openshift.io/sa.scc.uid-range";

impl Watched for Namespace {
    fn pruned(mut self) -> Self {
        let users = self.metadata.annotations.take().and_then(|mut annotations| annotations.remove_entry(USERS));
        let metadata = ObjectMeta { annotations: users.map(|users| [users].into()), ..identity(self.metadata) };
        Namespace { metadata, ..Namespace::default() }
    }
}

impl Watched for StorageClass {
    fn pruned(self) -> Self {
        StorageClass { metadata: identity(self.metadata), provisioner: self.provisioner, ..StorageClass::default() }
    }
}
