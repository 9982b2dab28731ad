//! The table of settings: key in `zoo.cfg`, unit, bounds and the default in ZooKeeper 3.9.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator, VariantArray};

/// A ZooKeeper setting, serialised as its key in `zoo.cfg`.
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
    EnumIter,
    VariantArray,
)]
pub enum SettingKey {
    #[serde(rename = "tickTime")]
    TickTime,
    #[serde(rename = "initLimit")]
    InitLimit,
    #[serde(rename = "syncLimit")]
    SyncLimit,
    #[serde(rename = "maxClientCnxns")]
    MaxClientCnxns,
    #[serde(rename = "snapCount")]
    SnapCount,
    #[serde(rename = "autopurge.snapRetainCount")]
    SnapRetainCount,
    #[serde(rename = "autopurge.purgeInterval")]
    PurgeInterval,
    #[serde(rename = "globalOutstandingLimit")]
    GlobalOutstandingLimit,
    #[serde(rename = "preAllocSize")]
    PreAllocSize,
    #[serde(rename = "commitLogCount")]
    CommitLogCount,
    #[serde(rename = "4lw.commands.whitelist")]
    Whitelist,
    #[serde(rename = "skipACL")]
    SkipAcl,
    #[serde(rename = "quorumListenOnAllIPs")]
    ListenOnAllIps,
    #[serde(rename = "minSessionTimeout")]
    MinSessionTimeout,
    #[serde(rename = "maxSessionTimeout")]
    MaxSessionTimeout,
    #[serde(rename = "enforceQuota")]
    EnforceQuota,
    #[serde(rename = "extendedTypesEnabled")]
    ExtendedTypes,
    #[serde(rename = "jute.maxbuffer")]
    MaxBuffer,
    #[serde(rename = "authProvider.1")]
    AuthProvider,
    #[serde(rename = "metricsProvider.className")]
    MetricsProvider,
}

/// The unit or type of a setting's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SettingUnit {
    Milliseconds,
    Ticks,
    Connections,
    Transactions,
    Snapshots,
    Hours,
    Requests,
    Bytes,
    Kibibytes,
    /// Comma-separated four-letter commands.
    Commands,
    /// `yes` or `no`.
    YesOrNo,
    /// `true` or `false`.
    TrueOrFalse,
    /// A Java class.
    Class,
    /// The class of one of ZooKeeper's metrics providers.
    MetricsProvider,
}

impl SettingUnit {
    /// Returns the allowed values. Empty unless the setting is an enumeration.
    pub const fn choices(self) -> &'static [&'static str] {
        match self {
            SettingUnit::YesOrNo => &["yes", "no"],
            SettingUnit::TrueOrFalse => &["true", "false"],
            SettingUnit::MetricsProvider => &[PROMETHEUS, NO_METRICS],
            _ => &[],
        }
    }
}

/// The definition of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    pub key: SettingKey,
    /// The key in `zoo.cfg`.
    pub name: &'static str,
    pub unit: SettingUnit,
    /// The minimum and maximum. Both are 0 for text.
    pub bounds: (u32, u32),
    /// ZooKeeper's default. `None` if members can't start without a value.
    pub default: Option<&'static str>,
}

/// Stands for [`PROMETHEUS_PROVIDER`], which is hard to type.
pub(super) const PROMETHEUS: &str = "prometheus";
/// Stands for [`DEFAULT_PROVIDER`].
pub(super) const NO_METRICS: &str = "default";
pub const PROMETHEUS_PROVIDER: &str =
    "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
pub(super) const DEFAULT_PROVIDER: &str =
    "org.apache.zookeeper.metrics.impl.DefaultMetricsProvider";

/// ZooKeeper's value for a session timeout that follows `tickTime`.
pub const FROM_TICK_TIME: &str = "-1";

const fn row(
    key: SettingKey,
    name: &'static str,
    unit: SettingUnit,
    bounds: (u32, u32),
    default: Option<&'static str>,
) -> Setting {
    Setting { key, name, unit, bounds, default }
}

