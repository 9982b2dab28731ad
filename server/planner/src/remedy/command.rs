//! Chooses the command to copy for a finding that no available action fixes.

use menagerie_model::{
    MyId, ServerFault,
    actions::{
        create::VersionOffer,
        remedy::{Purpose, Remedy},
    },
    ensemble::{
        finding::{DownCause, Finding, SkippedBy},
        operator_problem::OperatorProblem,
        server_fault::Cure,
    },
    plan::GuardFact,
    tenants::TenantProblem,
};

use super::{kubectl::Kubectl, version};
use crate::{configure, context::PlanContext, pod_template};

/// Returns the command that fixes the finding. Where none is both known and safe, the command shows
/// what a person needs to decide.
pub(super) fn command(
    cx: &PlanContext<'_>,
    finding: &Finding,
    versions: &[VersionOffer],
) -> Remedy {
    let kubectl = Kubectl(cx);
    match finding {
        Finding::Faulty { members, fault } => fault_command(cx, members, fault),
        Finding::Owner { problem, .. } => operator_command(cx, problem),
        Finding::MemberDown { cause: DownCause::PodMissing, .. } => kubectl.describe_owners(),
        Finding::MemberDown {
            myid,
            cause: DownCause::Crashing { .. } | DownCause::ConnectionRefused,
            ..
        }
        | Finding::MemberNotServing { myid, .. }
        | Finding::MemberCannotJoin { myid, .. }
        | Finding::MemberLags { myid, .. }
        | Finding::MemberFarBehind { myid, .. }
        | Finding::NotInVotingView { myid, .. }
        | Finding::ServerListTooLong { myid, .. }
        | Finding::MemberDiverged { myid }
        | Finding::ZnodeCountDiffers { myid, .. }
        | Finding::DigestDiffers { myid, .. } => kubectl.read_logs(&[*myid]),
        Finding::TwoLeaders { members } | Finding::DataDisputed { members } => {
            kubectl.read_logs(members)
        }
        Finding::NoLeader
        | Finding::LeaderUnreachable
        | Finding::ExternalMembers { .. }
        | Finding::Clients { .. } => kubectl.read_logs(&kubectl.all_members()),
        Finding::MemberDown { myid, .. }
        | Finding::MemberLeaving { myid, .. }
        | Finding::MemberUnreachable { myid, .. }
        | Finding::VolumeDeleted { myid, .. } => kubectl.describe_pods(&[*myid]),
        Finding::ImagePullFailed { members, .. }
        | Finding::ObjectMissing { members, .. }
        | Finding::TlsOnly { members }
        | Finding::DataInPods { members, .. } => kubectl.describe_pods(members),
        Finding::DataVanished { .. } => kubectl.describe_pods(&kubectl.all_members()),
        Finding::RolloutLosesData { .. } => kubectl.hold_rollout(),
        Finding::CertificateExpiry { pod, .. } => kubectl.describe_pods(&kubectl.members_in(pod)),
        Finding::VolumeFills { pod, .. } => kubectl.expand_volumes(&kubectl.members_in(pod)),
        Finding::ClockDiffers { pod, .. } => kubectl.check_clock(pod),
        Finding::Tenant { problem: TenantProblem::NotIsolated } => kubectl.describe_owners(),
        Finding::MembersIsolated { .. }
        | Finding::Address { .. }
        | Finding::StrayHosts { .. }
        | Finding::Tenant { .. }
        | Finding::ServiceShared { .. }
        | Finding::AclsSkipped { by: SkippedBy::Operator } => kubectl.check_network(),
        Finding::VotersScaledAway { voters, desired, .. } => {
            kubectl.restore_replicas(*desired, *voters)
        }
        Finding::HeapPressure { .. }
        | Finding::HeapAboveLimit { .. }
        | Finding::OomKilled { .. } => edit_if_unsupported(cx, pod_template::blocker(cx)),
        Finding::ConnectionsNearLimit { .. }
        | Finding::SnapshotsOpen { .. }
        | Finding::AclsSkipped { by: SkippedBy::Settings } => {
            edit_if_unsupported(cx, configure::blocker(cx))
        }
        Finding::ReleaseFlawed { .. }
        | Finding::ReleaseUnsupported { .. }
        | Finding::ReleaseVulnerable { .. } => version::command(cx, finding, versions),
        Finding::MixedVersions { .. }
        | Finding::RolloutRunning { .. }
        | Finding::RestartNeeded { .. }
        | Finding::SettingsPending { .. }
        | Finding::ZxidRollover { .. } => kubectl.list_pods(Purpose::ListPods),
        // Changing the replicas without the server list has lost data, so these get no patch.
        Finding::SingleMember
        | Finding::EvenVoters { .. }
        | Finding::ListsDiffer { .. }
        | Finding::ForeignServerList { .. }
        | Finding::Stopped { .. } => kubectl.describe_owners(),
        Finding::Unprotected => kubectl.command(
            Purpose::CheckRoles,
            &["get", "rolebindings,clusterrolebindings", "--output=wide"],
        ),
        Finding::KubernetesUnreachable { .. } => {
            kubectl.command(Purpose::CheckApiServer, &["get", "--raw", "/readyz?verbose"])
        }
    }
}

