//! The alert rules and their defaults. Rules taken from the OpenSaola package keep its limits and
//! durations.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoEnumIterator, IntoStaticStr, VariantArray};

use crate::ensemble::{client_problem::ClientProblem, data_loss, gauge::Gauge};

/// An alert rule. Among the first five, the most severe supersedes the others.
///
/// The variant names are public, because [`Rule::alert_name`] is derived from them.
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
#[serde(rename_all = "snake_case")]
pub enum Rule {
    NoQuorum,
    AtRisk,
    MemberDown,
    Degraded,
    Unreachable,
    DataVanished,
    Latency,
    #[serde(rename = "outstanding_requests")]
    Outstanding,
    PendingSyncs,
    FileDescriptors,
    Volume,
    Cpu,
    Memory,
    Connections,
    Heap,
    Epoch,
    VolumeFills,
    Certificate,
    Clock,
    EphemeralPaths,
    ChildList,
    Counter,
    Quota,
    ClientsRefused,
    Growth,
    BackupOverdue,
    ClusterSilent,
    Network,
    Database,
}

/// The urgency of an alert, most urgent first.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Severity {
    /// Urgent enough to wake the on-call engineer.
    Critical,
    /// Can wait until the morning.
    #[default]
    Warning,
}

/// A rule's key and defaults.
struct Definition {
    key: &'static str,
    severity: Severity,
    for_s: u32,
    /// The metric that the rule watches, and its limit.
    threshold: Option<(Gauge, u32)>,
}

impl Rule {
    const fn definition(self) -> Definition {
        use Severity::{Critical, Warning};
        let (key, severity, for_s, threshold) = match self {
            Self::NoQuorum => ("no_quorum", Critical, 15, None),
            Self::AtRisk => ("at_risk", Critical, 60, None),
            Self::MemberDown => ("member_down", Warning, 60, None),
            Self::Degraded => ("degraded", Warning, 300, None),
            Self::Unreachable => ("unreachable", Warning, 120, None),
            Self::DataVanished => (data_loss::KIND, Critical, 0, None),
            Self::Latency => ("latency", Warning, 60, Some((Gauge::Latency, 10))),
            Self::Outstanding => {
                ("outstanding_requests", Warning, 60, Some((Gauge::Outstanding, 10)))
            }
            Self::PendingSyncs => ("pending_syncs", Warning, 60, Some((Gauge::PendingSyncs, 10))),
            Self::FileDescriptors => {
                ("file_descriptors", Critical, 60, Some((Gauge::FileDescriptors, 85)))
            }
            Self::Volume => ("volume", Warning, 60, Some((Gauge::Volume, 70))),
            Self::Cpu => ("cpu", Warning, 300, Some((Gauge::Cpu, 80))),
            Self::Memory => ("memory", Warning, 300, Some((Gauge::Memory, 80))),
            Self::Connections => ("connections", Warning, 60, Some((Gauge::ConnectionLimit, 80))),
            Self::Heap => ("heap", Warning, 300, Some((Gauge::Heap, 33))),
            Self::Epoch => ("epoch", Warning, 300, Some((Gauge::Epoch, 90))),
            Self::VolumeFills => ("volume_fills", Warning, 900, Some((Gauge::VolumeLeft, 7))),
            Self::Certificate => ("certificate", Warning, 300, Some((Gauge::CertificateLeft, 14))),
            Self::Clock => ("clock", Warning, 900, Some((Gauge::ClockOffset, 5))),
            Self::EphemeralPaths => {
                ("ephemeral_paths", Critical, 15, Some((Gauge::EphemeralPaths, 50)))
            }
            Self::ChildList => ("child_list", Warning, 300, Some((Gauge::ChildList, 70))),
            Self::Counter => ("counter", Warning, 60, Some((Gauge::Counter, 80))),
            Self::Quota => ("quota", Warning, 15, Some((Gauge::Quota, 90))),
            Self::ClientsRefused => ("clients_refused", Warning, 60, Some((Gauge::Refusals, 4))),
            Self::Growth => ("growth", Warning, 300, Some((Gauge::HeapLeft, 7))),
            Self::BackupOverdue => ("backup_overdue", Warning, 1_800, None),
            Self::ClusterSilent => ("cluster_silent", Warning, 60, None),
            Self::Network => ("network", Critical, 60, None),
            Self::Database => ("database", Warning, 60, None),
        };
        Definition { key, severity, for_s, threshold }
    }

    /// Returns the key used in URLs, notifications and the database.
    pub const fn key(self) -> &'static str {
        self.definition().key
    }

    /// Returns the name in Prometheus and Alertmanager, such as `ZooKeeperNoQuorum`.
    pub fn alert_name(self) -> String {
        let prefix = if self.is_ensemble_rule() { "ZooKeeper" } else { "Menagerie" };
        format!("{prefix}{self:?}")
    }

    pub fn from_key(key: &str) -> Option<Self> {
        Self::iter().find(|rule| rule.key() == key)
    }

    /// Returns the rule that alerts on a problem of clients.
    pub fn for_clients(problem: ClientProblem) -> Option<Self> {
        let (gauge, _) = problem.measure()?;
        Self::iter().find(|rule| rule.gauge() == Some(gauge))
    }

    pub const fn severity(self) -> Severity {
        self.definition().severity
    }

    /// Returns how many seconds the condition must hold by default.
    pub const fn for_s(self) -> u32 {
        self.definition().for_s
    }

    /// Returns the metric that the rule watches.
    pub fn gauge(self) -> Option<Gauge> {
        self.definition().threshold.map(|(gauge, _)| gauge)
    }

    /// Returns the default limit for the rule's metric.
    pub fn limit(self) -> Option<u32> {
        self.definition().threshold.map(|(_, limit)| limit)
    }

    /// Returns whether the rule concerns the health verdict.
    pub fn is_health_rule(self) -> bool {
        self <= Self::Unreachable
    }

    /// Returns whether the rule concerns one ensemble, rather than a cluster or Menagerie itself.
    pub fn is_ensemble_rule(self) -> bool {
        self < Self::ClusterSilent
    }
}
