//! The form that creates an ensemble, and the validated spec built from it.

mod check;
mod features;
pub mod platform;
mod preset;
mod retained;
pub mod stackable;
mod volumes;

pub(crate) use check::MIN_CPU;
pub use check::check;
pub(super) use check::{MIN_HEAP_MB, MIN_MEMORY, MIN_STORAGE, check_heap_share, check_quantity};
pub(super) use platform::normalize_quantity;
pub use preset::{CUSTOM_SIZE, Preset};
pub use retained::RetainedVolumes;
use serde::{Deserialize, Serialize};
pub use volumes::VolumePolicy;

use self::platform::is_watched;
use crate::{
    action::{
        pod_template::{PodChange, PodFieldInput, PodForm, PodKey},
        security::SecurityForm,
        setting::SettingChange,
    },
    ensemble::{driver::DriverKind, security::Security},
    kubernetes::node::PodRequirements,
};

/// The value of `network_policy` for an explicit request. The form's default, `yes`, applies only if the driver supports it.
pub const REQUIRED: &str = "required";

/// The raw form input, preserved so that a validation error loses nothing. It is sent in the URL, so it must contain no secrets.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct CreateForm {
    /// The key of a driver.
    pub driver: String,
    /// A configured cluster.
    pub cluster: String,
    /// An RFC 1123 label. The namespace is created if it doesn't exist.
    pub namespace: String,
    /// An RFC 1123 label.
    pub name: String,
    /// 1, 3, 5, 7 or 9.
    pub members: String,
    /// ZooKeeper's version, one of those offered.
    pub version: String,
    /// CPU per member, as a Kubernetes quantity (`500m`, `2`).
    pub cpu: String,
    /// Memory limit per member (`1Gi`).
    pub memory: String,
    /// Heap per member in MiB.
    pub heap_mb: String,
    /// Volume per member (`10Gi`).
    pub storage: String,
    /// A StorageClass; empty for the cluster's default.
    pub storage_class: String,
    /// The key of a [`VolumePolicy`].
    pub volumes: String,
    /// `yes` for a network policy, `no` for none.
    #[serde(rename = "networkPolicy")]
    pub network_policy: String,
    /// Required node labels, one `key=value` per line.
    #[serde(rename = "nodeSelector")]
    pub node_selector: String,
    /// Tolerated taints in kubectl syntax, one per line.
    pub tolerations: String,
    /// The key of an anti-affinity rule. Empty for the default.
    #[serde(rename = "antiAffinity")]
    pub anti_affinity: String,
    /// Pod labels, one `key=value` per line.
    pub labels: String,
    /// Pod annotations, one `key=value` per line.
    pub annotations: String,
    /// The remaining pod template fields, as in [`PodKey`]. Empty for the default.
    #[serde(rename = "logLevel")]
    pub log_level: String,
    #[serde(rename = "logFormat")]
    pub log_format: String,
    #[serde(rename = "jvmOptions")]
    pub jvm_options: String,
    #[serde(rename = "nodeAffinity")]
    pub node_affinity: String,
    #[serde(rename = "zoneSpread")]
    pub zone_spread: String,
    #[serde(rename = "cpuLimit")]
    pub cpu_limit: String,
    #[serde(rename = "imagePullSecrets")]
    pub image_pull_secrets: String,
    #[serde(rename = "priorityClass")]
    pub priority_class: String,
    #[serde(rename = "serviceAccount")]
    pub service_account: String,
    #[serde(rename = "readOnlyRoot")]
    pub read_only_root: String,
    /// Settings, one `key=value` per line.
    pub settings: String,
    /// `yes` for ZooKeeper's Prometheus provider, `no` for none, or empty.
    pub metrics: String,
    /// Empty for none.
    pub observers: String,
    /// TLS and SASL, as in [`SecurityForm`].
    pub tls: String,
    #[serde(rename = "tlsName")]
    pub tls_name: String,
    pub plaintext: String,
    #[serde(rename = "memberSasl")]
    pub member_sasl: String,
    #[serde(rename = "requireSasl")]
    pub require_sasl: String,
    #[serde(rename = "addUsers")]
    pub add_users: String,
    /// `yes` to reuse the volumes left by an earlier ensemble of the same name.
    #[serde(rename = "kept")]
    pub reuse_volumes: String,
    /// The key of a preset that fills in the sizes, or [`CUSTOM_SIZE`].
    pub preset: String,
    /// `yes` to see the review page.
    pub review: String,
}

