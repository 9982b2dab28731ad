//! An ensemble's Kubernetes manifest.

use menagerie_view::ensemble::manifest;
use serde::Serialize;
use utoipa::ToSchema;

use crate::Time;

/// One of an ensemble's Kubernetes objects, without passwords, environment variable values or
/// managed fields.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "kind": "ZookeeperCluster",
        "apiVersion": "zookeeper.pravega.io/v1beta1",
        "name": "zk-orders",
        "resourceVersion": "4711",
        "yaml": "apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\n",
        "readAt": "2026-11-25T14:02:17Z"
    })
)]
pub struct Manifest {
    #[schema(example = "ZookeeperCluster")]
    pub kind: String,
    #[schema(example = "zookeeper.pravega.io/v1beta1")]
    pub api_version: String,
    #[schema(example = "zk-orders")]
    pub name: String,
    pub resource_version: String,
    /// The object as YAML.
    pub yaml: String,
    #[schema(value_type = String, format = DateTime)]
    pub read_at: Time,
}

impl From<manifest::Manifest> for Manifest {
    fn from(manifest: manifest::Manifest) -> Self {
        Self {
            kind: manifest.object.kind,
            api_version: manifest.object.api_version,
            name: manifest.object.name,
            resource_version: manifest.resource_version,
            yaml: manifest.yaml,
            read_at: manifest.read_at.into(),
        }
    }
}
