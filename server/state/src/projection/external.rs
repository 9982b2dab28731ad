//! Voters that run outside the observed workloads. If the leader is an observed member, it reports
//! their state.

use menagerie_core::observed::ReportedConfig;
use menagerie_model::{MemberState, Timestamp, ensemble::finding::Finding};

use super::MemberView;

/// How long the leader's follower count stays valid. It is polled every 15 s.
const SYNCED_COUNT_TTL_MS: i64 = 45_000;

/// Marks the external voters as followers if the leader's count of synced followers covers all of
/// them.
pub fn fill(views: &mut [MemberView<'_>], leader: Option<usize>, now: Timestamp) {
    let Some(leader) = leader.map(|leader| &views[leader]) else { return };
    let mntr = leader.probe.mntr.as_ref().filter(|mntr| mntr.at.plus_ms(SYNCED_COUNT_TTL_MS) > now);
    let Some(synced) = mntr.and_then(|mntr| mntr.value.synced_voters).map(usize::from) else {
        return;
    };
    let local = views
        .iter()
        .filter(|view| view.member.votes() && view.member.state == MemberState::Follower)
        .count();
    let external = views.iter().filter(|view| is_external(view)).count();
    if synced >= local + external {
        for view in views.iter_mut().filter(|view| is_external(view)) {
            view.member.state = MemberState::Follower;
        }
    }
}

/// Returns whether the member is a voter that has no pod and isn't known to be down.
fn is_external(view: &MemberView<'_>) -> bool {
    let member = &view.member;
    member.votes()
        && member.facts.is_none()
        && matches!(member.state, MemberState::Unknown | MemberState::Follower)
}

/// Returns a single finding that lists all external voters.
pub fn finding(views: &[MemberView<'_>], reported: &ReportedConfig) -> Option<Finding> {
    let external: Vec<_> =
        views.iter().filter(|view| is_external(view)).map(|view| &view.member).collect();
    if external.is_empty() {
        return None;
    }
    let hosts = external.iter().filter_map(|member| reported.host(member.myid));
    Some(Finding::ExternalMembers {
        members: external.iter().map(|member| member.myid).collect(),
        hosts: hosts.map(str::to_owned).collect(),
        in_sync: external.iter().all(|member| member.state == MemberState::Follower),
    })
}
