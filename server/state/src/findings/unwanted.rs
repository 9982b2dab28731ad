//! Detects voters that remain in the configuration after their StatefulSet was scaled down.

use menagerie_core::observed::{ObservedEnsemble, Told};
use menagerie_model::{MemberState, ensemble::finding::Finding};

use crate::projection::{Sight, is_pod_of};

/// Adds a finding for orphaned voters, if there are any.
///
/// If they cost the quorum, it comes first and replaces its symptoms, because neither waiting nor fixing a single pod helps.
pub fn named(observed: &ObservedEnsemble, sights: &[Sight<'_>], told: &Told, led: bool, mut found: Vec<Finding>) -> Vec<Finding> {
    let set = observed.stateful_set.as_deref().unwrap_or(&observed.name.name);
    let voters = sights.iter().filter(|sight| sight.member.votes());
    // A voter that still has a pod is about to be removed or lose its vote. One that runs elsewhere never belonged to this StatefulSet.
    let is_unwanted = |sight: &&Sight<'_>| {
        let member = &sight.member;
        let wanted = observed.members.iter().any(|seen| seen.wanted && seen.myid == member.myid);
        !wanted
            && member.state == MemberState::Down
            && member.facts.is_none()
            && told.host(member.myid).map_or_else(|| observed.startup.listed_voters.contains(&member.myid), |host| is_pod_of(set, host))
    };
    if observed.replicas == 0 || !voters.clone().any(|sight| is_unwanted(&sight)) {
        return found;
    }
    let object = observed.size.as_ref().map_or_else(|| format!("StatefulSet {set}"), |size| size.object.clone());
    let finding = Finding::VotersUnwanted { voters: voters.count() as u16, wanted: observed.replicas, object };
    if led {
        let after = found.iter().position(|other| other.severity() > finding.severity()).unwrap_or(found.len());
        found.insert(after, finding);
        return found;
    }
    let follows = |finding: &Finding| {
        let of_member = matches!(finding, Finding::MemberDown { .. } | Finding::MemberNotServing { .. } | Finding::MemberStaysOut { .. });
        let of_all =
            matches!(finding, Finding::NoLeader | Finding::NeverMeet { .. } | Finding::LooksForOthers { .. } | Finding::Faulty { .. });
        of_member || of_all
    };
    found.retain(|finding| !follows(finding));
    found.insert(0, finding);
    found
}
