//! The current manifest of one of an ensemble's objects, as `kubectl get -o yaml` would show it.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, EnsembleStatus, Timestamp};

/// The URL parameters that select an object.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct ManifestQuery {
    /// `Middleware`, `ZookeeperCluster`, `StatefulSet`, `Pod`, `ServiceMonitor` or `PrometheusRule`.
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
    /// The objects that OpenSaola's package creates for Prometheus. Those that are present are also in `objects`.
    #[serde(default)]
    pub monitoring: Vec<(ObjectRef, Presence)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Presence {
    Present,
    /// The cluster lacks the kind, or has no such object that belongs to the ensemble.
    Missing,
    /// Menagerie lacks permission to read the kind.
    Forbidden,
    Unknown,
}

/// A reference to an object in the ensemble's namespace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObjectRef {
    pub api_version: String,
    pub kind: String,
    pub name: String,
}

impl ObjectRef {
    /// Returns the ensemble's objects that Menagerie reads, top first.
    pub fn all(status: &EnsembleStatus) -> Vec<Self> {
        let layers = status.chain.iter().filter(|layer| layer.is_watched).map(|layer| Self {
            api_version: layer.api_version.clone(),
            kind: layer.kind.clone(),
            name: layer.name.clone(),
        });
        let with_pods = status.members.iter().filter(|member| member.facts.is_some());
        let pods = with_pods.map(|member| Self { api_version: "v1".into(), kind: "Pod".into(), name: member.pod.clone() });
        layers.chain(pods).collect()
    }

    /// Returns the object that a user declares: the first in the owner chain that Menagerie reads.
    pub fn top(status: &EnsembleStatus) -> Option<Self> {
        let top = status.chain.iter().find(|layer| layer.is_watched)?;
        Some(Self { api_version: top.api_version.clone(), kind: top.kind.clone(), name: top.name.clone() })
    }
}

/// Returns the URL parameters that select this object.
pub fn query_of(object: &ObjectRef) -> ManifestQuery {
    ManifestQuery { kind: object.kind.clone(), object: object.name.clone() }
}
