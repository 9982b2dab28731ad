//! Where each driver stores the pod template: the object, the path of each field, and how a change
//! takes effect.

use serde::{Deserialize, Serialize};

use super::PodKey;
use crate::{
    EnsembleStatus,
    ensemble::driver::{DriverKind, OwnerSize, ScalingMethod},
};

/// The kind of object that stores the pod template.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PodTemplateSource {
    /// The template of a StatefulSet that Menagerie created.
    StatefulSet,
    /// `spec.pod` of pravega's `ZookeeperCluster`.
    Pravega,
    /// `spec.necessary.resource` and `spec.parameters.pod` of OpenSaola's `Middleware`.
    OpenSaola,
    /// The role group of Stackable's `ZookeeperCluster`.
    Stackable,
}

/// The reason that a field can't be changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReadOnlyReason {
    /// The operator derives the heap from the memory.
    HeapByOperator,
    /// The image has its own logging configuration, which the pod can't override.
    LogByImage,
    /// The operator writes the log level to a ConfigMap, and the pods don't show whether it was
    /// applied.
    LogByOperator,
    /// The ConfigMap was created by an older version of Menagerie and lacks what the field needs.
    #[serde(rename = "log_of_earlier_panel")]
    LogByOldConfigMap,
    /// Menagerie offers the field only for its own ensembles.
    NotOwnEnsemble,
    /// The node affinity has alternatives or operators that the field can't express.
    CustomAffinity,
    /// The JVM options were set by hand, and may hold secrets.
    CustomJvmOptions,
    /// Only OpenSaola's package has a parameter for the field.
    NotOpenSaola,
}

/// The object that stores the pod template.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodObject {
    #[serde(rename = "home")]
    pub source: PodTemplateSource,
    pub name: String,
    /// The Stackable role group. Empty for other sources.
    pub group: String,
}

impl PodTemplateSource {
    /// Returns `None` if Menagerie can't change the pod template of such an ensemble.
    pub fn for_driver(driver: DriverKind, scaling: ScalingMethod) -> Option<Self> {
        match (driver, scaling) {
            (DriverKind::StatefulSet, ScalingMethod::Menagerie) => Some(Self::StatefulSet),
            (DriverKind::Pravega, _) => Some(Self::Pravega),
            (DriverKind::OpenSaola, _) => Some(Self::OpenSaola),
            (DriverKind::Stackable, _) => Some(Self::Stackable),
            _ => None,
        }
    }

    /// Returns whether the owner replaces the pods itself, highest ordinal first and regardless of
    /// the leader.
    pub const fn rolls_automatically(self) -> bool {
        !matches!(self, Self::StatefulSet)
    }

    /// Returns whether values pass through templates, which treat some characters as syntax.
    pub const fn has_templates(self) -> bool {
        matches!(self, Self::OpenSaola)
    }

    /// Returns whether the owner only writes keys and never removes one that was set.
    pub const fn never_removes_keys(self) -> bool {
        matches!(self, Self::OpenSaola)
    }

    /// Returns why the field is read-only: for every ensemble of this source, or for the one that
    /// `read_only` describes.
    pub fn read_only_reason(
        self,
        key: PodKey,
        read_only: &[(PodKey, ReadOnlyReason)],
    ) -> Option<ReadOnlyReason> {
        self.path(key).err().or_else(|| {
            read_only.iter().find(|(other, _)| *other == key).map(|(_, reason)| *reason)
        })
    }

