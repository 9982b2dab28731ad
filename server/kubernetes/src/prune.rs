//! Prunes objects before they are cached, with an allow-list of fields per kind. At 5,000 pods this
//! cuts memory to a third.
//!
//! Most environment variable values are dropped, because they may be secrets.

mod pod;
mod stateful_set;

use std::fmt::Debug;

use k8s_openapi::{
    api::{
        core::v1::{
            Namespace, PersistentVolumeClaim, PersistentVolumeClaimSpec,
            PersistentVolumeClaimStatus, Secret, Service, ServiceSpec,
        },
        policy::v1::{PodDisruptionBudget, PodDisruptionBudgetSpec, PodDisruptionBudgetStatus},
        storage::v1::StorageClass,
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{Resource, core::PartialObjectMeta};
use serde::de::DeserializeOwned;

use crate::{deployer, node::Node};

/// A kind that this crate watches and caches.
pub(super) trait Watched:
    Resource<DynamicType = ()> + Clone + DeserializeOwned + Debug + Send + Sync + 'static
{
    /// Returns whether the object is worth caching.
    fn is_relevant(&self) -> bool {
        true
    }

    /// Drops the fields that Menagerie doesn't read.
    fn pruned(self) -> Self;

    /// Prunes the object and releases spare capacity.
    ///
    /// A deserialised `Vec` has capacity for at least four elements, and containers and volumes
    /// take a kilobyte each. A clone allocates only what it needs.
    fn into_cached(self) -> Self {
        self.pruned().clone()
    }
}

/// Keeps the fields that identify an object and link it to others, and the annotations that
/// Menagerie reads.
pub(super) fn prune_metadata(meta: ObjectMeta) -> ObjectMeta {
    ObjectMeta {
        name: meta.name,
        namespace: meta.namespace,
        uid: meta.uid,
        resource_version: meta.resource_version,
        generation: meta.generation,
        labels: meta.labels,
        annotations: meta.annotations.map(prune_annotations).filter(|a| !a.is_empty()),
        owner_references: meta.owner_references,
        creation_timestamp: meta.creation_timestamp,
        deletion_timestamp: meta.deletion_timestamp,
        ..ObjectMeta::default()
    }
}

type Annotations = std::collections::BTreeMap<String, String>;

const ANNOTATION_PREFIXES: [&str; 4] = [
    "menagerie.dev/",
    "middleware.cn/",
    "middleware.maintenance.",
    "restarter.stackable.tech/expires-at.",
];

fn prune_annotations(annotations: Annotations) -> Annotations {
    let has_known_prefix =
        |key: &str| ANNOTATION_PREFIXES.iter().any(|prefix| key.starts_with(prefix));
    let is_read = |key: &str| {
        has_known_prefix(key)
            || deployer::ANNOTATIONS.contains(&key)
            || key.ends_with("/is-default-class")
    };
    annotations.into_iter().filter(|(key, _)| is_read(key)).collect()
}

/// OpenSaola packages. Only a Secret's metadata is requested, never its data.
impl Watched for PartialObjectMeta<Secret> {
    fn pruned(self) -> Self {
        Self { metadata: prune_metadata(self.metadata), ..self }
    }
}

impl Watched for Service {
    fn is_relevant(&self) -> bool {
        self.spec
            .as_ref()
            .is_some_and(|spec| spec.ports.as_ref().is_some_and(|ports| !ports.is_empty()))
    }

    fn pruned(self) -> Self {
        let spec = self.spec.map(|spec| ServiceSpec {
            selector: spec.selector,
            ports: spec.ports,
            cluster_ip: spec.cluster_ip,
            publish_not_ready_addresses: spec.publish_not_ready_addresses,
            ..ServiceSpec::default()
        });
        Service { metadata: prune_metadata(self.metadata), spec, status: None }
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
        PersistentVolumeClaim { metadata: prune_metadata(self.metadata), spec, status }
    }
}

impl Watched for PodDisruptionBudget {
    fn pruned(self) -> Self {
        let spec = self.spec.map(|spec| PodDisruptionBudgetSpec {
            max_unavailable: spec.max_unavailable,
            min_available: spec.min_available,
            selector: spec.selector,
            ..PodDisruptionBudgetSpec::default()
        });
        let status = self.status.map(|status| PodDisruptionBudgetStatus {
            disruptions_allowed: status.disruptions_allowed,
            ..PodDisruptionBudgetStatus::default()
        });
        PodDisruptionBudget { metadata: prune_metadata(self.metadata), spec, status }
    }
}

/// The annotation with the range of user IDs that OpenShift allows in a namespace. It rejects pods
/// that specify others.
pub(super) const UID_RANGE: &str = "openshift.io/sa.scc.uid-range";

impl Watched for Namespace {
    fn pruned(mut self) -> Self {
        let uid_range = self
            .metadata
            .annotations
            .take()
            .and_then(|mut annotations| annotations.remove_entry(UID_RANGE));
        let metadata = ObjectMeta {
            annotations: uid_range.map(|uid_range| [uid_range].into()),
            ..prune_metadata(self.metadata)
        };
        Namespace { metadata, ..Namespace::default() }
    }
}

impl Watched for StorageClass {
    fn pruned(self) -> Self {
        StorageClass {
            metadata: prune_metadata(self.metadata),
            provisioner: self.provisioner,
            allow_volume_expansion: self.allow_volume_expansion,
            ..StorageClass::default()
        }
    }
}

impl Watched for Node {
    fn pruned(self) -> Self {
        Node { metadata: prune_metadata(self.metadata), ..self }
    }
}
