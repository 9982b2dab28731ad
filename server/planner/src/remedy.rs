//! The remedy for a finding: the action that fixes it, or else a command to copy.
//!
//! # Invariants
//!
//! - Every finding gets an action or a command, whatever the viewer may do. Outside Kubernetes, the
//!   caller drops both.
//! - No command deletes anything. Only plans remove pods and volumes, because they check the quorum
//!   first.

mod alert;
mod command;
mod kubectl;
mod version;

use menagerie_model::{
    MyId, ServerFault,
    actions::{
        ActionKind,
        create::VersionOffer,
        remedy::{Remedy, lacks_cure},
    },
    ensemble::{
        client_problem::{ClientProblem, Growing, Refusal},
        data_loss::LastBackup,
        explanation::Clue,
        finding::Finding,
        operator_problem::OperatorProblem,
        server_fault::Cure,
    },
    tenants::TenantProblem,
    znodes::ZnodePath,
};

use self::command::{command, is_unsupported, possible_command};
use super::{
    adopt, configure, context::PlanContext, pod_template, replace, scale, upgrade::deployed,
};

pub use self::{alert::for_alert, version::manual_upgrade};

/// Returns a finding's remedies, best first. `is_available` says whether the viewer can use an
/// action or a page now.
pub fn for_finding(
    cx: &PlanContext<'_>,
    finding: &Finding,
    versions: &[VersionOffer],
    is_available: &dyn Fn(&Remedy) -> bool,
) -> Vec<Remedy> {
    // No change of the members brings data back, and each could destroy the last copy.
    if let Finding::DataVanished { loss } = finding {
        let restore = match loss.backup {
            LastBackup::At(at) => Remedy::Restore { at, path: None },
            LastBackup::None | LastBackup::Unknown => command(cx, finding, versions),
        };
        let first = if is_available(&restore) { restore } else { command(cx, finding, versions) };
        return [first].into_iter().chain(Some(Remedy::AcceptLoss).filter(is_available)).collect();
    }
    let repair = can_follow_failed_change(finding).then_some(Remedy::Action(ActionKind::Repair));
    let action = repair.into_iter().chain(actions(cx, finding, versions)).find(is_available);
    // A replacement deletes data, so it never stands without the alternative.
    let needs_command = matches!(action, None | Some(Remedy::ReplaceMember(_)));
    let for_clients = client_pages(cx, finding, is_available);
    if !for_clients.is_empty() {
        return for_clients.into_iter().chain(action).collect();
    }
    let mut remedies = Vec::from_iter(action);
    remedies.extend(page(cx, finding).filter(is_available));
    if needs_command {
        let command = command(cx, finding, versions);
        remedies.push(possible_command(cx, command, &finding.faulty_members(), is_available));
    }
    let adoption = Remedy::Action(ActionKind::Adopt);
    if lacks_cure(finding, &remedies)
        && needs_adoption(cx, finding, versions)
        && is_available(&adoption)
    {
        remedies.insert(0, adoption);
    }
    remedies
}

/// Returns whether the action that fixes the finding is unsupported until the ensemble is adopted.
fn needs_adoption(cx: &PlanContext<'_>, finding: &Finding, versions: &[VersionOffer]) -> bool {
    let blocker = match actions(cx, finding, versions).first().and_then(Remedy::action) {
        Some(ActionKind::Scale) => scale::blocker(cx),
        Some(ActionKind::PodTemplate) => pod_template::blocker(cx),
        Some(ActionKind::Configure) => configure::blocker(cx),
        _ => None,
    };
    adopt::is_adoptable(cx.status) && is_unsupported(cx, blocker)
}