fn fault_command(cx: &PlanContext<'_>, members: &[MyId], fault: &ServerFault) -> Remedy {
    let kubectl = Kubectl(cx);
    match fault.cure() {
        Cure::LargerVolume => kubectl.expand_volumes(members),
        // An edit in place of an action that is only blocked would lead around its guard.
        Cure::Resources if is_unsupported(cx, pod_template::blocker(cx)) => kubectl.edit(),
        Cure::Setting if is_unsupported(cx, configure::blocker(cx)) => kubectl.edit(),
        Cure::Definition => kubectl.edit(),
        Cure::Network => kubectl.check_network(),
        Cure::Pods => kubectl.describe_pods(members),
        Cure::Owners | Cure::Resources | Cure::Setting => kubectl.describe_owners(),
        Cure::NewData | Cure::Logs => kubectl.read_logs(members),
    }
}

fn operator_command(cx: &PlanContext<'_>, problem: &OperatorProblem) -> Remedy {
    let kubectl = Kubectl(cx);
    match problem {
        OperatorProblem::Paused { .. } if kubectl.is_rollout_safe() => kubectl.set_field(
            Purpose::Resume,
            &["spec", "clusterOperation", "reconciliationPaused"],
            false.into(),
        ),
        OperatorProblem::RestartsAtEveryChange { .. } => kubectl.set_field(
            Purpose::ClearRestartTrigger,
            &["spec", "parameters", "triggerRollingRestart"],
            false.into(),
        ),
        OperatorProblem::Refused { .. }
        | OperatorProblem::VolumeSizeIgnored { .. }
        | OperatorProblem::DefaultPassword { grants_access: None | Some(true), .. }
        | OperatorProblem::Drifted { .. }
        | OperatorProblem::SettingsOverridden { .. } => kubectl.edit(),
        OperatorProblem::DefaultPassword { .. } => kubectl.check_network(),
        OperatorProblem::Upgrading { .. } => kubectl.list_pods(Purpose::ListPods),
        OperatorProblem::NotObserved { .. }
        | OperatorProblem::Paused { .. }
        | OperatorProblem::NoStatefulSet { .. }
        | OperatorProblem::SizeNotApplied { .. }
        | OperatorProblem::NotReconciled { .. }
        | OperatorProblem::RecordMissing { .. }
        | OperatorProblem::RecordConflict { .. }
        | OperatorProblem::RecordLost { .. }
        | OperatorProblem::UpgradeFailed { .. }
        | OperatorProblem::Failing { .. }
        | OperatorProblem::DeletionHangs { .. }
        | OperatorProblem::RestartIgnored { .. }
        | OperatorProblem::UpdateStuck { .. }
        | OperatorProblem::PackageGone { .. }
        | OperatorProblem::BudgetIgnored { .. }
        | OperatorProblem::EphemeralData { .. }
        | OperatorProblem::Stopped { .. } => kubectl.describe_owners(),
    }
}

/// Replaces the command that expands volumes where their StorageClass forbids that.
pub(super) fn possible_command(
    cx: &PlanContext<'_>,
    command: Remedy,
    members: &[MyId],
    is_available: &dyn Fn(&Remedy) -> bool,
) -> Remedy {
    let is_expansion = matches!(command, Remedy::Command(Purpose::ExpandVolume, _));
    if !is_expansion || is_available(&command) {
        return command;
    }
    let kubectl = Kubectl(cx);
    if members.is_empty() {
        kubectl.check_disks(&kubectl.all_members())
    } else {
        kubectl.check_disks(members)
    }
}

/// Returns whether Menagerie can never perform the action that has this blocker.
pub(super) fn is_unsupported(cx: &PlanContext<'_>, blocker: Option<GuardFact>) -> bool {
    cx.status.unwatched_owner().is_some() || blocker.is_some_and(|fact| fact.is_permanent())
}

/// Offers an edit only in place of an unsupported action. In place of a blocked one, it would lead
/// around the guard.
pub(super) fn edit_if_unsupported(cx: &PlanContext<'_>, blocker: Option<GuardFact>) -> Remedy {
    if is_unsupported(cx, blocker) && cx.voters().all(|voter| voter.keeps_serving()) {
        Kubectl(cx).edit()
    } else {
        Kubectl(cx).describe_owners()
    }
}
