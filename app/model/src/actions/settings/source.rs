//! Where each driver stores the settings: the object, the field of each setting, and its default.

use serde::{Deserialize, Serialize};

use super::SettingKey;
use crate::{
    EnsembleStatus,
    ensemble::driver::{DriverKind, ScalingMethod},
};

/// The kind of object that stores the settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SettingsSource {
    /// The ConfigMap that Menagerie created. Members read it at every start.
    ConfigMap,
    /// `spec.config` of pravega's `ZookeeperCluster`; its operator writes the ConfigMap and
    /// restarts nothing.
    Pravega,
    /// `spec.parameters.config` of OpenSaola's `Middleware`, which goes through the package's
    /// templates to the same operator.
    OpenSaola,
    /// The variables and files of a StatefulSet that Helm or GitOps deploys. Menagerie only reads
    /// them, so it has no [`SettingsObject`].
    Deployer,
}

/// The object that stores an ensemble's settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingsObject {
    #[serde(rename = "home")]
    pub source: SettingsSource,
    pub name: String,
    /// The ConfigMap that members read. The operator writes it, or it is the object itself if
    /// Menagerie created that.
    pub config_map: String,
}

impl SettingsSource {
    /// Returns `None` if Menagerie can't change the settings of such an ensemble.
    pub fn for_driver(driver: DriverKind, scaling: ScalingMethod) -> Option<Self> {
        match (driver, scaling) {
            (DriverKind::StatefulSet, ScalingMethod::Menagerie) => Some(Self::ConfigMap),
            (DriverKind::Pravega, _) => Some(Self::Pravega),
            (DriverKind::OpenSaola, _) => Some(Self::OpenSaola),
            _ => None,
        }
    }

    /// Returns whether Menagerie offers the setting for such an ensemble.
    pub const fn supports(self, key: SettingKey) -> bool {
        let is_own = matches!(self, Self::ConfigMap);
        let is_deployed = matches!(self, Self::Deployer);
        match key {
            // Members that Menagerie creates must listen on all addresses and always check ACLs.
            SettingKey::SkipAcl | SettingKey::ListenOnAllIps => !is_own && !is_deployed,
            SettingKey::MinSessionTimeout
            | SettingKey::MaxSessionTimeout
            | SettingKey::EnforceQuota
            | SettingKey::ExtendedTypes
            | SettingKey::MaxBuffer => is_own || is_deployed,
            SettingKey::AuthProvider | SettingKey::MetricsProvider => is_own,
            _ => true,
        }
    }

    /// Returns the setting's field name, or `None` if the owner doesn't pass it on.
    ///
    /// The pravega operator writes its own command whitelist after everything else.
    pub const fn field(self, key: SettingKey) -> Option<&'static str> {
        match (self, key) {
            _ if !self.supports(key) => None,
            (Self::ConfigMap | Self::Deployer, key) => Some(key.key()),
            // The pravega operator always writes `skipACL=yes`. The OpenSaola package's operator
            // accepts either value.
            (_, SettingKey::Whitelist) | (Self::Pravega, SettingKey::SkipAcl) => None,
            (
                _,
                SettingKey::TickTime
                | SettingKey::InitLimit
                | SettingKey::SyncLimit
                | SettingKey::SkipAcl
                | SettingKey::ListenOnAllIps,
            ) => Some(key.key()),
            (_, SettingKey::SnapRetainCount) => Some("autoPurgeSnapRetainCount"),
            (_, SettingKey::PurgeInterval) => Some("autoPurgePurgeInterval"),
            // The package's own schema drops the others.
            (Self::OpenSaola, _) => None,
            (Self::Pravega, key) => Some(key.key()),
        }
    }

    /// Returns the path to the settings within the object.
    pub const fn path(self) -> &'static [&'static str] {
        match self {
            Self::ConfigMap => &["data", "zoo.cfg"],
            Self::Deployer => &["spec", "template"],
            Self::Pravega => &["spec", "config"],
            Self::OpenSaola => &["spec", "parameters", "config"],
        }
    }

    /// Returns the value that applies if the setting is unset. Operators and packages have their
    /// own defaults.
    pub const fn default(self, key: SettingKey) -> Option<&'static str> {
        match (self, key) {
            (Self::ConfigMap | Self::Deployer, key) => key.setting().default,
            (Self::OpenSaola, SettingKey::SnapRetainCount) => Some("20"),
            (Self::OpenSaola, SettingKey::PurgeInterval) => Some("48"),
            (_, SettingKey::SkipAcl) => Some("yes"),
            (_, SettingKey::TickTime) => Some("2000"),
            (_, SettingKey::InitLimit) => Some("10"),
            (_, SettingKey::SyncLimit) => Some("2"),
            (_, SettingKey::SnapCount) => Some("10000"),
            (_, SettingKey::PurgeInterval) => Some("1"),
            (_, key) => key.setting().default,
        }
    }

    /// Returns the minimum and maximum, or `None` for text. Operators treat 0 as unset.
    pub fn bounds(self, key: SettingKey) -> Option<(u32, u32)> {
        let (min, max) = key.setting().bounds;
        let min = if matches!(self, Self::ConfigMap | Self::Deployer) { min } else { min.max(1) };
        (max > 0).then_some((min, max))
    }

    /// Returns the Kubernetes kind of the object.
    pub const fn kind(self) -> &'static str {
        match self {
            Self::ConfigMap => "ConfigMap",
            Self::Pravega => "ZookeeperCluster",
            Self::OpenSaola => "Middleware",
            Self::Deployer => "StatefulSet",
        }
    }

    /// Formats an assignment: `key=value` for `zoo.cfg`, otherwise `path.field: value`.
    pub fn line(self, key: SettingKey, value: &str) -> String {
        match (self, self.field(key)) {
            (Self::ConfigMap | Self::Deployer, _) | (_, None) => format!("{}={value}", key.key()),
            (_, Some(field)) => format!("{}.{field}: {value}", self.path().join(".")),
        }
    }
}

impl SettingsObject {
    /// Finds the object that stores the ensemble's settings. Returns `None` if Menagerie can't
    /// change them.
    pub fn for_ensemble(status: &EnsembleStatus, stateful_set: &str) -> Option<Self> {
        let source = SettingsSource::for_driver(status.driver, status.scaling)?;
        let name_of = |kind: &str| {
            status.chain.iter().find(|layer| layer.kind == kind).map(|layer| layer.name.clone())
        };
        Some(match source {
            SettingsSource::ConfigMap => {
                let name = start_config_map(stateful_set);
                Self { source, config_map: name.clone(), name }
            }
            SettingsSource::Deployer => return None,
            // The operator names the ConfigMap after the `ZookeeperCluster`.
            SettingsSource::Pravega | SettingsSource::OpenSaola => Self {
                source,
                name: name_of(source.kind())?,
                config_map: format!(
                    "{}-configmap",
                    name_of(SettingsSource::Pravega.kind())
                        .unwrap_or_else(|| stateful_set.to_owned())
                ),
            },
        })
    }

    /// Returns the kind and name for display.
    pub fn title(&self) -> String {
        format!("{} {}", self.source.kind(), self.name)
    }
}

/// Returns the name of the ConfigMap with the start script and `zoo.cfg` of one of Menagerie's own
/// StatefulSets.
pub fn start_config_map(stateful_set: &str) -> String {
    format!("{stateful_set}-start")
}
