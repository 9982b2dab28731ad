//! Guards for rolling back a change that failed at its first member.
//!
//! That one down voter is tolerated: restarting it costs nothing, and the others aren't touched until it serves.

use super::{Guard, GuardFact, Situation, guards};
use crate::{MemberState, MyId, ensemble::member::Member};

/// Returns the only non-serving voter, if it has a pod. Two don't qualify, because one would be missing while the other restarts.
pub(super) fn only_lost<'a>(s: &Situation<'a>) -> Option<&'a Member> {
    let mut lost = s.status.members.iter().filter(|member| member.votes() && !member.state.serves());
    let only = lost.next().filter(|_| lost.next().is_none())?;
    (only.facts.is_some() && only.state != MemberState::Unknown).then_some(only)
}

/// Returns the sole down voter if it has an unverified template or unverified settings.
pub(super) fn spared(s: &Situation<'_>) -> Vec<MyId> {
    let tried = |only: &&Member| s.served.may_heal(&s.status.members, only);
    only_lost(s).filter(tried).map(|only| only.myid).into_iter().collect()
}

/// Returns the common guards, except those that the tolerated voter causes.
pub(super) fn common(s: &Situation<'_>, spared: &[MyId]) -> Vec<Guard> {
    guards::common(s).into_iter().filter(|guard| spared.is_empty() || !is_its_doing(s, &guard.fact)).collect()
}

/// Returns whether the down voter explains the fact.
///
/// An operator's rollout waits for that voter, and there is no leader if it is the only one. Members that are being scaled away wait for it
/// too, which leaves excess votes.
fn is_its_doing(s: &Situation<'_>, fact: &GuardFact) -> bool {
    match fact {
        GuardFact::NoRollout { running: true } => true,
        GuardFact::OneLeader { leader: None } => s.voters().count() == 1,
        GuardFact::SizeUnsettled { declared, wanted, voters, .. } => {
            let beyond = s.voters().filter(|voter| u16::from(voter.myid) > *wanted).count();
            declared == wanted && usize::from(*voters) == usize::from(*wanted) + beyond
        }
        _ => false,
    }
}

/// Blocks a stop after which all members would start with an unverified configuration.
pub(super) fn untried(s: &Situation<'_>) -> Vec<Guard> {
    let all = s.served.untried(&s.status.members);
    all.into_iter().map(|what| Guard::blocks(GuardFact::NeverServed { what })).collect()
}

#[cfg(test)]
mod tests;
