//! Non-serving voters that scaling itself removes or brings back. They don't block it, because they are the reason for it.

use super::super::{Guard, GuardFact, Situation};
use crate::{
    EnsembleStatus, MyId,
    ensemble::{
        driver::Layout,
        member::{Member, MemberState},
    },
};

/// Returns the non-serving voters that scaling to `to` removes or brings back.
pub fn healed(status: &EnsembleStatus, to: u16) -> Vec<MyId> {
    let lost = || status.members.iter().filter(|member| member.votes() && !member.state.serves());
    // No member serves without a quorum. The running ones resume once enough others are back.
    let waits = |member: &Member| member.state == MemberState::NotServing && lost().any(|other| comes_back(status, other, to));
    let is_healed =
        |member: &&Member| u16::from(member.myid) > to || status.is_unwanted(member) || status.leader.is_none() && waits(member);
    lost().filter(is_healed).map(|member| member.myid).collect()
}

/// Returns whether a member that was scaled away rejoins at size `to`. In Menagerie's own StatefulSets it still has its vote and data.
fn comes_back(status: &EnsembleStatus, member: &Member, to: u16) -> bool {
    status.layout == Layout::Menagerie && status.is_unwanted(member) && u16::from(member.myid) <= to
}

/// Returns the voters that an operator removed but that were killed before giving up their vote. Nothing else removes those votes.
pub(super) fn left_votes(s: &Situation<'_>) -> Vec<MyId> {
    let Some(declared) = s.size.and_then(|size| size.declared).filter(|declared| *declared == s.status.replicas) else {
        return Vec::new();
    };
    let is_left = |voter: &&Member| u16::from(voter.myid) > declared && voter.facts.is_none();
    s.voters().filter(is_left).map(|voter| voter.myid).collect()
}

/// Drops the guards whose cause the scaling fixes, and reports what happens to each affected voter.
pub(super) fn judge(s: &Situation<'_>, to: u16, guards: &mut Vec<Guard>) {
    let left = left_votes(s);
    let votes_are_all = !left.is_empty() && s.voters().count() == usize::from(s.status.replicas) + left.len();
    // Bringing the voters back also restores a leader.
    let leads_again = s.status.leader.is_none() && s.voters().any(|voter| comes_back(s.status, voter, to)) && enough_return(s, to);
    guards.retain(|guard| match &guard.fact {
        GuardFact::SizeUnsettled { .. } => !votes_are_all,
        // An unchanged size touches no pod. It only removes the votes, which makes the rollout safer.
        GuardFact::NoRollout { running: true } => !votes_are_all || to != s.status.replicas,
        GuardFact::OneLeader { leader: None } => !leads_again,
        _ => true,
    });
    for guard in guards {
        if let GuardFact::VoterRestartsFirst { myid } = guard.fact {
            guard.fact = GuardFact::VoterPutRight { myid, stays: u16::from(myid) <= to };
        }
    }
}

/// Returns whether the running and the rejoining voters form a majority, so that the remaining steps have a quorum.
fn enough_return(s: &Situation<'_>, to: u16) -> bool {
    let runs = |voter: &&Member| voter.state == MemberState::NotServing || comes_back(s.status, voter, to);
    s.voters().filter(runs).count() > s.voters().count() / 2
}
