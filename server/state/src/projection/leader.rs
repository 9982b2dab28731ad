//! Determines the leader when one, two or none of the observed members claim to lead.

use menagerie_model::{EnsembleStatus, Health, MemberState, Timestamp, ensemble::finding::Finding};

use super::MemberView;

/// How long a member may keep following a lost leader. It notices the loss within `syncLimit`
/// ticks, at most 20 s with the usual settings. A member that follows for longer has a leader.
pub const LEADER_LOSS_TIMEOUT_S: u16 = 30;

/// Returns the index of the leader. If two voters claim to lead, the later epoch wins, because the
/// other was deposed and hasn't noticed.
pub fn find(views: &[MemberView<'_>]) -> Option<usize> {
    views
        .iter()
        .enumerate()
        .filter(|(_, view)| view.member.votes() && claims_leadership(view))
        .max_by_key(|(_, view)| view.member.srvr.as_ref().map_or(0, |srvr| srvr.value.zxid.epoch()))
        .map(|(index, _)| index)
}

pub fn claims_leadership(view: &MemberView<'_>) -> bool {
    matches!(view.member.state, MemberState::Leader | MemberState::Standalone)
}

fn follows(view: &MemberView<'_>) -> bool {
    matches!(view.member.state, MemberState::Follower | MemberState::Observer)
}

fn could_lead(view: &MemberView<'_>) -> bool {
    // A member whose pod is gone can't be the leader.
    let is_down = matches!(view.member.state, MemberState::Down | MemberState::Stopped);
    view.member.votes() && !follows(view) && !is_down
}

/// Returns whether members follow a leader that runs elsewhere or can't be polled. Only a leader
/// with a quorum has followers.
pub fn has_unseen_leader(
    views: &[MemberView<'_>],
    previous: Option<&EnsembleStatus>,
    now: Timestamp,
) -> bool {
    let has_external_candidate =
        views.iter().any(|view| could_lead(view) && view.member.facts.is_none());
    let has_persisted = previous.is_some_and(|before| {
        let was_unseen = before.findings.contains(&Finding::LeaderUnreachable);
        was_unseen
            || before.health == Health::NoQuorum
                && before.since.plus_ms(i64::from(LEADER_LOSS_TIMEOUT_S) * 1_000) < now
    });
    find(views).is_none()
        && views.iter().any(follows)
        && views.iter().any(could_lead)
        && (has_external_candidate || has_persisted)
}
