//! The form that creates an ensemble, and the validated spec built from it.

pub mod fact;
pub mod platform;
mod preset;
mod retained;
pub mod stackable;
mod volumes;

pub use preset::Preset;
pub use retained::RetainedVolumes;
use serde::{Deserialize, Serialize};

use self::platform::is_watched;
use crate::{
    actions::{pod_template::PodChange, settings::SettingChange},
    ensemble::{driver::DriverKind, security::Security},
    kubernetes::node::PodRequirements,
};
pub use volumes::VolumePolicy;

/// A validated create form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateSpec {
    #[serde(default)]
    pub driver: DriverKind,
    /// Voters: 1, 3, 5, 7 or 9.
    pub members: u16,
    #[serde(default, skip_serializing_if = "is_zero")]
    pub observers: u16,
    /// ZooKeeper's version.
    pub version: String,
    /// The image to run.
    pub image: String,
    /// CPU request per member, a Kubernetes quantity.
    pub cpu: String,
    /// Memory request and limit per member, a Kubernetes quantity.
    pub memory: String,
    /// Heap per member in MiB.
    pub heap_mb: u32,
    /// Volume per member, a Kubernetes quantity.
    pub storage: String,
    /// StorageClass; `None` for the cluster's default.
    pub storage_class: Option<String>,
    #[serde(default)]
    pub volumes: VolumePolicy,
    /// Additional pod template fields.
    #[serde(default)]
    pub pods: Vec<PodChange>,
    /// The package to use, if the driver is OpenSaola.
    #[serde(default)]
    pub package: Option<platform::Package>,
    /// Whether a NetworkPolicy restricts the internal ports to the members. An operator's ensemble
    /// gets none, and its plan warns if this is set.
    #[serde(default)]
    pub network_policy: bool,
    /// Whether to reuse the volumes left by an earlier ensemble of the same name.
    #[serde(default)]
    #[serde(rename = "takes_over")]
    pub reuses_volumes: bool,
    /// The settings that differ from those of every new ensemble.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub settings: Vec<SettingChange>,
    #[serde(default, skip_serializing_if = "Security::is_default")]
    pub security: Security,
}

const fn is_zero(count: &u16) -> bool {
    *count == 0
}

impl CreateSpec {
    /// Returns the number of voters and observers.
    pub const fn replicas(&self) -> u16 {
        self.members.saturating_add(self.observers)
    }

    /// Returns what each pod requires of a node.
    pub fn pod_requirements(&self) -> PodRequirements {
        PodRequirements {
            cpu: Some(self.cpu.clone()),
            memory: Some(self.memory.clone()),
            ..PodRequirements::default()
        }
        .with_changes(&self.pods)
    }
}

/// The options that a cluster offers for a new ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterOffer {
    pub name: String,
    pub namespaces: Vec<String>,
    /// The single namespace that Menagerie is restricted to, if any.
    pub only_namespace: Option<String>,
    /// The drivers whose resource types the cluster serves.
    pub drivers: Vec<DriverKind>,
    /// The ready OpenSaola operators, sorted by name.
    pub operators: Vec<platform::ReadyOperator>,
    /// The OpenSaola package, or the missing prerequisite.
    pub package: Result<platform::Package, platform::MissingPrerequisite>,
    /// The StorageClasses, default first.
    pub storage_classes: Vec<StorageClass>,
    /// Whether Menagerie has permission to see all StorageClasses.
    #[serde(rename = "sees_classes")]
    pub can_list_classes: bool,
}

impl ClusterOffer {
    /// Returns the namespaces that the ready operators watch, or `None` if one of them watches
    /// `namespace`.
    pub fn watched_elsewhere(&self, namespace: &str) -> Option<Vec<String>> {
        let is_covered =
            self.operators.iter().any(|operator| is_watched(&operator.watches, namespace));
        (!is_covered)
            .then(|| self.operators.iter().flat_map(|operator| operator.watches.clone()).collect())
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StorageClass {
    pub name: String,
    /// Whether the cluster uses it when none is named.
    pub default: bool,
}

/// An available ZooKeeper version and its image.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VersionOffer {
    /// For example `3.9.4`.
    pub version: String,
    /// For example `docker.io/library/zookeeper:3.9.4`.
    ///
    /// The pravega operator can only start images that contain its scripts. The OpenSaola package
    /// builds the image name from registry, project and version:
    /// `registry/project/zookeeper:3.7.2`. The Stackable operator derives it from the version.
    pub image: String,
    /// The driver that can run the image.
    #[serde(default)]
    pub driver: DriverKind,
}
