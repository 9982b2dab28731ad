//! Carries the times since which things have lasted over a restart of Menagerie.

use menagerie_model::{
    EnsembleStatus, Member,
    timeline::past::{PastMember, PastState},
};

/// Moves the status's times back to those of the last recorded state, where nothing shows that
/// anything has happened in between.
pub fn restore_since(status: &mut EnsembleStatus, past: &PastState) {
    let is_unchanged = |member: &Member| past.members.iter().any(|before| is_same(member, before));
    if status.health == past.health
        && status.members.len() == past.members.len()
        && status.members.iter().all(is_unchanged)
    {
        status.since = status.since.min(past.since.unwrap_or(past.at));
    }
    for member in status
        .members
        .iter_mut()
        .filter(|member| !member.state.is_serving() && is_unchanged(member))
    {
        let recorded = past
            .out_since
            .iter()
            .find(|(myid, _)| *myid == member.myid)
            .map_or(past.at, |(_, since)| *since);
        member.since = member.since.map(|since| since.min(recorded));
    }
}

/// A member that can't recover restarts, and cycles through the states in which it doesn't serve.
fn is_same(member: &Member, before: &PastMember) -> bool {
    let facts = member.facts.as_deref();
    let has_lasted = match member.state.is_serving() {
        true => {
            member.state == before.state
                && facts.map_or(0, |facts| facts.restarts) == before.restarts
        }
        false => !before.state.is_serving(),
    };
    member.myid == before.myid && facts.map(|facts| &facts.uid) == before.uid.as_ref() && has_lasted
}
