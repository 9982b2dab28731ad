//! Voters that run outside the observed workloads. If the leader is an observed member, it reports their state.

use menagerie_core::observed::Told;
use menagerie_model::{MemberState, Timestamp, ensemble::finding::Finding};

use super::Sight;

/// How long the leader's follower count stays valid. It is polled every 15 s.
const FRESH_MS: i64 = 45_000;

/// Marks the external voters as followers if the leader's count of synced followers covers all of them.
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

/// Returns whether the member is a voter that has no pod and isn't known to be down.
fn is_elsewhere(sight: &Sight<'_>) -> bool {
    let member = &sight.member;
    member.votes() && member.facts.is_none() && matches!(member.state, MemberState::Unknown | MemberState::Follower)
}

/// Returns a single finding that lists all external voters.
pub fn named(sights: &[Sight<'_>], told: &Told) -> Option<Finding> {
    let elsewhere = || sights.iter().filter(|sight| is_elsewhere(sight)).map(|sight| &sight.member);
    let hosts: Vec<String> = elsewhere().filter_map(|member| told.host(member.myid).map(str::to_owned)).collect();
    let led = elsewhere().all(|member| member.state == MemberState::Follower);
    let members: Vec<_> = elsewhere().map(|member| member.myid).collect();
    (!members.is_empty()).then_some(Finding::RunElsewhere { members, hosts, led })
}
