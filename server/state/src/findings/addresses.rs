//! Adapts the findings to an ensemble outside Kubernetes, which has no pods, and whose members may
//! not all be known.

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    MemberState, Timestamp,
    addresses::AddressProblem,
    ensemble::finding::{DownCause, Finding},
};

use super::REJOIN_TIMEOUT_MS;
use crate::projection::{MemberView, QuorumStatus};

/// Restates a member's finding without what only a pod could show.
pub(super) fn remove_pod_claims(finding: &mut Finding, has_leader: bool, now: Timestamp) {
    match finding {
        Finding::MemberDown { cause, .. } => *cause = DownCause::AddressRefuses,
        Finding::MemberNotServing { myid, pod, votes, since }
            if has_leader && since.is_some_and(|since| since.plus_ms(REJOIN_TIMEOUT_MS) < now) =>
        {
            *finding = Finding::MemberCannotJoin {
                myid: *myid,
                pod: std::mem::take(pod),
                votes: *votes,
                since: *since,
                ready: false,
            };
        }
        _ => {}
    }
}

/// Returns whether the members come from the connect string alone, and their responses don't fit an
/// ensemble of just those.
///
/// A server takes part in a quorum only while there is one, so a quorum that these members don't
/// explain has others.
pub(crate) fn is_list_incomplete(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    leader: Option<usize>,
    quorum: &QuorumStatus,
) -> bool {
    let has_no_list =
        observed.addresses.as_ref().is_some_and(|addresses| addresses.votes.is_none());
    if !has_no_list
        || !views.iter().any(|view| {
            view.member.state.is_serving() && view.member.state != MemberState::Standalone
        })
    {
        return false;
    }
    let Some(leader) = leader.map(|index| &views[index].member) else { return true };
    let voters = quorum.quorum.voters;
    let followers = leader.mntr.as_ref().and_then(|mntr| mntr.value.synced_voters);
    voters == 1 || !quorum.has_quorum || followers >= Some(voters)
}

/// Says that the ensemble serves, if that is known, and drops what was concluded from the number of
/// its members.
pub(crate) fn explain_unknown_health(
    observed: &ObservedEnsemble,
    lacks_members: bool,
    since: Timestamp,
    findings: &mut Vec<Finding>,
) {
    let Some(addresses) = &observed.addresses else { return };
    if addresses.votes.is_none() {
        findings.retain(|finding| {
            !matches!(
                finding,
                Finding::SingleMember | Finding::EvenVoters { .. } | Finding::LeaderUnreachable
            )
        });
    }
    if lacks_members {
        findings.insert(
            0,
            Finding::Address { members: Vec::new(), problem: AddressProblem::ListIncomplete },
        );
    } else if addresses.accepted_at.values().any(|at| *at >= since) {
        // The findings about single members come first, because they say what to do.
        let position = findings
            .iter()
            .take_while(|finding| matches!(finding, Finding::Address { .. }))
            .count();
        findings.insert(
            position,
            Finding::Address { members: Vec::new(), problem: AddressProblem::PartlyVisible },
        );
    }
}

pub(super) fn check_hosts(observed: &ObservedEnsemble) -> Option<Finding> {
    let hosts = &observed.addresses.as_ref()?.strays;
    (!hosts.is_empty()).then(|| Finding::StrayHosts { hosts: hosts.clone() })
}
