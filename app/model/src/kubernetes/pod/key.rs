//! The editable pod template fields, with the key and value format of each.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantNames};

use super::anti_affinity::AntiAffinity;

/// A field of the pod template.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
)]
#[serde(rename_all = "camelCase")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum PodKey {
    /// The CPU request.
    Cpu,
    /// The memory request, which is also the limit.
    Memory,
    /// The JVM's heap, in MiB.
    #[strum(serialize = "heapMb")]
    HeapMb,
    #[strum(serialize = "nodeSelector")]
    NodeSelector,
    Tolerations,
    #[strum(serialize = "antiAffinity")]
    AntiAffinity,
    Labels,
    Annotations,
    /// The servers' log level.
    #[strum(serialize = "logLevel")]
    LogLevel,
    #[strum(serialize = "logFormat")]
    LogFormat,
    #[strum(serialize = "jvmOptions")]
    JvmOptions,
    /// The required node affinity.
    #[strum(serialize = "nodeAffinity")]
    NodeAffinity,
    /// A topology spread constraint, which unlike anti-affinity also works with more members than
    /// zones.
    #[strum(serialize = "zoneSpread")]
    ZoneSpread,
    #[strum(serialize = "cpuLimit")]
    CpuLimit,
    /// The output that the platform's log agent collects.
    #[strum(serialize = "logCollection")]
    LogCollection,
    #[strum(serialize = "livenessProbe")]
    LivenessProbe,
    #[strum(serialize = "readinessProbe")]
    ReadinessProbe,
    #[strum(serialize = "imagePullSecrets")]
    ImagePullSecrets,
    #[strum(serialize = "priorityClass")]
    PriorityClass,
    #[strum(serialize = "serviceAccount")]
    ServiceAccount,
    /// Whether the container's root file system is read-only.
    #[strum(serialize = "readOnlyRoot")]
    ReadOnlyRoot,
    /// How Kubernetes probes the members. Ensembles that an earlier release created use TCP.
    #[strum(serialize = "probeType")]
    ProbeType,
}

/// The format of a field's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodValueFormat {
    /// A Kubernetes quantity.
    Quantity,
    /// A whole number of MiB.
    Mebibytes,
    /// One `key=value` per line.
    Pairs,
    /// One taint per line, in kubectl syntax.
    Taints,
    /// One label selector per line.
    NodeRules,
    /// One option of the JVM per line.
    JvmOptions,
    /// One timing of a probe per line, as `name=number`.
    Probe,
    /// The name of a Kubernetes object.
    Name,
    /// One such name per line.
    Names,
    /// One of these values.
    OneOf(&'static [&'static str]),
}

/// The supported log levels, least verbose first.
pub const LOG_LEVELS: [&str; 5] = ["ERROR", "WARN", "INFO", "DEBUG", "TRACE"];

impl PodKey {
    /// The fields that a cluster's rules may demand, and for which a policy can therefore have
    /// defaults.
    pub const WITH_DEFAULTS: [PodKey; 5] = [
        PodKey::CpuLimit,
        PodKey::ImagePullSecrets,
        PodKey::PriorityClass,
        PodKey::ServiceAccount,
        PodKey::ReadOnlyRoot,
    ];

    pub const fn format(self) -> PodValueFormat {
        match self {
            PodKey::Cpu | PodKey::CpuLimit | PodKey::Memory => PodValueFormat::Quantity,
            PodKey::HeapMb => PodValueFormat::Mebibytes,
            PodKey::NodeSelector | PodKey::Labels | PodKey::Annotations => PodValueFormat::Pairs,
            PodKey::Tolerations => PodValueFormat::Taints,
            PodKey::AntiAffinity => PodValueFormat::OneOf(AntiAffinity::VARIANTS),
            PodKey::LogLevel => PodValueFormat::OneOf(&LOG_LEVELS),
            PodKey::LogFormat => PodValueFormat::OneOf(&["text", "json"]),
            PodKey::JvmOptions => PodValueFormat::JvmOptions,
            PodKey::NodeAffinity => PodValueFormat::NodeRules,
            PodKey::ZoneSpread => PodValueFormat::OneOf(&["off", "preferred", "required"]),
            PodKey::LogCollection => PodValueFormat::OneOf(&["both", "stdout", "files", "off"]),
            PodKey::LivenessProbe | PodKey::ReadinessProbe => PodValueFormat::Probe,
            PodKey::ImagePullSecrets => PodValueFormat::Names,
            PodKey::PriorityClass | PodKey::ServiceAccount => PodValueFormat::Name,
            PodKey::ReadOnlyRoot => PodValueFormat::OneOf(&["off", "on"]),
            PodKey::ProbeType => PodValueFormat::OneOf(&["http", "tcp"]),
        }
    }

    /// Returns whether the value consists of independent lines.
    pub const fn is_multiline(self) -> bool {
        matches!(
            self.format(),
            PodValueFormat::Pairs
                | PodValueFormat::Taints
                | PodValueFormat::NodeRules
                | PodValueFormat::JvmOptions
                | PodValueFormat::Probe
                | PodValueFormat::Names
        )
    }

    /// Returns whether a value gives the pods rights, so that it must come from a policy's list.
    pub const fn grants_rights(self) -> bool {
        matches!(self, PodKey::PriorityClass | PodKey::ServiceAccount)
    }

    /// Returns whether the field may be unset in a template, and Kubernetes may then give the pods
    /// a value of its own.
    pub const fn is_defaulted_by_admission(self) -> bool {
        matches!(
            self,
            PodKey::CpuLimit
                | PodKey::ImagePullSecrets
                | PodKey::PriorityClass
                | PodKey::ServiceAccount
        )
    }
}
