//! Voters that do not serve, and that a change of size itself removes or brings back: they are no obstacle to it, but its reason.

use super::super::{Guard, GuardFact, Situation};
use crate::{
    EnsembleStatus, MyId,
    ensemble::{
        driver::Layout,
        member::{Member, MemberState},
    },
};

/// Voters that do not serve and that a change to `to` voters puts right.
pub fn healed(status: &EnsembleStatus, to: u16) -> Vec<MyId> {
    let lost = || status.members.iter().filter(|member| member.votes() && !member.state.serves());
    // Without a quorum nobody serves: those that run do again once enough of the others are back.
    let waits = |member: &Member| member.state == MemberState::NotServing && lost().any(|other| comes_back(status, other, to));
    let is_healed =
        |member: &&Member| u16::from(member.myid) > to || status.is_unwanted(member) || status.leader.is_none() && waits(member);
    lost().filter(is_healed).map(|member| member.myid).collect()
}

/// In our own layout such a member comes back to its vote and its data as soon as it is wanted again.
fn comes_back(status: &EnsembleStatus, member: &Member, to: u16) -> bool {
    status.layout == Layout::Menagerie && status.is_unwanted(member) && u16::from(member.myid) <= to
}

/// Votes of members that an operator removed, and whose servers were stopped before they gave them up. Nobody takes them any more.
pub(super) fn left_votes(s: &Situation<'_>) -> Vec<MyId> {
    let Some(declared) = s.size.and_then(|size| size.declared).filter(|declared| *declared == s.status.replicas) else {
        return Vec::new();
    };
    let is_left = |voter: &&Member| u16::from(voter.myid) > declared && voter.facts.is_none();
    s.voters().filter(is_left).map(|voter| voter.myid).collect()
}

/// Says in place of the ordinary guards what becomes of those who are healed.
pub(super) fn judge(s: &Situation<'_>, to: u16, guards: &mut Vec<Guard>) {
    let left = left_votes(s);
    let votes_are_all = !left.is_empty() && s.voters().count() == usize::from(s.status.replicas) + left.len();
    // Whoever brings the voters back brings the leader back.
    let leads_again = s.status.leader.is_none() && s.voters().any(|voter| comes_back(s.status, voter, to)) && enough_return(s, to);
    guards.retain(|guard| match &guard.fact {
        GuardFact::SizeUnsettled { .. } => !votes_are_all,
        // A size that stays as it is moves no pod: it takes the votes, and whatever is rolled out costs less.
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

/// Whether those that run and those that come back are a majority, so that whatever else is planned has a quorum.
fn enough_return(s: &Situation<'_>, to: u16) -> bool {
    let runs = |voter: &&Member| voter.state == MemberState::NotServing || comes_back(s.status, voter, to);
    s.voters().filter(runs).count() > s.voters().count() / 2
}
