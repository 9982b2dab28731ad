//! Voters that run where nobody here looks. Their leader knows how they are, where it is one of those that are seen.

use menagerie_core::observed::Told;
use menagerie_model::{MemberState, Timestamp, ensemble::finding::Finding};

use super::Sight;

/// What the leader told of its followers stands for so long, in milliseconds: it is asked every quarter of a minute.
const FRESH_MS: i64 = 45_000;

/// Calls those followers that the leader has in step, where it has all of them.
pub fn fill(sights: &mut [Sight<'_>], leader: Option<usize>, now: Timestamp) {
    let Some(leader) = leader.map(|leader| &sights[leader]) else { return };
    let told = leader.memory.mntr.as_ref().filter(|told| told.at.plus_ms(FRESH_MS) > now);
    let Some(synced) = told.and_then(|told| told.value.synced_voters).map(usize::from) else { return };
    let seen = sights.iter().filter(|sight| sight.member.votes() && sight.member.state == MemberState::Follower).count();
    let unseen = sights.iter().filter(|sight| is_elsewhere(sight)).count();
    if synced >= seen + unseen {
        sights.iter_mut().filter(|sight| is_elsewhere(sight)).for_each(|sight| sight.member.state = MemberState::Follower);
    }
}

/// One without a pod that is not said to be down.
fn is_elsewhere(sight: &Sight<'_>) -> bool {
    let member = &sight.member;
    member.votes() && member.facts.is_none() && matches!(member.state, MemberState::Unknown | MemberState::Follower)
}

/// Who they are, once for all.
pub fn named(sights: &[Sight<'_>], told: &Told) -> Option<Finding> {
    let elsewhere = || sights.iter().filter(|sight| is_elsewhere(sight)).map(|sight| &sight.member);
    let hosts: Vec<String> = elsewhere().filter_map(|member| told.host(member.myid).map(str::to_owned)).collect();
    let led = elsewhere().all(|member| member.state == MemberState::Follower);
    let members: Vec<_> = elsewhere().map(|member| member.myid).collect();
    (!members.is_empty()).then_some(Finding::RunElsewhere { members, hosts, led })
}
