//! The form for a new ensemble.

pub mod check;
pub mod defaults;
mod features;
pub mod preset;

use crate::checkbox;
use menagerie_model::{
    actions::{
        create::{ClusterOffer, VersionOffer, VolumePolicy},
        pod_template::PodKey,
    },
    ensemble::driver::DriverKind,
};
use serde::{Deserialize, Serialize};

use super::{
    pod_template::form::{PodFieldInput, PodForm},
    security::form::SecurityForm,
};

/// The value of `network_policy` for an explicit request. The form's default, `yes`, applies only
/// if the driver supports it.
pub const REQUIRED: &str = "required";

/// The raw form input, preserved so that a validation error loses nothing. It is sent in the URL,
/// so it must contain no secrets.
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
    /// Whether to reuse the volumes left by an earlier ensemble of the same name.
    #[serde(rename = "kept", with = "checkbox")]
    pub reuse_volumes: bool,
    /// The key of a preset that fills in the sizes, or [`CUSTOM_SIZE`].
    pub preset: String,
    /// Whether to see the review page.
    #[serde(with = "checkbox")]
    pub review: bool,
}

impl Default for CreateForm {
    fn default() -> Self {
        let text = String::from;
        Self {
            driver: text(DriverKind::StatefulSet.into_str()),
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
            volumes: text(VolumePolicy::default().into_str()),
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
            reuse_volumes: false,
            preset: text(""),
            review: false,
        }
    }
}

impl CreateForm {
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
        let inputs = fields
            .into_iter()
            .map(|(key, value)| PodFieldInput { key, value: value.clone() })
            .collect();
        PodForm { inputs, ..PodForm::default() }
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

/// All options for a new ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateOffer {
    /// The reachable clusters.
    pub clusters: Vec<ClusterOffer>,
    /// Versions, newest first.
    pub versions: Vec<VersionOffer>,
}
