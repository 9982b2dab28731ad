//! A minimal Pod type for the cache. Pods are by far the most numerous objects, and the full type
//! takes several kilobytes even when empty, so only the fields in use are deserialised.

use std::borrow::Cow;

use k8s_openapi::{
    api::core::v1::{
        Container as KubeContainer, ContainerPort, ContainerStateRunning, ContainerStateTerminated,
        ContainerStateWaiting, EnvVar, Pod as KubePod, Volume as KubeVolume,
    },
    apimachinery::pkg::apis::meta::v1::{ObjectMeta, OwnerReference, Time},
};
use kube::{Resource, core::NamespaceResourceScope};
use serde::Deserialize;

use super::owners::controller;

/// A pod's owner, placement and container status.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Pod {
    pub metadata: ObjectMeta,
    #[serde(default)]
    pub spec: PodSpec,
    #[serde(default)]
    pub status: PodStatus,
    /// The StatefulSet revision that the pod was created from, taken from its label.
    #[serde(skip)]
    pub revision: Option<String>,
}

impl Pod {
    /// Returns the controller that recreates the pod, or `None` for a bare pod.
    pub fn controller(&self) -> Option<&OwnerReference> {
        controller(&self.metadata)
    }

    pub fn is_in_stateful_set(&self) -> bool {
        self.controller().is_some_and(|owner| owner.kind == "StatefulSet")
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct PodSpec {
    pub node_name: Option<String>,
    pub containers: Vec<Container>,
    pub volumes: Vec<Volume>,
}

/// A container's image and mounts.
#[derive(Clone, Debug, Deserialize)]
#[serde(from = "RawContainer")]
pub struct Container {
    pub name: String,
    pub image: Option<String>,
    pub volume_mounts: Vec<VolumeMount>,
    /// The fields needed to recognise ZooKeeper. Dropped for StatefulSet pods, which are recognised
    /// by their template.
    pub server: Option<Box<KubeContainer>>,
}

/// The deserialised fields of a container. Environment variables keep only their names, because
/// values may be secrets.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct RawContainer {
    name: String,
    image: Option<String>,
    #[serde(default)]
    volume_mounts: Vec<VolumeMount>,
    env: Option<Vec<Variable>>,
    ports: Option<Vec<ContainerPort>>,
    command: Option<Vec<String>>,
    args: Option<Vec<String>>,
}

#[derive(Deserialize)]
struct Variable {
    name: String,
}

impl From<RawContainer> for Container {
    fn from(raw: RawContainer) -> Self {
        let variable = |Variable { name }| EnvVar { name, ..EnvVar::default() };
        let server = KubeContainer {
            name: raw.name.clone(),
            image: raw.image.clone(),
            env: raw.env.map(|env| env.into_iter().map(variable).collect()),
            ports: raw.ports,
            command: raw.command,
            args: raw.args,
            ..KubeContainer::default()
        };
        Self {
            name: raw.name,
            image: raw.image,
            volume_mounts: raw.volume_mounts,
            server: Some(Box::new(server)),
        }
    }
}

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct VolumeMount {
    pub name: String,
    pub mount_path: String,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(from = "KubeVolume")]
pub struct Volume {
    pub name: String,
    pub kind: VolumeKind,
}

/// A volume's source, classified by what happens to the data when the pod is deleted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VolumeKind {
    /// Stays in the claim with this name.
    Claim(String),
    /// Is deleted with the pod.
    Ephemeral,
    /// Stays on the node.
    HostPath,
    /// Stays on network storage.
    Network,
    /// Is never written: a ConfigMap, Secret or similar.
    ReadOnly,
    /// Depends on the CSI driver.
    Unknown,
}

impl From<KubeVolume> for Volume {
    fn from(volume: KubeVolume) -> Self {
        let kind = VolumeKind::from_volume(&volume);
        Self { name: volume.name, kind }
    }
}

impl VolumeKind {
    /// Classifies a volume. Sources not listed here are network shares and cloud disks that predate
    /// claims.
    pub fn from_volume(volume: &KubeVolume) -> Self {
        let read_only = [
            volume.config_map.is_some(),
            volume.secret.is_some(),
            volume.projected.is_some(),
            volume.downward_api.is_some(),
        ];
        if let Some(claim) = &volume.persistent_volume_claim {
            VolumeKind::Claim(claim.claim_name.clone())
        } else if volume.empty_dir.is_some() || volume.ephemeral.is_some() {
            VolumeKind::Ephemeral
        } else if volume.host_path.is_some() {
            VolumeKind::HostPath
        } else if read_only.contains(&true) || volume.image.is_some() {
            VolumeKind::ReadOnly
        } else if volume.csi.is_some() {
            VolumeKind::Unknown
        } else {
            VolumeKind::Network
        }
    }

    /// Returns the claim's name if the volume is a claim.
    pub fn into_claim(self) -> Option<String> {
        if let VolumeKind::Claim(claim) = self { Some(claim) } else { None }
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct PodStatus {
    pub phase: Option<String>,
    pub reason: Option<String>,
    pub message: Option<String>,
    #[serde(rename = "podIP")]
    pub pod_ip: Option<String>,
    pub start_time: Option<Time>,
    pub conditions: Vec<PodCondition>,
    pub container_statuses: Vec<ContainerStatus>,
    pub init_container_statuses: Vec<ContainerStatus>,
}

#[derive(Clone, Debug, Deserialize)]
pub struct PodCondition {
    #[serde(rename = "type")]
    pub type_: String,
    pub status: String,
    pub reason: Option<String>,
    pub message: Option<String>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ContainerStatus {
    pub name: String,
    pub ready: bool,
    pub restart_count: i32,
    pub state: Option<Box<ContainerState>>,
    pub last_state: Option<Box<ContainerState>>,
}

/// Nearly all containers are running, so the other two states are boxed.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
pub struct ContainerState {
    pub running: Option<ContainerStateRunning>,
    pub waiting: Option<Box<ContainerStateWaiting>>,
    pub terminated: Option<Box<ContainerStateTerminated>>,
}

impl Resource for Pod {
    type DynamicType = ();
    type Scope = NamespaceResourceScope;

    fn kind((): &()) -> Cow<'_, str> {
        KubePod::kind(&())
    }

    fn group((): &()) -> Cow<'_, str> {
        KubePod::group(&())
    }

    fn version((): &()) -> Cow<'_, str> {
        KubePod::version(&())
    }

    fn plural((): &()) -> Cow<'_, str> {
        KubePod::plural(&())
    }

    fn meta(&self) -> &ObjectMeta {
        &self.metadata
    }

    fn meta_mut(&mut self) -> &mut ObjectMeta {
        &mut self.metadata
    }
}
