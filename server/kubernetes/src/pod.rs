//! A pod as this room keeps it. Pods are by far the most objects of a cluster, and Kubernetes' own type has room for every field that there is:
//! empty or not, several kilobytes each. So only what is read here is read from the wire at all.

use std::borrow::Cow;

use k8s_openapi::{
    api::core::v1::{Container as KubeContainer, ContainerPort, ContainerState, EnvVar, Pod as Whole, Volume as WholeVolume},
    apimachinery::pkg::apis::meta::v1::{ObjectMeta, OwnerReference, Time},
};
use kube::{Resource, core::NamespaceResourceScope};
use serde::Deserialize;

use super::owners::controller;

/// A pod: whose it is, where it runs, how its containers fare.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Pod {
    pub metadata: ObjectMeta,
    #[serde(default)]
    pub spec: PodSpec,
    #[serde(default)]
    pub status: PodStatus,
    /// The revision of the StatefulSet's template that it was made of, from its label.
    #[serde(skip)]
    pub revision: Option<String>,
}

impl Pod {
    /// Who makes it anew when it is gone; nobody does where a person made it.
    pub fn maker(&self) -> Option<&OwnerReference> {
        controller(&self.metadata)
    }

    /// Whether a StatefulSet made it.
    pub fn is_of_stateful_set(&self) -> bool {
        self.maker().is_some_and(|owner| owner.kind == "StatefulSet")
    }
}

/// What it shall be.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct PodSpec {
    pub node_name: Option<String>,
    pub containers: Vec<Container>,
    pub volumes: Vec<Volume>,
}

/// A container, its image, and what is mounted into it.
#[derive(Clone, Debug, Deserialize)]
#[serde(from = "WholeContainer")]
pub struct Container {
    pub name: String,
    pub image: Option<String>,
    pub volume_mounts: Vec<VolumeMount>,
    /// What tells whether it runs ZooKeeper. Of pods that a StatefulSet made its template tells that, and nothing is kept here.
    pub server: Option<Box<KubeContainer>>,
}

/// What is read of it from the wire. Of variables only the names: people put secrets there.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct WholeContainer {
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

impl From<WholeContainer> for Container {
    fn from(whole: WholeContainer) -> Self {
        let variable = |Variable { name }| EnvVar { name, ..EnvVar::default() };
        let server = KubeContainer {
            name: whole.name.clone(),
            image: whole.image.clone(),
            env: whole.env.map(|all| all.into_iter().map(variable).collect()),
            ports: whole.ports,
            command: whole.command,
            args: whole.args,
            ..KubeContainer::default()
        };
        Self { name: whole.name, image: whole.image, volume_mounts: whole.volume_mounts, server: Some(Box::new(server)) }
    }
}

/// Where a volume is mounted.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct VolumeMount {
    pub name: String,
    pub mount_path: String,
}

/// A volume, and what becomes of it when the pod ends.
#[derive(Clone, Debug, Deserialize)]
#[serde(from = "WholeVolume")]
pub struct Volume {
    pub name: String,
    pub kind: VolumeKind,
}

/// What becomes of a volume when the pod ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VolumeKind {
    /// Its claim has it.
    Claim(String),
    /// It is gone, too.
    OfPod,
    /// It stays on its node.
    OfNode,
    /// It stays where it is, on the network.
    Outside,
    /// Nothing is written there: a ConfigMap, a Secret and the like.
    Given,
    /// Its driver decides.
    Unknown,
}

impl From<WholeVolume> for Volume {
    fn from(volume: WholeVolume) -> Self {
        let kind = VolumeKind::of(&volume);
        Self { name: volume.name, kind }
    }
}

impl VolumeKind {
    /// What its source says. Those that are not named are shares and disks of clouds, from the time before claims.
    pub fn of(volume: &WholeVolume) -> Self {
        let given = [volume.config_map.is_some(), volume.secret.is_some(), volume.projected.is_some(), volume.downward_api.is_some()];
        if let Some(claim) = &volume.persistent_volume_claim {
            VolumeKind::Claim(claim.claim_name.clone())
        } else if volume.empty_dir.is_some() || volume.ephemeral.is_some() {
            VolumeKind::OfPod
        } else if volume.host_path.is_some() {
            VolumeKind::OfNode
        } else if given.contains(&true) || volume.image.is_some() {
            VolumeKind::Given
        } else if volume.csi.is_some() {
            VolumeKind::Unknown
        } else {
            VolumeKind::Outside
        }
    }

    /// The claim's name, where it is one.
    pub fn claim(self) -> Option<String> {
        if let VolumeKind::Claim(claim) = self { Some(claim) } else { None }
    }
}

/// How it is.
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

/// One of its conditions.
#[derive(Clone, Debug, Deserialize)]
pub struct PodCondition {
    #[serde(rename = "type")]
    pub type_: String,
    pub status: String,
    pub reason: Option<String>,
    pub message: Option<String>,
}

/// How a container fares.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ContainerStatus {
    pub name: String,
    pub ready: bool,
    pub restart_count: i32,
    pub state: Option<Box<ContainerState>>,
    pub last_state: Option<Box<ContainerState>>,
}

impl Resource for Pod {
    type DynamicType = ();
    type Scope = NamespaceResourceScope;

    fn kind((): &()) -> Cow<'_, str> {
        Whole::kind(&())
    }

    fn group((): &()) -> Cow<'_, str> {
        Whole::group(&())
    }

    fn version((): &()) -> Cow<'_, str> {
        Whole::version(&())
    }

    fn plural((): &()) -> Cow<'_, str> {
        Whole::plural(&())
    }

    fn meta(&self) -> &ObjectMeta {
        &self.metadata
    }

    fn meta_mut(&mut self) -> &mut ObjectMeta {
        &mut self.metadata
    }
}
