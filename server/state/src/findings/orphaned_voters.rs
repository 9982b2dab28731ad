//! Detects voters that remain in the configuration after their StatefulSet was scaled down.

use menagerie_core::observed::{ObservedEnsemble, ReportedConfig, Sighting, Sign};
use menagerie_model::{
    MemberState, MyId,
    ensemble::{
        explanation::{Clue, ClueSource, Explanation},
        finding::Finding,
    },
};

use crate::projection::{MemberView, is_pod_of, listed_voters};

/// Adds a finding for orphaned voters, if there are any.
///
/// If they cost the quorum, it comes first and replaces its symptoms, because neither waiting nor
/// fixing a single pod helps.
pub fn add_finding(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    reported: &ReportedConfig,
    has_leader: bool,
    findings: &mut Vec<Finding>,
    explanations: &mut Vec<(Finding, Explanation)>,
) {
    let set = observed.stateful_set.as_deref().unwrap_or(&observed.name.name);
    let voters = views.iter().filter(|view| view.member.votes());
    // A voter that still has a pod is about to be removed or lose its vote. One that runs elsewhere
    // never belonged to this StatefulSet.
    let is_orphaned = |view: &&MemberView<'_>| {
        let member = &view.member;
        let is_desired =
            observed.members.iter().any(|other| other.is_desired && other.myid == member.myid);
        !is_desired
            && member.state == MemberState::Down
            && member.facts.is_none()
            && reported.host(member.myid).map_or_else(
                || listed_voters(observed, views).contains(&member.myid),
                |host| is_pod_of(set, host),
            )
    };
    let orphans: Vec<MyId> =
        voters.clone().filter(is_orphaned).map(|view| view.member.myid).collect();
    if observed.replicas == 0 || orphans.is_empty() {
        return;
    }
    let object = observed
        .size
        .as_ref()
        .map_or_else(|| format!("StatefulSet {set}"), |size| size.object.clone());
    let finding = Finding::VotersScaledAway {
        voters: voters.count() as u16,
        desired: observed.replicas,
        object,
    };
    let clues = find_clues(views, reported, &orphans);
    if has_leader {
        explanations.push((finding.clone(), Explanation { clues, ..Explanation::default() }));
        let index = findings
            .iter()
            .position(|other| other.severity() > finding.severity())
            .unwrap_or(findings.len());
        findings.insert(index, finding);
        return;
    }
    let consequences: Vec<Finding> =
        findings.extract_if(.., |finding| is_symptom(finding)).collect();
    explanations.retain(|(explained, _)| !consequences.contains(explained));
    explanations.push((finding.clone(), Explanation { clues, consequences, unknown: None }));
    findings.insert(0, finding);
}

/// Quotes the committed configuration or, if none was read, what a member's files or log say about
/// its peers.
fn find_clues(views: &[MemberView<'_>], reported: &ReportedConfig, orphans: &[MyId]) -> Vec<Clue> {
    if let Some(config) = &reported.config {
        let lines = config.voters.iter().filter(|(myid, _)| orphans.contains(myid));
        let to_clue = |(myid, host): &(MyId, String)| Clue {
            myid: *myid,
            at: config.at,
            source: ClueSource::Poll,
            text: format!("server.{myid}={host}"),
        };
        return lines.map(to_clue).collect();
    }
    let names_peers =
        |sighting: &&Sighting| matches!(sighting.sign, Sign::Voters(_) | Sign::PeerUnreachable(..));
    Vec::from_iter(
        views
            .iter()
            .find_map(|view| Some(view.sightings().find(names_peers)?.to_clue(view.member.myid))),
    )
}

/// Returns whether the lost quorum explains the finding.
fn is_symptom(finding: &Finding) -> bool {
    match finding {
        Finding::Faulty { fault, .. } => fault.may_be_transient(),
        finding => matches!(
            finding,
            Finding::MemberDown { .. }
                | Finding::MemberNotServing { .. }
                | Finding::NoLeader
                | Finding::ServerListTooLong { .. }
        ),
    }
}
