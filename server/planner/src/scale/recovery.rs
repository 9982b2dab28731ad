//! Non-serving voters that scaling itself removes or brings back. They don't block it, because they
//! are the reason for it.

use menagerie_model::{
    EnsembleStatus, MyId,
    actions::size::ScaleFact,
    ensemble::{
        driver::ScalingMethod,
        member::{Member, MemberState},
    },
    plan::{Guard, GuardFact},
};

use super::super::context::PlanContext;

/// Returns the non-serving voters that scaling to `to` removes or brings back.
pub fn fixed_by_scaling(status: &EnsembleStatus, to: u16) -> Vec<MyId> {
    let down = status.members.iter().filter(|member| member.votes() && !member.state.is_serving());
    // No member serves without a quorum. The running ones resume once enough others are back.
    let running_resume =
        status.leader.is_none() && down.clone().any(|other| will_rejoin(status, other, to));
    down.filter(|member| {
        let resumes = running_resume && member.state == MemberState::NotServing;
        status.position(member.myid) > to || status.is_scaled_away(member) || resumes
    })
    .map(|member| member.myid)
    .collect()
}

/// Returns whether a member that was scaled away rejoins at size `to`. In Menagerie's own
/// StatefulSets it still has its vote and data.
fn will_rejoin(status: &EnsembleStatus, member: &Member, to: u16) -> bool {
    status.scaling == ScalingMethod::Menagerie
        && status.is_scaled_away(member)
        && status.position(member.myid) <= to
}

/// Returns the voters that an operator removed but that were killed before giving up their vote.
/// Nothing else removes those votes.
pub(super) fn orphaned_votes(cx: &PlanContext<'_>) -> Vec<MyId> {
    let Some(declared) =
        cx.size.and_then(|size| size.declared).filter(|declared| *declared == cx.status.replicas)
    else {
        return Vec::new();
    };
    cx.voters()
        .filter(|voter| cx.status.position(voter.myid) > declared && voter.facts.is_none())
        .map(|voter| voter.myid)
        .collect()
}

/// Drops the guards whose cause the scaling fixes, and reports what happens to each affected voter.
pub(super) fn relax_guards(cx: &PlanContext<'_>, to: u16, guards: &mut Vec<Guard>) {
    let orphaned = orphaned_votes(cx);
    let only_votes_remain = !orphaned.is_empty()
        && cx.voters().count() == usize::from(cx.status.replicas) + orphaned.len();
    // Bringing the voters back also restores a leader.
    let regains_leader = cx.status.leader.is_none()
        && cx.voters().any(|voter| will_rejoin(cx.status, voter, to))
        && regains_quorum(cx, to);
    guards.retain(|guard| match &guard.fact {
        GuardFact::Scale(ScaleFact::SizeUnsettled { .. }) => !only_votes_remain,
        // An unchanged size touches no pod. It only removes the votes, which makes the rollout
        // safer.
        GuardFact::NoRollout { running: true } => !only_votes_remain || to != cx.status.replicas,
        GuardFact::OneLeader { leader: None } => !regains_leader,
        _ => true,
    });
    for guard in guards {
        if let GuardFact::VoterRestartsFirst { myid } = guard.fact {
            guard.fact = GuardFact::Scale(ScaleFact::VoterFixedByScaling {
                myid,
                stays: cx.status.position(myid) <= to,
            });
        }
    }
}

/// Returns whether the running and the rejoining voters form a majority, so that the remaining
/// steps have a quorum.
fn regains_quorum(cx: &PlanContext<'_>, to: u16) -> bool {
    let running = cx.voters().filter(|voter| {
        voter.state == MemberState::NotServing || will_rejoin(cx.status, voter, to)
    });
    running.count() > cx.voters().count() / 2
}