/// Returns the pages that lead to the znode or the client behind a finding. No command of kubectl
/// would help there.
fn client_pages(
    cx: &PlanContext<'_>,
    finding: &Finding,
    is_available: &dyn Fn(&Remedy) -> bool,
) -> Vec<Remedy> {
    let path = cx
        .status
        .explanation_of(finding)
        .and_then(|explanation| explanation.clues.iter().find_map(Clue::path));
    let problem = match finding {
        Finding::Clients { problem } => problem,
        Finding::Tenant { problem: TenantProblem::OpenZnodes { .. } } => {
            return [Remedy::CloseZnodes]
                .into_iter()
                .chain(path.map(Remedy::Znode))
                .filter(is_available)
                .collect();
        }
        _ => return Vec::new(),
    };
    let pages = match problem {
        ClientProblem::ChildList { .. }
        | ClientProblem::Quota { .. }
        | ClientProblem::Growth { of: Growing::Tree, .. } => {
            [path.clone().map(Remedy::CleanUp), path.map(Remedy::Znode)]
        }
        ClientProblem::SequenceEnds { .. } | ClientProblem::VersionEnds { .. } => {
            [path.map(Remedy::Znode), None]
        }
        ClientProblem::Deleted { whole_at, .. } => {
            let path = Some(path.unwrap_or_else(ZnodePath::root));
            [Some(Remedy::Restore { at: *whole_at, path }), Some(Remedy::Clients)]
        }
        ClientProblem::Refused { reason: Refusal::LaterZxid | Refusal::Login, .. } => {
            [Some(Remedy::Logs(String::new())), None]
        }
        ClientProblem::Unserved { member } => {
            let pod = cx
                .status
                .members
                .iter()
                .find(|other| Some(other.myid) == *member)
                .map(|member| member.pod.clone());
            [Some(Remedy::Logs(pod.unwrap_or_default())), None]
        }
        ClientProblem::EphemeralPaths { .. }
        | ClientProblem::Refused { .. }
        | ClientProblem::Growth { .. }
        | ClientProblem::Expiring { .. }
        | ClientProblem::Jump { .. } => [Some(Remedy::Clients), None],
    };
    pages.into_iter().flatten().filter(is_available).collect()
}

/// Returns whether a change that stopped at its first member can cause this finding.
const fn can_follow_failed_change(finding: &Finding) -> bool {
    matches!(
        finding,
        Finding::MemberDown { .. }
            | Finding::ImagePullFailed { .. }
            | Finding::ObjectMissing { .. }
            | Finding::MemberCannotJoin { .. }
            | Finding::Faulty { .. }
            | Finding::RestartNeeded { .. }
            | Finding::SettingsPending { .. }
            | Finding::Owner { problem: OperatorProblem::UpgradeFailed { .. }, .. }
    )
}

/// Returns the actions that would fix the finding, best first.
fn actions(cx: &PlanContext<'_>, finding: &Finding, versions: &[VersionOffer]) -> Vec<Remedy> {
    match finding {
        Finding::MemberDown { myid, .. } | Finding::MemberDiverged { myid } => {
            replace::candidate(cx)
                .filter(|candidate| candidate == myid)
                .map(Remedy::ReplaceMember)
                .into_iter()
                .collect()
        }
        Finding::Faulty { members, fault } => fault_actions(cx, members, fault),
        Finding::Tenant { problem: TenantProblem::NotIsolated } => vec![Remedy::IsolateTenants],
        Finding::VolumeFills { .. } => vec![Remedy::Action(ActionKind::ExpandVolumes)],
        Finding::MemberCannotJoin { myid, .. }
        | Finding::VolumeDeleted { myid, last: false, .. }
        | Finding::Clients { problem: ClientProblem::Unserved { member: Some(myid) } } => {
            vec![Remedy::RestartMember(*myid)]
        }
        Finding::ZxidRollover { .. } => {
            cx.leader().map(Remedy::RestartMember).into_iter().collect()
        }
        Finding::SingleMember
        | Finding::VolumeDeleted { last: true, .. }
        | Finding::DataInPods { last: true, .. } => {
            vec![Remedy::ScaleTo(3)]
        }
        Finding::EvenVoters { voters } => vec![Remedy::ScaleTo(voters.saturating_add(1))],
        Finding::VotersScaledAway { voters, .. } => vec![Remedy::ScaleTo(*voters)],
        Finding::NotInVotingView { .. } => {
            let voters = cx
                .status
                .replicas
                .saturating_sub(cx.observer_count())
                .max(cx.voters().count() as u16);
            vec![Remedy::ScaleTo(voters), Remedy::Action(ActionKind::Scale)]
        }
        Finding::HeapPressure { .. }
        | Finding::HeapAboveLimit { .. }
        | Finding::OomKilled { .. } => vec![Remedy::Action(ActionKind::PodTemplate)],
        Finding::ConnectionsNearLimit { .. }
        | Finding::Clients {
            problem:
                ClientProblem::EphemeralPaths { .. }
                | ClientProblem::Refused { reason: Refusal::TooManyConnections, .. },
        } => vec![Remedy::Action(ActionKind::Configure)],
        // A restart refuses to roll out another owner's image.
        Finding::RestartNeeded { .. } | Finding::MixedVersions { .. }
            if deployed::has_pending_version(cx) =>
        {
            vec![Remedy::Action(ActionKind::Upgrade)]
        }
        Finding::RestartNeeded { .. }
        | Finding::SettingsPending { .. }
        | Finding::Owner { problem: OperatorProblem::RestartIgnored { .. }, .. } => {
            vec![Remedy::Action(ActionKind::Restart)]
        }
        // One template gives all members one version. Several StatefulSets may each have their own.
        Finding::MixedVersions { .. } if needs_restart(cx) => {
            vec![Remedy::Action(ActionKind::Restart)]
        }
        Finding::Stopped { .. }
        | Finding::Owner { problem: OperatorProblem::Stopped { .. }, .. } => {
            vec![Remedy::Action(ActionKind::Start)]
        }
        Finding::Owner {
            problem: OperatorProblem::DefaultPassword { grants_access: Some(true), .. },
            ..
        } => vec![Remedy::Action(ActionKind::Security)],
        Finding::Owner { problem: OperatorProblem::DeletionHangs { .. }, .. } => {
            vec![Remedy::Action(ActionKind::Delete)]
        }
        _ => version::fixes(cx, finding, versions)
            .into_iter()
            .map(|offer| Remedy::UpgradeTo(offer.version))
            .collect(),
    }
}