impl Default for CreateForm {
    fn default() -> Self {
        let text = String::from;
        Self {
            driver: text(DriverKind::StatefulSet.key()),
            cluster: text(""),
            namespace: text(""),
            name: text(""),
            members: text("3"),
            version: text(""),
            cpu: text("250m"),
            memory: text("512Mi"),
            heap_mb: text("256"),
            storage: text("1Gi"),
            storage_class: text(""),
            volumes: text(VolumePolicy::default().key()),
            network_policy: text("yes"),
            node_selector: text(""),
            tolerations: text(""),
            anti_affinity: text(""),
            labels: text(""),
            annotations: text(""),
            log_level: text(""),
            log_format: text(""),
            jvm_options: text(""),
            node_affinity: text(""),
            zone_spread: text(""),
            cpu_limit: text(""),
            image_pull_secrets: text(""),
            priority_class: text(""),
            service_account: text(""),
            read_only_root: text(""),
            settings: text(""),
            metrics: text(""),
            observers: text(""),
            tls: text(""),
            tls_name: text(""),
            plaintext: text("yes"),
            member_sasl: text(""),
            require_sasl: text("no"),
            add_users: text(""),
            reuse_volumes: text(""),
            preset: text(""),
            review: text(""),
        }
    }
}

impl CreateForm {
    /// Returns whether to reuse the volumes left by an earlier ensemble of the same name.
    pub fn reuses_volumes(&self) -> bool {
        self.reuse_volumes == "yes"
    }

    /// Returns the pod template fields other than the requests and the heap.
    pub fn pod_form(&self) -> PodForm {
        let fields = [
            (PodKey::NodeSelector, &self.node_selector),
            (PodKey::Tolerations, &self.tolerations),
            (PodKey::AntiAffinity, &self.anti_affinity),
            (PodKey::Labels, &self.labels),
            (PodKey::Annotations, &self.annotations),
            (PodKey::LogLevel, &self.log_level),
            (PodKey::LogFormat, &self.log_format),
            (PodKey::JvmOptions, &self.jvm_options),
            (PodKey::NodeAffinity, &self.node_affinity),
            (PodKey::ZoneSpread, &self.zone_spread),
            (PodKey::CpuLimit, &self.cpu_limit),
            (PodKey::ImagePullSecrets, &self.image_pull_secrets),
            (PodKey::PriorityClass, &self.priority_class),
            (PodKey::ServiceAccount, &self.service_account),
            (PodKey::ReadOnlyRoot, &self.read_only_root),
        ];
        let inputs = fields.into_iter().map(|(key, value)| PodFieldInput { key, value: value.clone() }).collect();
        PodForm { inputs, review: String::new() }
    }

    pub fn security_form(&self) -> SecurityForm {
        SecurityForm {
            tls: self.tls.clone(),
            tls_name: self.tls_name.clone(),
            plaintext: self.plaintext.clone(),
            member_sasl: self.member_sasl.clone(),
            require_sasl: self.require_sasl.clone(),
            add_users: self.add_users.clone(),
            ..SecurityForm::default()
        }
    }
}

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
    /// Whether a NetworkPolicy restricts the internal ports to the members. An operator's ensemble gets none, and its plan warns if
    /// this is set.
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
        PodRequirements { cpu: Some(self.cpu.clone()), memory: Some(self.memory.clone()), ..PodRequirements::default() }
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
    /// Returns the namespaces that the ready operators watch, or `None` if one of them watches `namespace`.
    pub fn watched_elsewhere(&self, namespace: &str) -> Option<Vec<String>> {
        let is_covered = self.operators.iter().any(|operator| is_watched(&operator.watches, namespace));
        (!is_covered).then(|| self.operators.iter().flat_map(|operator| operator.watches.clone()).collect())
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
    /// The pravega operator can only start images that contain its scripts. The OpenSaola package builds the image name from registry,
    /// project and version: `registry/project/zookeeper:3.7.2`. The Stackable operator derives it from the version.
    pub image: String,
    /// The driver that can run the image.
    #[serde(default)]
    pub driver: DriverKind,
}

/// All options for a new ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateOffer {
    /// The reachable clusters.
    pub clusters: Vec<ClusterOffer>,
    /// Versions, newest first.
    pub versions: Vec<VersionOffer>,
}