    /// Returns the field's path for display, or the reason that it is read-only.
    pub const fn path(self, key: PodKey) -> Result<&'static str, ReadOnlyReason> {
        Ok(match (self, key) {
            (Self::Stackable, PodKey::HeapMb) => return Err(ReadOnlyReason::HeapByOperator),
            (Self::Stackable, PodKey::LogLevel) => return Err(ReadOnlyReason::LogByOperator),
            (Self::Pravega | Self::OpenSaola, PodKey::LogLevel) => {
                return Err(ReadOnlyReason::LogByImage);
            }
            (Self::StatefulSet, PodKey::Cpu) => "resources.requests.cpu",
            (Self::StatefulSet, PodKey::Memory) => "resources.{requests,limits}.memory",
            (Self::StatefulSet, PodKey::HeapMb) => "env.HEAP_MB",
            (Self::StatefulSet, PodKey::LogLevel) => "env.LOG_LEVEL",
            (Self::StatefulSet, PodKey::LogFormat) => "env.JAVA_TOOL_OPTIONS, log format",
            (Self::StatefulSet, PodKey::JvmOptions) => "env.JAVA_TOOL_OPTIONS",
            (Self::StatefulSet, PodKey::NodeAffinity) => "spec.affinity.nodeAffinity",
            (Self::StatefulSet, PodKey::ZoneSpread) => "spec.topologySpreadConstraints",
            (Self::StatefulSet, PodKey::CpuLimit) => "resources.limits.cpu",
            (Self::StatefulSet, PodKey::ImagePullSecrets) => "spec.imagePullSecrets",
            (Self::StatefulSet, PodKey::PriorityClass) => "spec.priorityClassName",
            (Self::StatefulSet, PodKey::ServiceAccount) => "spec.serviceAccountName",
            (Self::StatefulSet, PodKey::ReadOnlyRoot) => {
                "securityContext.readOnlyRootFilesystem, and a volume for /tmp"
            }
            (Self::StatefulSet, PodKey::ProbeType) => "{startup,readiness,liveness}Probe",
            (Self::OpenSaola, PodKey::LogFormat) => return Err(ReadOnlyReason::LogByImage),
            (Self::OpenSaola, PodKey::JvmOptions) => "spec.parameters.pod.env.SERVER_JVMFLAGS",
            (Self::OpenSaola, PodKey::NodeAffinity) => {
                "spec.preActions.pre-zookeeper-affinity.nodeAffinity"
            }
            (Self::OpenSaola, PodKey::CpuLimit) => "spec.necessary.resource.zookeeper.limits.cpu",
            (Self::OpenSaola, PodKey::LogCollection) => "spec.preActions.pre-zookeeper-logging",
            (Self::OpenSaola, PodKey::LivenessProbe) => "spec.parameters.probes.livenessProbe",
            (Self::OpenSaola, PodKey::ReadinessProbe) => "spec.parameters.probes.readinessProbe",
            (_, PodKey::LogCollection | PodKey::LivenessProbe | PodKey::ReadinessProbe) => {
                return Err(ReadOnlyReason::NotOpenSaola);
            }
            (
                _,
                PodKey::LogFormat
                | PodKey::JvmOptions
                | PodKey::NodeAffinity
                | PodKey::ZoneSpread
                | PodKey::CpuLimit
                | PodKey::ImagePullSecrets
                | PodKey::PriorityClass
                | PodKey::ServiceAccount
                | PodKey::ReadOnlyRoot
                | PodKey::ProbeType,
            ) => {
                return Err(ReadOnlyReason::NotOwnEnsemble);
            }
            (Self::StatefulSet, PodKey::NodeSelector) => "spec.nodeSelector",
            (Self::StatefulSet, PodKey::Tolerations) => "spec.tolerations",
            (Self::StatefulSet, PodKey::AntiAffinity) => "spec.affinity.podAntiAffinity",
            (Self::StatefulSet, PodKey::Labels) => "metadata.labels",
            (Self::StatefulSet, PodKey::Annotations) => "metadata.annotations",
            (Self::Pravega, PodKey::Cpu) => "spec.pod.resources.requests.cpu",
            (Self::Pravega, PodKey::Memory) => "spec.pod.resources.{requests,limits}.memory",
            (Self::Pravega, PodKey::HeapMb) => "spec.pod.env.ZK_SERVER_HEAP",
            (Self::Pravega, PodKey::NodeSelector) => "spec.pod.nodeSelector",
            (Self::Pravega, PodKey::Tolerations) => "spec.pod.tolerations",
            (Self::Pravega, PodKey::AntiAffinity) => "spec.pod.affinity.podAntiAffinity",
            (Self::Pravega, PodKey::Labels) => "spec.pod.labels",
            (Self::Pravega, PodKey::Annotations) => "spec.pod.annotations",
            (Self::OpenSaola, PodKey::Cpu) => {
                "spec.necessary.resource.zookeeper.{requests,limits}.cpu"
            }
            (Self::OpenSaola, PodKey::Memory) => {
                "spec.necessary.resource.zookeeper.{requests,limits}.memory"
            }
            (Self::OpenSaola, PodKey::HeapMb) => "spec.parameters.pod.env.ZK_SERVER_HEAP",
            (Self::OpenSaola, PodKey::NodeSelector) => "spec.parameters.pod.nodeSelector",
            (Self::OpenSaola, PodKey::Tolerations) => "spec.parameters.pod.tolerations",
            (Self::OpenSaola, PodKey::AntiAffinity) => {
                "spec.parameters.pod.affinity.podAntiAffinity"
            }
            (Self::OpenSaola, PodKey::Labels) => "spec.parameters.pod.labels",
            (Self::OpenSaola, PodKey::Annotations) => "spec.parameters.pod.annotations",
            (Self::Stackable, PodKey::Cpu) => "config.resources.cpu",
            (Self::Stackable, PodKey::Memory) => "config.resources.memory.limit",
            (Self::Stackable, PodKey::NodeSelector) => "config.affinity.nodeSelector",
            (Self::Stackable, PodKey::AntiAffinity) => "config.affinity.podAntiAffinity",
            (Self::Stackable, PodKey::Tolerations) => "podOverrides.spec.tolerations",
            (Self::Stackable, PodKey::Labels) => "podOverrides.metadata.labels",
            (Self::Stackable, PodKey::Annotations) => "podOverrides.metadata.annotations",
        })
    }

    /// Returns the Kubernetes kind of the object.
    pub const fn kind(self) -> &'static str {
        match self {
            Self::StatefulSet => "StatefulSet",
            Self::Pravega | Self::Stackable => "ZookeeperCluster",
            Self::OpenSaola => "Middleware",
        }
    }
}

impl PodObject {
    /// Finds the object that stores the ensemble's pod template.
    ///
    /// Returns `None` if Menagerie can't change it, for example because several role groups make
    /// the target ambiguous.
    pub fn for_ensemble(
        status: &EnsembleStatus,
        stateful_set: &str,
        size: Option<&OwnerSize>,
    ) -> Option<Self> {
        let source = PodTemplateSource::for_driver(status.driver, status.scaling)?;
        let group = match source {
            PodTemplateSource::Stackable => {
                size?.path.get(3).filter(|group| !group.is_empty())?.clone()
            }
            _ => String::new(),
        };
        let name = match source {
            PodTemplateSource::StatefulSet => stateful_set.to_owned(),
            _ => status
                .chain
                .iter()
                .find(|layer| layer.kind == source.kind())
                .map(|layer| layer.name.clone())?,
        };
        Some(Self { source, name, group })
    }

    /// Returns the kind and name for display.
    pub fn title(&self) -> String {
        format!("{} {}", self.source.kind(), self.name)
    }
}