fn needs_restart(cx: &PlanContext<'_>) -> bool {
    cx.status.findings.iter().any(|finding| matches!(finding, Finding::RestartNeeded { .. }))
}

fn fault_actions(cx: &PlanContext<'_>, members: &[MyId], fault: &ServerFault) -> Vec<Remedy> {
    let replacements = members.iter().copied().map(Remedy::ReplaceMember);
    match fault.cure() {
        Cure::LargerVolume => {
            std::iter::once(Remedy::Action(ActionKind::ExpandVolumes)).chain(replacements).collect()
        }
        // The logs have every write, and a setting makes the server load them.
        Cure::NewData if *fault == ServerFault::SnapshotMissing => replacements.collect(),
        Cure::NewData => {
            // While the others could form a quorum, bringing them back costs no write.
            let others: Vec<MyId> =
                cx.status.voter_ids().into_iter().filter(|myid| !members.contains(myid)).collect();
            let mut remedies: Vec<Remedy> = replacements.collect();
            if !cx.status.votes().has_quorum(&others) {
                remedies.push(Remedy::Action(ActionKind::Recover));
            }
            remedies
        }
        Cure::Resources => vec![Remedy::Action(ActionKind::PodTemplate)],
        Cure::Setting => vec![Remedy::Action(ActionKind::Configure)],
        // The volume may be on a node that is gone.
        Cure::Pods if matches!(fault, ServerFault::VolumeUnavailable | ServerFault::NoNodeFits) => {
            replace::candidate(cx)
                .filter(|myid| members.contains(myid))
                .map(Remedy::ReplaceMember)
                .into_iter()
                .collect()
        }
        Cure::Definition | Cure::Network | Cure::Pods | Cure::Owners | Cure::Logs => Vec::new(),
    }
}

fn log_page(cx: &PlanContext<'_>, myid: MyId) -> Option<Remedy> {
    let member =
        cx.status.members.iter().find(|member| member.myid == myid && member.facts.is_some())?;
    Some(Remedy::Logs(member.pod.clone()))
}

/// Returns the page that has the evidence, or limits the harm.
fn page(cx: &PlanContext<'_>, finding: &Finding) -> Option<Remedy> {
    match finding {
        Finding::MemberDown { myid, .. }
        | Finding::MemberNotServing { myid, .. }
        | Finding::MemberCannotJoin { myid, .. }
        | Finding::MemberUnreachable { myid, .. }
        | Finding::MemberLags { myid, .. } => log_page(cx, *myid),
        Finding::Faulty { members, .. } | Finding::MembersIsolated { members, .. } => {
            log_page(cx, *members.first()?)
        }
        Finding::NoLeader | Finding::TwoLeaders { .. } => Some(Remedy::Logs(String::new())),
        Finding::ConnectionsNearLimit { .. } => Some(Remedy::Clients),
        Finding::TlsOnly { .. } => Some(Remedy::Credentials),
        Finding::Address { .. } | Finding::StrayHosts { .. } => Some(Remedy::Addresses),
        Finding::VolumeDeleted { .. }
        | Finding::DataInPods { .. }
        | Finding::RolloutLosesData { .. }
        | Finding::Owner { problem: OperatorProblem::EphemeralData { .. }, .. } => {
            Some(Remedy::Backups)
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests;
