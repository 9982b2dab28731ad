//! Who leads, when one says so, two do, or none that is seen.

use menagerie_model::{EnsembleStatus, Health, MemberState, Timestamp, ensemble::finding::Finding};

use super::Sight;

/// A member that lost its leader notices within `syncLimit` ticks, which is 20 s at most with the usual settings. One that follows for longer, in
/// milliseconds, follows somebody.
const NOTICES_MS: i64 = 30_000;

/// The index of the voter that leads; of two that say so the one of the later epoch, for the other was deposed and has not noticed.
pub fn of(sights: &[Sight<'_>]) -> Option<usize> {
    let epoch = |sight: &Sight<'_>| sight.member.srvr.as_ref().map_or(0, |seen| seen.value.zxid.epoch());
    let leads = |sight: &Sight<'_>| sight.member.votes() && claims(sight);
    sights.iter().enumerate().filter(|(_, sight)| leads(sight)).max_by_key(|(_, sight)| epoch(sight)).map(|(index, _)| index)
}

/// Whether the member says that it leads.
pub fn claims(sight: &Sight<'_>) -> bool {
    matches!(sight.member.state, MemberState::Leader | MemberState::Standalone)
}

/// Whether members follow a leader that does not show itself: it runs elsewhere, or does not let itself be asked. Only who has a quorum is followed.
pub fn is_followed_unseen(sights: &[Sight<'_>], previous: Option<&EnsembleStatus>, now: Timestamp) -> bool {
    let follows = |sight: &Sight<'_>| matches!(sight.member.state, MemberState::Follower | MemberState::Observer);
    // Without a pod nobody leads.
    let gone = |sight: &Sight<'_>| matches!(sight.member.state, MemberState::Down | MemberState::Stopped);
    let could_lead = |sight: &Sight<'_>| sight.member.votes() && !follows(sight) && !gone(sight);
    let elsewhere = sights.iter().any(|sight| could_lead(sight) && sight.member.facts.is_none());
    let for_long = previous.is_some_and(|before| {
        let was_so = before.findings.contains(&Finding::LeaderUnseen);
        was_so || before.health == Health::NoQuorum && before.since.plus_ms(NOTICES_MS) < now
    });
    of(sights).is_none() && sights.iter().any(follows) && sights.iter().any(could_lead) && (elsewhere || for_long)
}