/// ZooKeeper itself raises `commitLogCount` to at least 500 and `autopurge.snapRetainCount` to at
/// least 3.
///
/// The maximum of `jute.maxbuffer` keeps a znode well within a line of a backup file, and within
/// the smallest heap.
const TABLE: [Setting; 20] = [
    row(SettingKey::TickTime, "tickTime", SettingUnit::Milliseconds, (100, 60_000), Some("3000")),
    row(SettingKey::InitLimit, "initLimit", SettingUnit::Ticks, (1, 1_000), None),
    row(SettingKey::SyncLimit, "syncLimit", SettingUnit::Ticks, (1, 1_000), None),
    row(
        SettingKey::MaxClientCnxns,
        "maxClientCnxns",
        SettingUnit::Connections,
        (0, 100_000),
        Some("60"),
    ),
    row(
        SettingKey::SnapCount,
        "snapCount",
        SettingUnit::Transactions,
        (100, 100_000_000),
        Some("100000"),
    ),
    row(
        SettingKey::SnapRetainCount,
        "autopurge.snapRetainCount",
        SettingUnit::Snapshots,
        (3, 1_000),
        Some("3"),
    ),
    row(
        SettingKey::PurgeInterval,
        "autopurge.purgeInterval",
        SettingUnit::Hours,
        (0, 8_760),
        Some("0"),
    ),
    row(
        SettingKey::GlobalOutstandingLimit,
        "globalOutstandingLimit",
        SettingUnit::Requests,
        (10, 1_000_000),
        Some("1000"),
    ),
    row(
        SettingKey::PreAllocSize,
        "preAllocSize",
        SettingUnit::Kibibytes,
        (64, 1_048_576),
        Some("65536"),
    ),
    row(
        SettingKey::CommitLogCount,
        "commitLogCount",
        SettingUnit::Transactions,
        (500, 1_000_000),
        Some("500"),
    ),
    row(
        SettingKey::Whitelist,
        "4lw.commands.whitelist",
        SettingUnit::Commands,
        (0, 0),
        Some("srvr"),
    ),
    row(SettingKey::SkipAcl, "skipACL", SettingUnit::YesOrNo, (0, 0), Some("no")),
    row(
        SettingKey::ListenOnAllIps,
        "quorumListenOnAllIPs",
        SettingUnit::TrueOrFalse,
        (0, 0),
        Some("false"),
    ),
    row(
        SettingKey::MinSessionTimeout,
        "minSessionTimeout",
        SettingUnit::Milliseconds,
        (100, 86_400_000),
        Some(FROM_TICK_TIME),
    ),
    row(
        SettingKey::MaxSessionTimeout,
        "maxSessionTimeout",
        SettingUnit::Milliseconds,
        (1_000, 86_400_000),
        Some(FROM_TICK_TIME),
    ),
    row(SettingKey::EnforceQuota, "enforceQuota", SettingUnit::TrueOrFalse, (0, 0), Some("false")),
    row(
        SettingKey::ExtendedTypes,
        "extendedTypesEnabled",
        SettingUnit::TrueOrFalse,
        (0, 0),
        Some("false"),
    ),
    row(
        SettingKey::MaxBuffer,
        "jute.maxbuffer",
        SettingUnit::Bytes,
        (1_048_575, 16_777_216),
        Some("1048575"),
    ),
    row(SettingKey::AuthProvider, "authProvider.1", SettingUnit::Class, (0, 0), Some("")),
    row(
        SettingKey::MetricsProvider,
        "metricsProvider.className",
        SettingUnit::MetricsProvider,
        (0, 0),
        Some(DEFAULT_PROVIDER),
    ),
];

impl SettingKey {
    /// Returns the setting's definition.
    pub const fn setting(self) -> &'static Setting {
        &TABLE[self as usize]
    }

    /// Returns the key in `zoo.cfg`.
    pub const fn key(self) -> &'static str {
        self.setting().name
    }

    pub fn from_key(key: &str) -> Option<Self> {
        Self::iter().find(|setting| setting.key() == key)
    }
}
