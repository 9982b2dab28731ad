//! The key of each kind of finding, used in storage, URLs and the API. A released key must not
//! change.

use super::Finding;
use crate::ensemble::{client_problem::ClientProblem, data_loss};
use crate::tenants::TenantProblem;

impl Finding {
    /// Returns the key of this kind of finding.
    pub const fn kind(&self) -> &'static str {
        match self {
            Finding::MemberDown { .. } => "member_down",
            Finding::MemberNotServing { .. } => "member_not_serving",
            Finding::MemberLeaving { .. } => "member_leaving",
            Finding::MemberCannotJoin { .. } => "member_stays_out",
            Finding::ImagePullFailed { .. } => "image_gone",
            Finding::ObjectMissing { .. } => "object_missing",
            Finding::Faulty { fault, .. } => fault.kind(),
            Finding::MembersIsolated { .. } => "members_isolated",
            Finding::ServerListTooLong { .. } => "server_list_too_long",
            Finding::TlsOnly { .. } => "tls_only",
            Finding::Address { .. } => "members_not_visible",
            Finding::ExternalMembers { .. } => "members_elsewhere",
            Finding::ListsDiffer { .. } => "server_lists_differ",
            Finding::ForeignServerList { .. } => "foreign_server_list",
            Finding::StrayHosts { .. } => "stray_hosts",
            Finding::MemberFarBehind { .. } => "member_far_behind",
            Finding::MemberUnreachable { .. } => "member_unreachable",
            Finding::MemberLags { .. } => "member_lags",
            Finding::NotInVotingView { .. } => "member_without_vote",
            Finding::NoLeader => "no_leader",
            Finding::LeaderUnreachable => "leader_unreachable",
            Finding::VotersScaledAway { .. } => "voters_scaled_away",
            Finding::TwoLeaders { .. } => "two_leaders",
            Finding::MemberDiverged { .. }
            | Finding::DataDisputed { .. }
            | Finding::ZnodeCountDiffers { .. }
            | Finding::DigestDiffers { .. } => "data_differs",
            Finding::DataVanished { .. } => data_loss::KIND,
            Finding::RolloutLosesData { .. } => "rollout_loses_data",
            Finding::SingleMember => "single_member",
            Finding::EvenVoters { .. } => "even_voters",
            Finding::MixedVersions { .. } => "mixed_versions",
            Finding::RolloutRunning { .. } => "rollout",
            Finding::RestartNeeded { .. } | Finding::SettingsPending { .. } => "restart_needed",
            Finding::VolumeDeleted { .. } => "volume_deleted",
            Finding::DataInPods { .. } => "data_in_pods",
            Finding::ReleaseFlawed { .. } => "release_flawed",
            Finding::ReleaseUnsupported { .. } => "release_unsupported",
            Finding::ReleaseVulnerable { .. } => "release_vulnerable",
            Finding::HeapPressure { .. } => "heap_fills",
            Finding::HeapAboveLimit { .. } => "heap_above_limit",
            Finding::OomKilled { .. } => "oom_killed",
            Finding::ZxidRollover { .. } => "epoch_ends",
            Finding::VolumeFills { .. } => "volume_fills",
            Finding::ConnectionsNearLimit { .. } => "connections_near_limit",
            Finding::Clients { problem } => problem.kind(),
            Finding::CertificateExpiry { .. } => "certificate_ends",
            Finding::ClockDiffers { .. } => "clock_differs",
            Finding::AclsSkipped { .. } => "acls_not_enforced",
            Finding::SnapshotsOpen { .. } => "snapshots_open",
            Finding::Unprotected => "unprotected",
            Finding::Tenant { problem } => problem.kind(),
            Finding::ServiceShared { .. } => "service_shared",
            Finding::KubernetesUnreachable { .. } => "kubernetes_silent",
            Finding::Stopped { .. } => "stopped",
            Finding::Owner { .. } => "operator",
        }
    }

    /// Returns whether a user can accept the finding for a time, as deliberate or postponed.
    /// Findings that cost members, data or clients can't be hidden like that.
    pub const fn can_be_accepted(&self) -> bool {
        matches!(
            self,
            Finding::SingleMember
                | Finding::EvenVoters { .. }
                | Finding::MixedVersions { .. }
                | Finding::RestartNeeded { .. }
                | Finding::SettingsPending { .. }
                | Finding::DataInPods { .. }
                | Finding::ReleaseFlawed { .. }
                | Finding::ReleaseUnsupported { .. }
                | Finding::ReleaseVulnerable { .. }
                | Finding::HeapPressure { .. }
                | Finding::HeapAboveLimit { .. }
                | Finding::VolumeFills { .. }
                | Finding::ConnectionsNearLimit { .. }
                | Finding::Clients {
                    problem: ClientProblem::ChildList { .. }
                        | ClientProblem::VersionEnds { .. }
                        | ClientProblem::Quota { is_rejecting: false, .. }
                        | ClientProblem::Growth { .. }
                        | ClientProblem::Jump { .. }
                        | ClientProblem::Deleted { .. }
                        | ClientProblem::Expiring { .. }
                }
                | Finding::CertificateExpiry { .. }
                | Finding::ClockDiffers { .. }
                | Finding::AclsSkipped { .. }
                | Finding::SnapshotsOpen { .. }
                | Finding::Address { .. }
                | Finding::StrayHosts { .. }
                | Finding::Tenant { problem: TenantProblem::OpenZnodes { .. } }
                | Finding::ExternalMembers { in_sync: true, .. }
        )
    }
}
