//! Detects voters that remain in the configuration after their StatefulSet was scaled down.

use menagerie_core::observed::{ObservedEnsemble, ReportedConfig};
use menagerie_model::{MemberState, ensemble::finding::Finding};

use crate::projection::{MemberView, is_pod_of};

/// Adds a finding for orphaned voters, if there are any.
///
/// If they cost the quorum, it comes first and replaces its symptoms, because neither waiting nor fixing a single pod helps.
pub fn add_finding(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    reported: &ReportedConfig,
    has_leader: bool,
    mut findings: Vec<Finding>,
) -> Vec<Finding> {
    let set = observed.stateful_set.as_deref().unwrap_or(&observed.name.name);
    let voters = views.iter().filter(|view| view.member.votes());
    // A voter that still has a pod is about to be removed or lose its vote. One that runs elsewhere never belonged to this StatefulSet.
    let is_orphaned = |view: &&MemberView<'_>| {
        let member = &view.member;
        let is_desired = observed.members.iter().any(|other| other.is_desired && other.myid == member.myid);
        !is_desired
            && member.state == MemberState::Down
            && member.facts.is_none()
            && reported.host(member.myid).map_or_else(|| observed.startup.listed_voters.contains(&member.myid), |host| is_pod_of(set, host))
    };
    if observed.replicas == 0 || !voters.clone().any(|view| is_orphaned(&view)) {
        return findings;
    }
    let object = observed.size.as_ref().map_or_else(|| format!("StatefulSet {set}"), |size| size.object.clone());
    let finding = Finding::VotersScaledAway { voters: voters.count() as u16, desired: observed.replicas, object };
    if has_leader {
        let index = findings.iter().position(|other| other.severity() > finding.severity()).unwrap_or(findings.len());
        findings.insert(index, finding);
        return findings;
    }
    let is_symptom = |finding: &Finding| {
        let is_member_symptom =
            matches!(finding, Finding::MemberDown { .. } | Finding::MemberNotServing { .. } | Finding::MemberCannotJoin { .. });
        let is_ensemble_symptom = matches!(
            finding,
            Finding::NoLeader | Finding::MembersIsolated { .. } | Finding::ServerListTooLong { .. } | Finding::Faulty { .. }
        );
        is_member_symptom || is_ensemble_symptom
    };
    findings.retain(|finding| !is_symptom(finding));
    findings.insert(0, finding);
    findings
}
