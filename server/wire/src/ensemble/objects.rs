//! An ensemble's owners, events and spare volumes in Kubernetes.

use menagerie_model::ensemble::deployer::DeployerKind;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Time, language::messages};

/// An object in the pods' ownership chain. Its self-reported status is informational and does not
/// determine the ensemble's health.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "kind": "ZookeeperCluster",
        "apiVersion": "zookeeper.pravega.io/v1beta1",
        "name": "zk-orders",
        "says": "3 of 3 ready",
        "replicas": 3,
        "behind": false
    })
)]
pub struct Layer {
    #[schema(example = "ZookeeperCluster")]
    pub kind: String,
    #[schema(example = "zookeeper.pravega.io/v1beta1")]
    pub api_version: String,
    #[schema(example = "zk-orders")]
    pub name: String,
    /// The status that the object reports.
    #[schema(example = "3 of 3 ready")]
    pub says: Option<String>,
    /// The declared number of members.
    pub replicas: Option<u16>,
    /// Whether the controller has yet to reconcile the latest change.
    pub behind: bool,
}

impl From<menagerie_model::ensemble::driver::Layer> for Layer {
    fn from(layer: menagerie_model::ensemble::driver::Layer) -> Self {
        let menagerie_model::ensemble::driver::Layer {
            kind,
            api_version,
            name,
            summary,
            replicas,
            behind,
            ..
        } = layer;
        Self { kind, api_version, name, says: summary, replicas, behind }
    }
}

/// A Helm release, a chart or a GitOps object. Changes that aren't made in its source can be undone
/// by it.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"kind": "helm_release", "namespace": "orders", "name": "zk-orders"}))]
pub struct Deployer {
    /// `helm_release`, `helm_chart` (no release is known), `argo_application`, `flux_helm_release`
    /// or `flux_kustomization`.
    #[schema(value_type = String)]
    pub kind: DeployerKind,
    /// `null` for a chart, and for an Application in Argo CD's own namespace.
    pub namespace: Option<String>,
    pub name: String,
}

impl From<&menagerie_model::ensemble::deployer::Deployer> for Deployer {
    fn from(deployer: &menagerie_model::ensemble::deployer::Deployer) -> Self {
        Self {
            kind: deployer.kind,
            namespace: deployer.namespace.clone(),
            name: deployer.name.clone(),
        }
    }
}

/// A Kubernetes event about one of the ensemble's objects.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "warning": true,
        "reason": "FailedScheduling",
        "message": "0/3 nodes are available.",
        "object": "Pod/zk-orders-0",
        "count": 4,
        "at": "2026-11-25T14:02:17Z"
    })
)]
pub struct KubeEvent {
    /// Whether the event's type is `Warning`.
    pub warning: bool,
    /// The reason reported by Kubernetes.
    #[schema(example = "FailedScheduling")]
    pub reason: String,
    pub message: String,
    /// The object's kind and name.
    #[schema(example = "Pod/zk-orders-0")]
    pub object: String,
    pub count: u32,
    /// The time of the last occurrence.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
}

impl From<menagerie_model::ensemble::status::KubeEvent> for KubeEvent {
    fn from(event: menagerie_model::ensemble::status::KubeEvent) -> Self {
        let at = event.at.into();
        Self {
            warning: event.warning,
            reason: event.reason,
            message: event.message,
            object: event.object,
            count: event.count,
            at,
        }
    }
}

/// A volume that no desired member uses.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "claim": "data-zk-orders-3",
        "phase": "Bound",
        "size": "10Gi",
        "storageClass": "standard",
        "pod": "zk-orders-3",
        "members": 4,
        "made": "2026-11-25T14:02:17Z",
        "ofEarlier": false,
        "usedAgain": "by zk-orders-3, once the StatefulSet has 4 replicas"
    })
)]
pub struct SpareVolume {
    /// The PersistentVolumeClaim.
    #[schema(example = "data-zk-orders-3")]
    pub claim: String,
    /// `Bound`, `Pending` or `Lost`.
    #[schema(example = "Bound")]
    pub phase: String,
    pub size: Option<String>,
    pub storage_class: Option<String>,
    /// The pod that would mount the volume if it were recreated.
    #[schema(example = "zk-orders-3")]
    pub pod: String,
    /// The smallest ensemble size that includes that pod; null if no size does.
    pub members: Option<u16>,
    /// When the claim was created.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub made: Option<Time>,
    /// Whether the volume predates the StatefulSet, and so was left by an earlier one of the same
    /// name.
    pub of_earlier: bool,
    /// A description of how the volume would be reused.
    pub used_again: String,
}

impl SpareVolume {
    pub(super) fn new(
        spare: &menagerie_model::ensemble::member::SpareVolume,
        scaling_method: menagerie_model::ensemble::driver::ScalingMethod,
    ) -> Self {
        let volume = spare.volume.clone();
        Self {
            claim: volume.claim,
            phase: volume.phase,
            size: volume.size,
            storage_class: volume.storage_class,
            pod: spare.pod.clone(),
            members: spare.members,
            made: spare.created_at.map(Time::from),
            of_earlier: spare.is_inherited,
            used_again: (messages().ensemble.spare_volumes.reuse_text)(spare, scaling_method),
        }
    }
}
