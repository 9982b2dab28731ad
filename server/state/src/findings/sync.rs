//! Names a member that is far behind, and may not finish its sync.

use menagerie_model::{Member, MemberState, Timestamp, Zxid, ensemble::finding::Finding};

use super::REJOIN_TIMEOUT_MS;
use crate::projection::MemberView;

/// A leader keeps this many transactions in memory. Beyond that, it may have to send a snapshot.
const COMMITTED_LOG: u64 = 500;
/// Fewer count after an election, because the rest of the earlier epoch is unknown.
const MIN_IN_LATER_EPOCH: u32 = 100;

pub fn check(views: &[MemberView<'_>], has_leader: bool, now: Timestamp) -> Vec<Finding> {
    let last_zxid = |member: &Member| Some(member.srvr.as_ref()?.value.zxid);
    let responding = || views.iter().map(|view| &view.member).filter(|m| m.state.responds());
    let voters = views.iter().filter(|view| view.member.votes()).count();
    // Without a majority, no sync begins.
    let can_sync = has_leader || responding().filter(|member| member.votes()).count() * 2 > voters;
    let newest = responding().filter_map(|member| Some((last_zxid(member)?, member.myid))).max();
    let Some((ahead_zxid, ahead)) = newest.filter(|_| can_sync) else { return Vec::new() };
    let stuck = responding().filter(|member| {
        member.state == MemberState::NotServing && member.is_out_for(REJOIN_TIMEOUT_MS, now)
    });
    let far_behind = stuck.filter_map(|member| {
        let zxid = last_zxid(member).filter(|zxid| is_far_behind(*zxid, ahead_zxid))?;
        Some(Finding::MemberFarBehind { myid: member.myid, zxid, ahead, ahead_zxid })
    });
    far_behind.collect()
}

const fn is_far_behind(zxid: Zxid, newest: Zxid) -> bool {
    if zxid.epoch() < newest.epoch() {
        newest.counter() > MIN_IN_LATER_EPOCH
    } else {
        zxid.0 + COMMITTED_LOG < newest.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixtures::ensemble;

    #[test]
    fn member_is_named_if_it_is_far_behind_and_a_majority_keeps_failing_to_sync() {
        let named = |zxid, seconds: i64| {
            let serving = ensemble("orders").voters(3).leader(1);
            let serving = serving.srvr(1, |srvr| srvr.zxid = Zxid(0x2_0000_00ab));
            let fixture = serving.srvr(3, |srvr| srvr.zxid = Zxid(zxid)).later(2_000).down(2);
            let out = fixture.not_serving(1).not_serving(3).later(seconds * 1_000);
            let findings = out.not_serving(1).not_serving(3).status().findings;
            findings.iter().any(|it| matches!(it, Finding::MemberFarBehind { myid: 3, .. }))
        };
        assert!(named(0x1_0000_0005, 70));
        assert!(!named(0x1_0000_0005, 10), "it may still be syncing");
        assert!(!named(0x2_0000_00a0, 70), "it lacks only a few transactions");
    }
}
