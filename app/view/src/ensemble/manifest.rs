//! The page that shows one of an ensemble's Kubernetes objects.

use menagerie_model::{
    EnsembleName, Timestamp,
    kubernetes::object::{ObjectRef, Presence},
};
use serde::{Deserialize, Serialize};

/// The URL parameters that select an object.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct ManifestQuery {
    /// `Middleware`, `ZookeeperCluster`, `StatefulSet`, `Pod`, `ServiceMonitor` or
    /// `PrometheusRule`.
    pub kind: String,
    /// The object's name.
    pub object: String,
}

/// A manifest without passwords, environment variable values and machine-only fields.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Manifest {
    pub ensemble: EnsembleName,
    /// All of the ensemble's objects, from the one that a user declares down to the pods.
    pub objects: Vec<ObjectRef>,
    /// The displayed object.
    pub object: ObjectRef,
    pub resource_version: String,
    pub yaml: String,
    pub read_at: Timestamp,
    /// The objects that OpenSaola's package creates for Prometheus. Those that are present are also
    /// in `objects`.
    pub monitoring: Vec<(ObjectRef, Presence)>,
}

/// Returns the URL parameters that select this object.
pub fn query_of(object: &ObjectRef) -> ManifestQuery {
    ManifestQuery { kind: object.kind.clone(), object: object.name.clone() }
}
