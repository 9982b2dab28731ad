//! Determines the leader when one, two or none of the observed members claim to lead.

use menagerie_model::{EnsembleStatus, Health, MemberState, Timestamp, ensemble::finding::Finding};

use super::Sight;

/// How long a member may keep following a lost leader. It notices the loss within `syncLimit` ticks, at most 20 s with the usual settings.
/// A member that follows for longer has a leader.
const NOTICES_MS: i64 = 30_000;

/// Returns the index of the leader. If two voters claim to lead, the later epoch wins, because the other was deposed and hasn't noticed.
pub fn of(sights: &[Sight<'_>]) -> Option<usize> {
    let epoch = |sight: &Sight<'_>| sight.member.srvr.as_ref().map_or(0, |seen| seen.value.zxid.epoch());
    let leads = |sight: &Sight<'_>| sight.member.votes() && claims(sight);
    sights.iter().enumerate().filter(|(_, sight)| leads(sight)).max_by_key(|(_, sight)| epoch(sight)).map(|(index, _)| index)
}

pub fn claims(sight: &Sight<'_>) -> bool {
    matches!(sight.member.state, MemberState::Leader | MemberState::Standalone)
}

/// Returns whether members follow a leader that runs elsewhere or can't be polled. Only a leader with a quorum has followers.
pub fn is_followed_unseen(sights: &[Sight<'_>], previous: Option<&EnsembleStatus>, now: Timestamp) -> bool {
    let follows = |sight: &Sight<'_>| matches!(sight.member.state, MemberState::Follower | MemberState::Observer);
    // A member whose pod is gone can't be the leader.
    let gone = |sight: &Sight<'_>| matches!(sight.member.state, MemberState::Down | MemberState::Stopped);
    let could_lead = |sight: &Sight<'_>| sight.member.votes() && !follows(sight) && !gone(sight);
    let elsewhere = sights.iter().any(|sight| could_lead(sight) && sight.member.facts.is_none());
    let for_long = previous.is_some_and(|before| {
        let was_so = before.findings.contains(&Finding::LeaderUnseen);
        was_so || before.health == Health::NoQuorum && before.since.plus_ms(NOTICES_MS) < now
    });
    of(sights).is_none() && sights.iter().any(follows) && sights.iter().any(could_lead) && (elsewhere || for_long)
}
