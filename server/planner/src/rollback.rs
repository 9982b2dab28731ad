//! Guards for rolling back a change that failed at its first member.
//!
//! The guards allow that member to be down: restarting it can't reduce the margin, and the others
//! aren't touched until it serves.

use menagerie_model::{
    MemberState, MyId,
    actions::{repair::RepairFact, size::ScaleFact},
    ensemble::member::Member,
    plan::{Guard, GuardFact},
};

use super::{context::PlanContext, guards};

/// Returns the only non-serving voter, if it has a pod. Two don't qualify, because one would be
/// missing while the other restarts.
pub(crate) fn sole_down_voter<'a>(cx: &PlanContext<'a>) -> Option<&'a Member> {
    let mut down =
        cx.status.members.iter().filter(|member| member.votes() && !member.state.is_serving());
    let (Some(voter), None) = (down.next(), down.next()) else { return None };
    (voter.facts.is_some() && voter.state != MemberState::Unknown).then_some(voter)
}

/// Returns the sole down voter if it has an unverified template or unverified settings.
pub(crate) fn tolerated_voters(cx: &PlanContext<'_>) -> Vec<MyId> {
    match sole_down_voter(cx) {
        Some(voter) if cx.last_good.rollback_may_fix(&cx.status.members, voter) => vec![voter.myid],
        _ => Vec::new(),
    }
}

/// Returns the common guards, except those that the tolerated voter causes.
pub(crate) fn common_guards(cx: &PlanContext<'_>, tolerated: &[MyId]) -> Vec<Guard> {
    guards::common(cx)
        .into_iter()
        .filter(|guard| tolerated.is_empty() || !is_caused_by_down_voter(cx, &guard.fact))
        .collect()
}

/// Returns whether the down voter explains the fact.
///
/// An operator's rollout waits for that voter, and there is no leader if it is the only one.
/// Members that are being scaled away wait for it too, which leaves excess votes.
fn is_caused_by_down_voter(cx: &PlanContext<'_>, fact: &GuardFact) -> bool {
    match fact {
        GuardFact::NoRollout { running: true } => true,
        GuardFact::OneLeader { leader: None } => cx.voters().count() == 1,
        GuardFact::Scale(ScaleFact::SizeUnsettled { declared, replicas, voters, .. }) => {
            let excess =
                cx.voters().filter(|voter| cx.status.position(voter.myid) > *replicas).count();
            declared == replicas && usize::from(*voters) == usize::from(*replicas) + excess
        }
        _ => false,
    }
}

/// Blocks a stop after which all members would start with an unverified configuration.
pub(crate) fn check_unverified(cx: &PlanContext<'_>) -> Vec<Guard> {
    let unverified = cx.last_good.unverified(&cx.status.members);
    unverified.into_iter().map(|part| Guard::blocks(RepairFact::Unverified { part })).collect()
}

#[cfg(test)]
mod tests;
