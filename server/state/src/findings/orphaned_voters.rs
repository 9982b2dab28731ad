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
        if is_desired || member.state != MemberState::Down || member.facts.is_some() {
            return false;
        }
        match reported.host(member.myid) {
            Some(host) => is_pod_of(set, host),
            None => listed_voters(observed, views).contains(&member.myid),
        }
    };
    let orphans: Vec<MyId> =
        voters.clone().filter(is_orphaned).map(|view| view.member.myid).collect();
    if observed.replicas == 0 || orphans.is_empty() {
        return;
    }
    let object = match &observed.size {
        Some(size) => size.object.clone(),
        None => format!("StatefulSet {set}"),
    };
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
        let clues = lines.map(|(myid, host)| Clue {
            myid: *myid,
            at: config.at,
            source: ClueSource::Poll,
            text: format!("server.{myid}={host}"),
        });
        return clues.collect();
    }
    for view in views {
        if let Some(sighting) = view.sightings().find(|sighting| names_peers(sighting)) {
            return vec![sighting.to_clue(view.member.myid)];
        }
    }
    Vec::new()
}

fn names_peers(sighting: &Sighting) -> bool {
    matches!(sighting.sign, Sign::Voters(_) | Sign::PeerUnreachable(..))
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
