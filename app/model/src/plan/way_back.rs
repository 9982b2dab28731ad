//! The way back from a change by which its first member did not come up. That one voter is spared: another start costs nothing there, and the others are
//! not touched before it serves.

use super::{Guard, GuardFact, Situation, guards};
use crate::{MemberState, MyId, ensemble::member::Member};

/// The one voter that does not serve although it has a pod. Of two, one would be lost while the other restarts.
pub(super) fn only_lost<'a>(s: &Situation<'a>) -> Option<&'a Member> {
    let mut lost = s.status.members.iter().filter(|member| member.votes() && !member.state.serves());
    let only = lost.next().filter(|_| lost.next().is_none())?;
    (only.facts.is_some() && only.state != MemberState::Unknown).then_some(only)
}

/// The same where it is the one that tried a template or settings by which nobody has served.
pub(super) fn spared(s: &Situation<'_>) -> Vec<MyId> {
    let tried = |only: &&Member| s.served.may_heal(&s.status.members, only);
    only_lost(s).filter(tried).map(|only| only.myid).into_iter().collect()
}

/// The guards that every change has, without what the spared voter itself brings about.
pub(super) fn common(s: &Situation<'_>, spared: &[MyId]) -> Vec<Guard> {
    guards::common(s).into_iter().filter(|guard| spared.is_empty() || !is_its_doing(s, &guard.fact)).collect()
}

/// An operator's rollout waits for it, and if it is the only one, nobody leads. Members that are wanted no more wait for
/// it, too, and their votes are too many.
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

/// What would be everybody's after a stop although it has served on nobody.
pub(super) fn untried(s: &Situation<'_>) -> Vec<Guard> {
    let all = s.served.untried(&s.status.members);
    all.into_iter().map(|what| Guard::blocks(GuardFact::NeverServed { what })).collect()
}

#[cfg(test)]
mod tests;
