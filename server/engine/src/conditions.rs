//! The conditions that steps wait for. Each is a pure function of one snapshot and carries its
//! evidence. A condition that can't be evaluated is not met.

use menagerie_model::{
    Member, MyId, Quorum, Timestamp, Uid, Zxid,
    ensemble::member::{MemberState, Mntr, PodFacts},
    operations::{Check, Condition},
};

use super::snapshot::{LeaderCounts, Snapshot, serving_srvr};

/// Returns the tolerated difference from a count of znodes.
///
/// Two members are read up to one poll interval apart, so a difference of a few writes means
/// nothing.
const fn znode_tolerance(znodes: u64) -> u64 {
    16 + znodes / 50
}

pub(super) fn check(
    condition: Condition,
    met: bool,
    evidence: impl Into<String>,
    at: Timestamp,
) -> Check {
    Check { condition, met, evidence: evidence.into(), at }
}

/// The voters that a step waits for.
#[derive(Clone, Copy, Debug)]
pub(super) struct ExpectedVoters {
    /// The total number of voters.
    pub voters: u16,
    /// The number of voters that were already down at planning time, and may stay down.
    pub down: u16,
}

/// Evaluates the six conditions after the restart of the member whose pod had `old_uid`.
///
/// `target_zxid` is the leader's zxid at the time when the member was first seen serving again.
pub(super) fn restart_checks(
    snapshot: &Snapshot,
    myid: MyId,
    old_uid: &Uid,
    target_zxid: Option<Zxid>,
    expected: ExpectedVoters,
) -> Vec<Check> {
    let Some(member) = snapshot.member(myid) else {
        return vec![check(Condition::NewPodReady, false, "no pod", snapshot.at)];
    };
    vec![
        new_pod_ready(snapshot, member.facts.as_deref(), old_uid),
        member_serving(snapshot, member),
        synced_except(snapshot, expected.down),
        zxid_reached(snapshot, member, target_zxid),
        one_leader(snapshot, expected.voters),
        znodes_equal(snapshot, member),
    ]
}

fn short(uid: &str) -> String {
    uid.chars().take(8).collect()
}

fn new_pod_ready(snapshot: &Snapshot, facts: Option<&PodFacts>, old_uid: &Uid) -> Check {
    let (met, evidence) = match facts {
        None => (false, format!("{} → none", short(old_uid))),
        Some(pod) if pod.uid == *old_uid => {
            let state = if pod.terminating { "terminating" } else { "old" };
            (false, format!("{} {state}", short(&pod.uid)))
        }
        Some(pod) => {
            let state = match &pod.reason {
                Some(reason) => reason.as_str(),
                None if pod.ready => "Ready",
                None => "not Ready",
            };
            (
                pod.ready && !pod.terminating,
                format!("{} → {} {state}", short(old_uid), short(&pod.uid)),
            )
        }
    };
    check(Condition::NewPodReady, met, evidence, snapshot.at)
}

/// Checks that the member is serving and, if it reports a peer state (3.6 and later), is in the
/// broadcast phase.
pub(super) fn member_serving(snapshot: &Snapshot, member: &Member) -> Check {
    let srvr = serving_srvr(member);
    let peer_state = member.mntr.as_ref().and_then(|mntr| mntr.value.peer_state.as_deref());
    let is_settled = peer_state
        .is_none_or(|state| state.ends_with("broadcast") || member.state == MemberState::Observer);
    let mode = mode_name(member.state).to_owned();
    let evidence = match (srvr, peer_state) {
        (Some(_), Some(state)) => format!("{mode} {state}"),
        _ => mode,
    };
    check(Condition::RespondsToSrvr, srvr.is_some() && is_settled, evidence, snapshot.at)
}

/// Returns the state's name, using the term of `srvr` if there is one.
const fn mode_name(state: MemberState) -> &'static str {
    match state {
        MemberState::Leader => "leader",
        MemberState::Follower => "follower",
        MemberState::Observer => "observer",
        MemberState::Standalone => "standalone",
        MemberState::ReadOnly => "read-only",
        MemberState::NotServing => "not serving",
        MemberState::Starting => "starting",
        MemberState::Down => "down",
        MemberState::Stopped => "stopped",
        MemberState::Unknown => "unknown",
    }
}

/// Checks that the leader counts every other voter as synced, and that none of their pods is
/// terminating.
///
/// If the leader can't be queried (`mntr` not whitelisted, no AdminServer), relies on each voter
/// reporting itself as a follower.
pub(super) fn synced(snapshot: &Snapshot) -> Check {
    synced_except(snapshot, 0)
}

