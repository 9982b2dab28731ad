//! The key of each kind of finding, used in storage, URLs and the API. A released key must not change.

use super::Finding;

impl Finding {
    /// Returns the key of this kind of finding.
    pub const fn kind(&self) -> &'static str {
        match self {
            Finding::MemberDown { .. } => "member_down",
            Finding::MemberNotServing { .. } => "member_not_serving",
            Finding::MemberStaysOut { .. } => "member_stays_out",
            Finding::ImageGone { .. } => "image_gone",
            Finding::ObjectMissing { .. } => "object_missing",
            Finding::Faulty { .. } => "server_fault",
            Finding::NeverMeet { .. } => "members_isolated",
            Finding::LooksForOthers { .. } => "server_list_too_long",
            Finding::TlsOnly { .. } => "tls_only",
            Finding::RunElsewhere { .. } => "members_elsewhere",
            Finding::ListsDiffer { .. } => "server_lists_differ",
            Finding::ListOfAnother { .. } => "foreign_server_list",
            Finding::MemberUnreachable { .. } => "member_unreachable",
            Finding::MemberLags { .. } => "member_lags",
            Finding::NotInVotingView { .. } => "member_without_vote",
            Finding::NoLeader => "no_leader",
            Finding::LeaderUnseen => "leader_unreachable",
            Finding::VotersUnwanted { .. } => "voters_scaled_away",
            Finding::TwoLeaders { .. } => "two_leaders",
            Finding::ZnodeCountDiffers { .. } | Finding::DigestDiffers { .. } => "data_differs",
            Finding::SingleMember => "single_member",
            Finding::EvenVoters { .. } => "even_voters",
            Finding::MixedVersions { .. } => "mixed_versions",
            Finding::RolloutRunning { .. } => "rollout",
            Finding::RestartNeeded { .. } | Finding::SettingsWait { .. } => "restart_needed",
            Finding::VolumeLeaves { .. } => "volume_deleted",
            Finding::DataInPods { .. } => "data_in_pods",
            Finding::ReleaseFlawed { .. } => "release_flawed",
            Finding::ReleaseEnded { .. } => "release_unsupported",
            Finding::ReleaseVulnerable { .. } => "release_vulnerable",
            Finding::HeapCrowded { .. } => "heap_fills",
            Finding::HeapAboveLimit { .. } => "heap_above_limit",
            Finding::OomKilled { .. } => "oom_killed",
            Finding::EpochEnds { .. } => "epoch_ends",
            Finding::VolumeFills { .. } => "volume_fills",
            Finding::ConnectionsNearLimit { .. } => "connections_near_limit",
            Finding::CertificateEnds { .. } => "certificate_ends",
            Finding::ClockDiffers { .. } => "clock_differs",
            Finding::AclsSkipped { .. } => "acls_not_enforced",
            Finding::CopiesOpen { .. } => "snapshots_open",
            Finding::Unprotected => "unprotected",
            Finding::ServiceShared { .. } => "service_shared",
            Finding::KubernetesSilent { .. } => "kubernetes_silent",
            Finding::Stopped { .. } => "stopped",
            Finding::Owner { .. } => "operator",
        }
    }

    /// Returns whether a user can accept the finding as deliberate or postponed. Findings that cost members, data or clients can't be
    /// accepted.
    pub const fn can_be_accepted(&self) -> bool {
        matches!(
            self,
            Finding::SingleMember
                | Finding::EvenVoters { .. }
                | Finding::MixedVersions { .. }
                | Finding::RestartNeeded { .. }
                | Finding::SettingsWait { .. }
                | Finding::DataInPods { .. }
                | Finding::ReleaseFlawed { .. }
                | Finding::ReleaseEnded { .. }
                | Finding::ReleaseVulnerable { .. }
                | Finding::HeapCrowded { .. }
                | Finding::HeapAboveLimit { .. }
                | Finding::VolumeFills { .. }
                | Finding::ConnectionsNearLimit { .. }
                | Finding::CertificateEnds { .. }
                | Finding::ClockDiffers { .. }
                | Finding::AclsSkipped { .. }
                | Finding::CopiesOpen { .. }
                | Finding::RunElsewhere { led: true, .. }
        )
    }
}
