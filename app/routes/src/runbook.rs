//! The runbook for each alert and finding.

use menagerie_model::{
    ServerFault,
    alerts::{Alert, Evidence, Rule},
    ensemble::{client_problem::ClientProblem, finding::Finding, server_fault::Cure},
};
use strum::VariantArray;

use crate::{Href, help_page};

/// A page or section of the manual that says what to do about a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Runbook {
    /// The list of all runbooks.
    Index,
    NoQuorum,
    TransactionTooLarge,
    DataLost,
    DataVanished,
    RolloutLosesData,
    DeletedZnodes,
    SessionsExpire,
    MemberDown,
    DataDiffers,
    Membership,
    FullDisk,
    OutOfMemory,
    SlowEnsemble,
    Connections,
    Certificate,
    Epoch,
    Clock,
    Unreachable,
    MenagerieDown,
    Risks,
    Operator,
    EphemeralPaths,
    ChildList,
    Counter,
    Quota,
    ClientsRefused,
    Growth,
    LoadJump,
    Unserved,
    Tenant,
    BackupOverdue,
}

impl Runbook {
    /// Returns its file below `docs`, with the anchor if it is a section.
    pub const fn target(self) -> &'static str {
        match self {
            Self::Index => "runbooks/README.md",
            Self::NoQuorum => "runbooks/no-quorum.md",
            Self::TransactionTooLarge => "runbooks/no-quorum.md#a-transaction-is-too-large",
            Self::DataLost => "runbooks/no-quorum.md#the-data-of-a-majority-is-lost",
            Self::DataVanished => "runbooks/lost-data.md",
            Self::RolloutLosesData => "runbooks/lost-data.md#a-rollout-is-about-to-lose-it",
            Self::DeletedZnodes => "runbooks/deleted-znodes.md",
            Self::SessionsExpire => "runbooks/client-limits.md#a-client-keeps-losing-its-session",
            Self::MemberDown => "runbooks/member-down.md",
            Self::DataDiffers => "monitoring/agreement.md",
            Self::Membership => "runbooks/membership.md",
            Self::FullDisk => "runbooks/full-disk.md",
            Self::OutOfMemory => "runbooks/out-of-memory.md",
            Self::SlowEnsemble => "runbooks/slow-ensemble.md",
            Self::Connections => "runbooks/too-many-connections.md",
            Self::Certificate => "runbooks/deadlines.md#a-certificate-expires",
            Self::Epoch => "runbooks/deadlines.md#the-epoch-ends",
            Self::Clock => "runbooks/deadlines.md#a-clock-differs",
            Self::Unreachable => "runbooks/unreachable.md",
            Self::MenagerieDown => "runbooks/menagerie-down.md",
            Self::BackupOverdue => "runbooks/backup-overdue.md",
            Self::Risks => "runbooks/risks.md",
            Self::Tenant => "teams/tenants.md#findings",
            Self::Operator => "runbooks/operator-problem.md",
            Self::EphemeralPaths => {
                "runbooks/client-limits.md#a-session-has-too-many-ephemeral-paths"
            }
            Self::ChildList => "runbooks/client-limits.md#a-list-of-children-is-too-long",
            Self::Counter => "runbooks/client-limits.md#a-counter-ends",
            Self::Quota => "runbooks/client-limits.md#a-quota-is-used-up",
            Self::ClientsRefused => "runbooks/client-limits.md#clients-are-refused",
            Self::Growth => "runbooks/client-limits.md#something-keeps-growing",
            Self::LoadJump => "monitoring/clients.md",
            Self::Unserved => "runbooks/client-limits.md#a-member-serves-no-new-client",
        }
    }

    pub fn href(self) -> Href {
        help_page(self.target())
    }

    /// Returns the runbook of the alert's rule, or that of its finding if the rule's would mislead.
    pub fn for_alert(alert: &Alert) -> Self {
        match &alert.evidence {
            Evidence::Finding(finding)
                if alert.rule == Rule::Degraded
                    || finding.is_data_difference()
                    || finding.is_loss() =>
            {
                Self::for_finding(finding)
            }
            _ => Self::for_rule(alert.rule),
        }
    }

    pub const fn for_rule(rule: Rule) -> Self {
        match rule {
            Rule::NoQuorum => Self::NoQuorum,
            Rule::AtRisk | Rule::MemberDown => Self::MemberDown,
            Rule::Degraded => Self::Index,
            Rule::DataVanished => Self::DataVanished,
            Rule::Unreachable | Rule::Network | Rule::ClusterSilent => Self::Unreachable,
            Rule::Latency | Rule::Outstanding | Rule::PendingSyncs | Rule::Cpu => {
                Self::SlowEnsemble
            }
            Rule::Connections | Rule::FileDescriptors => Self::Connections,
            Rule::Volume | Rule::VolumeFills => Self::FullDisk,
            Rule::Heap | Rule::Memory => Self::OutOfMemory,
            Rule::Certificate => Self::Certificate,
            Rule::Epoch => Self::Epoch,
            Rule::Clock => Self::Clock,
            Rule::EphemeralPaths => Self::EphemeralPaths,
            Rule::ChildList => Self::ChildList,
            Rule::Counter => Self::Counter,
            Rule::Quota => Self::Quota,
            Rule::ClientsRefused => Self::ClientsRefused,
            Rule::Growth => Self::Growth,
            Rule::BackupOverdue => Self::BackupOverdue,
            Rule::Database => Self::MenagerieDown,
        }
    }

    pub const fn for_finding(finding: &Finding) -> Self {
        match finding {
            Finding::Faulty { fault, .. } => Self::for_fault(fault),
            Finding::NoLeader | Finding::MembersIsolated { .. } => Self::NoQuorum,
            Finding::MemberDown { .. }
            | Finding::MemberNotServing { .. }
            | Finding::MemberLeaving { .. }
            | Finding::MemberFarBehind { .. }
            | Finding::MemberCannotJoin { .. }
            | Finding::ImagePullFailed { .. }
            | Finding::ObjectMissing { .. } => Self::MemberDown,
            Finding::MemberDiverged { .. }
            | Finding::DataDisputed { .. }
            | Finding::ZnodeCountDiffers { .. }
            | Finding::DigestDiffers { .. } => Self::DataDiffers,
            Finding::ServerListTooLong { .. }
            | Finding::ExternalMembers { .. }
            | Finding::ListsDiffer { .. }
            | Finding::ForeignServerList { .. }
            | Finding::StrayHosts { .. }
            | Finding::NotInVotingView { .. }
            | Finding::VotersScaledAway { .. }
            | Finding::TwoLeaders { .. }
            | Finding::ServiceShared { .. }
            | Finding::Stopped { .. } => Self::Membership,
            Finding::TlsOnly { .. }
            | Finding::Address { .. }
            | Finding::MemberUnreachable { .. }
            | Finding::LeaderUnreachable
            | Finding::KubernetesUnreachable { .. } => Self::Unreachable,
            Finding::DataVanished { .. } => Self::DataVanished,
            Finding::RolloutLosesData { .. } => Self::RolloutLosesData,
            Finding::MemberLags { .. } => Self::SlowEnsemble,
            Finding::HeapPressure { .. }
            | Finding::HeapAboveLimit { .. }
            | Finding::OomKilled { .. } => Self::OutOfMemory,
            Finding::VolumeFills { .. } => Self::FullDisk,
            Finding::ConnectionsNearLimit { .. } => Self::Connections,
            Finding::CertificateExpiry { .. } => Self::Certificate,
            Finding::ZxidRollover { .. } => Self::Epoch,
            Finding::ClockDiffers { .. } => Self::Clock,
            Finding::Clients { problem } => Self::for_clients(problem),
            Finding::Tenant { .. } => Self::Tenant,
            Finding::SingleMember
            | Finding::EvenVoters { .. }
            | Finding::MixedVersions { .. }
            | Finding::RolloutRunning { .. }
            | Finding::RestartNeeded { .. }
            | Finding::SettingsPending { .. }
            | Finding::VolumeDeleted { .. }
            | Finding::DataInPods { .. }
            | Finding::ReleaseFlawed { .. }
            | Finding::ReleaseUnsupported { .. }
            | Finding::ReleaseVulnerable { .. }
            | Finding::AclsSkipped { .. }
            | Finding::SnapshotsOpen { .. }
            | Finding::Unprotected => Self::Risks,
            Finding::Owner { .. } => Self::Operator,
        }
    }

    const fn for_clients(problem: &ClientProblem) -> Self {
        match problem {
            ClientProblem::EphemeralPaths { .. } => Self::EphemeralPaths,
            ClientProblem::ChildList { .. } => Self::ChildList,
            ClientProblem::SequenceEnds { .. } | ClientProblem::VersionEnds { .. } => Self::Counter,
            ClientProblem::Quota { .. } => Self::Quota,
            ClientProblem::Refused { .. } => Self::ClientsRefused,
            ClientProblem::Growth { .. } => Self::Growth,
            ClientProblem::Jump { .. } => Self::LoadJump,
            ClientProblem::Expiring { .. } => Self::SessionsExpire,
            ClientProblem::Deleted { .. } => Self::DeletedZnodes,
            ClientProblem::Unserved { .. } => Self::Unserved,
        }
    }

    const fn for_fault(fault: &ServerFault) -> Self {
        match fault {
            ServerFault::TransactionTooLarge { .. } => Self::TransactionTooLarge,
            ServerFault::DataLost => Self::DataLost,
            ServerFault::RunsStandalone => Self::NoQuorum,
            ServerFault::FileLimitReached => Self::Connections,
            ServerFault::CertificateExpired => Self::Certificate,
            _ if fault.is_slowness() => Self::SlowEnsemble,
            _ => match fault.cure() {
                Cure::LargerVolume => Self::FullDisk,
                Cure::Resources => Self::OutOfMemory,
                Cure::NewData
                | Cure::Setting
                | Cure::Definition
                | Cure::Network
                | Cure::Pods
                | Cure::Owners
                | Cure::Logs => Self::MemberDown,
            },
        }
    }
}