/// Works like [`synced`], but allows `down` voters to be missing.
fn synced_except(snapshot: &Snapshot, down: u16) -> Check {
    let Quorum { voters, serving } = snapshot.status.quorum;
    let all_serving = serving > 0 && serving + down >= voters;
    let (met, evidence) = match snapshot.leader_counts() {
        LeaderCounts::Current(Mntr { synced_voters: Some(others), .. }) => {
            (all_serving && others + 1 + down >= voters, format!("{} of {voters}", others + 1))
        }
        LeaderCounts::Stale => (false, format!("{serving} of {voters} answer")),
        LeaderCounts::Current(_) | LeaderCounts::Unavailable => {
            (all_serving, format!("{serving} of {voters} answer"))
        }
    };
    check(Condition::SyncedWithLeader, met, evidence, snapshot.at)
}

fn zxid_reached(snapshot: &Snapshot, member: &Member, target_zxid: Option<Zxid>) -> Check {
    let leader = snapshot.leader().and_then(serving_srvr).map(|srvr| srvr.zxid);
    let (met, evidence) = match (serving_srvr(member).map(|srvr| srvr.zxid), target_zxid, leader) {
        (Some(zxid), Some(target_zxid), Some(leader)) => compare_zxids(zxid, target_zxid, leader),
        (Some(zxid), ..) => (false, zxid.to_string()),
        _ => (false, String::from("–")),
    };
    check(Condition::ZxidReached, met, evidence, snapshot.at)
}

/// Returns whether `zxid` has reached the target, and the evidence.
///
/// After an election, the leader reports counter 0 of the new epoch, while followers report the
/// older zxid until the first write.
fn compare_zxids(zxid: Zxid, target_zxid: Zxid, leader: Zxid) -> (bool, String) {
    let is_epoch_empty = leader.counter() == 0 && zxid.epoch() < leader.epoch();
    let is_same_epoch = zxid.epoch() == leader.epoch();
    let met = is_epoch_empty || (is_same_epoch && zxid >= target_zxid);
    let behind = leader.counter().saturating_sub(zxid.counter());
    let evidence = if is_same_epoch && behind > 0 {
        format!("{zxid}, {behind} behind")
    } else {
        zxid.to_string()
    };
    (met, evidence)
}

/// Checks that there is exactly one leader and the expected number of voters.
pub(super) fn one_leader(snapshot: &Snapshot, voters: u16) -> Check {
    let leader = snapshot.leader();
    let current_voters = snapshot.status.quorum.voters;
    let leader_label = match leader {
        Some(leader) => format!("member {}", leader.myid),
        None => "none".to_owned(),
    };
    check(
        Condition::OneLeader,
        leader.is_some() && current_voters == voters,
        format!("{leader_label}, {current_voters} of {voters} voters"),
        snapshot.at,
    )
}

/// Returns whether `znodes` is below `baseline` by more than the tolerance.
pub(super) const fn is_clearly_fewer(znodes: u64, baseline: u64) -> bool {
    znodes + znode_tolerance(baseline) < baseline
}

/// Checks that the member has about as many znodes as the leader. This reveals a wiped volume
/// before the next pod is touched.
pub(super) fn znodes_equal(snapshot: &Snapshot, member: &Member) -> Check {
    let srvr = serving_srvr(member);
    let leader = snapshot.leader().and_then(serving_srvr);
    let (met, evidence) = match (srvr, leader) {
        (Some(srvr), Some(leader)) => {
            let tolerance = znode_tolerance(leader.znodes);
            (
                srvr.znodes.abs_diff(leader.znodes) <= tolerance,
                format!("{} of {}", srvr.znodes, leader.znodes),
            )
        }
        _ => (false, "–".to_owned()),
    };
    check(Condition::ZnodeCountEqual, met, evidence, snapshot.at)
}

/// Checks that the expected voters are serving under one leader and are synced with it.
pub(super) fn ensemble_checks(snapshot: &Snapshot, expected: ExpectedVoters) -> [Check; 3] {
    [
        voters_serving(snapshot, expected),
        one_leader(snapshot, expected.voters),
        synced_except(snapshot, expected.down),
    ]
}

fn voters_serving(snapshot: &Snapshot, expected: ExpectedVoters) -> Check {
    let Quorum { voters, serving } = snapshot.status.quorum;
    let met = voters == expected.voters && serving + expected.down >= voters;
    check(Condition::VotersServe, met, format!("{serving} of {}", expected.voters), snapshot.at)
}

#[cfg(test)]
pub(super) mod tests;
