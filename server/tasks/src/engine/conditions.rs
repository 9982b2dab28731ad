//! The conditions that steps wait for. Each is a pure function of one snapshot and carries its evidence. A condition that can't be
//! evaluated is not met.

use menagerie_model::{
    Member, MyId, Timestamp, Zxid,
    ensemble::member::{MemberState, Mntr, PodFacts},
    operation::{Check, Condition},
};

use super::look::{Counts, Look, serving};

/// The tolerated difference between znode counts: a fixed number, plus the count divided by the second value.
///
/// Two members are read up to one poll interval apart, so a difference of a few writes means nothing.
const ZNODES_APART: (u64, u64) = (16, 50);

pub(super) fn check(condition: Condition, met: bool, evidence: impl Into<String>, at: Timestamp) -> Check {
    Check { condition, met, evidence: evidence.into(), at }
}

/// The voters that a step waits for.
#[derive(Clone, Copy, Debug)]
pub(super) struct Wanted {
    /// The total number of voters.
    pub voters: u16,
    /// The number of voters that were already down at planning time, and may stay down.
    pub out: u16,
}

/// Evaluates the six conditions after the restart of the member whose pod had `old_uid`.
///
/// `target_zxid` is the leader's zxid at the time when the member was first seen serving again.
pub(super) fn six(look: &Look, myid: MyId, old_uid: &str, mark: Option<Zxid>, wanted: Wanted) -> Vec<Check> {
    let Some(member) = look.member(myid) else { return vec![check(Condition::NewPodReady, false, "no pod", look.at)] };
    vec![
        new_pod(look, member.facts.as_ref(), old_uid),
        answers(look, member),
        synced_but(look, wanted.out),
        zxid_reached(look, member, mark),
        one_leader(look, wanted.voters),
        znodes_equal(look, member),
    ]
}

fn new_pod(look: &Look, facts: Option<&PodFacts>, old_uid: &str) -> Check {
    let short = |uid: &str| uid.chars().take(8).collect::<String>();
    let (met, evidence) = match facts {
        None => (false, format!("{} → none", short(old_uid))),
        Some(pod) if pod.uid == old_uid => (false, format!("{} {}", short(&pod.uid), if pod.terminating { "terminating" } else { "old" })),
        Some(pod) => {
            let state = pod.reason.as_deref().unwrap_or(if pod.ready { "Ready" } else { "not Ready" });
            (pod.ready && !pod.terminating, format!("{} → {} {state}", short(old_uid), short(&pod.uid)))
        }
    };
    check(Condition::NewPodReady, met, evidence, look.at)
}

/// Checks that the member is serving and, if it reports a peer state (3.6 and later), is in the broadcast phase.
pub(super) fn answers(look: &Look, member: &Member) -> Check {
    let serves = serving(member);
    let peer_state = member.mntr.as_ref().and_then(|seen| seen.value.peer_state.as_deref());
    let settled = peer_state.is_none_or(|state| state.ends_with("broadcast") || member.state == MemberState::Observer);
    let mode = said(member.state).to_owned();
    let evidence = match (serves, peer_state) {
        (Some(_), Some(state)) => format!("{mode} {state}"),
        _ => mode,
    };
    check(Condition::AnswersSrvr, serves.is_some() && settled, evidence, look.at)
}

/// Returns the state's name, using the term of `srvr` if there is one.
const fn said(state: MemberState) -> &'static str {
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

/// Checks that the leader counts every other voter as synced, and that none of their pods is terminating.
///
/// If the leader can't be queried (`mntr` not whitelisted, no AdminServer), relies on each voter reporting itself as a follower.
pub(super) fn synced(look: &Look) -> Check {
    synced_but(look, 0)
}

/// Works like [`synced`], but allows `down` voters to be missing.
fn synced_but(look: &Look, out: u16) -> Check {
    let (voters, serving) = look.voters();
    let all_serve = serving > 0 && serving + out >= voters;
    let (met, evidence) = match look.leader_counts() {
        Counts::Told(Mntr { synced_voters: Some(others), .. }) => {
            (all_serve && others + 1 + out >= voters, format!("{} of {voters}", others + 1))
        }
        Counts::Old => (false, format!("{serving} of {voters} answer")),
        Counts::Told(_) | Counts::Untold => (all_serve, format!("{serving} of {voters} answer")),
    };
    check(Condition::SyncedWithLeader, met, evidence, look.at)
}

fn zxid_reached(look: &Look, member: &Member, mark: Option<Zxid>) -> Check {
    let leader = look.leader().and_then(serving).map(|srvr| srvr.zxid);
    let (met, evidence) = match (serving(member).map(|srvr| srvr.zxid), mark, leader) {
        (Some(own), Some(mark), Some(leader)) => reached(own, mark, leader),
        (Some(own), ..) => (false, own.to_string()),
        _ => (false, String::from("–")),
    };
    check(Condition::ZxidReached, met, evidence, look.at)
}

/// Returns whether `zxid` has reached the target, and the evidence.
///
/// After an election, the leader reports counter 0 of the new epoch, while followers report the older zxid until the first write.
fn reached(own: Zxid, mark: Zxid, leader: Zxid) -> (bool, String) {
    let unwritten = leader.counter() == 0 && own.epoch() < leader.epoch();
    let met = unwritten || own.epoch() == leader.epoch() && own >= mark;
    let behind = (own.epoch() == leader.epoch()).then(|| leader.counter().saturating_sub(own.counter()));
    let evidence = match behind {
        Some(0) | None => own.to_string(),
        Some(behind) => format!("{own}, {behind} behind"),
    };
    (met, evidence)
}

/// Checks that there is exactly one leader and the expected number of voters.
pub(super) fn one_leader(look: &Look, voters: u16) -> Check {
    let leader = look.leader();
    let (now, _) = look.voters();
    let named = leader.map_or_else(|| "none".to_owned(), |leader| format!("member {}", leader.myid));
    check(Condition::OneLeader, leader.is_some() && now == voters, format!("{named}, {now} of {voters} voters"), look.at)
}

/// Returns whether `znodes` is below `baseline` by more than the tolerance.
pub(super) const fn is_less(znodes: u64, than: u64) -> bool {
    znodes + ZNODES_APART.0 + than / ZNODES_APART.1 < than
}

/// Checks that the member has about as many znodes as the leader. This reveals a wiped volume before the next pod is touched.
pub(super) fn znodes_equal(look: &Look, member: &Member) -> Check {
    let (own, leader) = (serving(member), look.leader().and_then(serving));
    let (met, evidence) = match (own, leader) {
        (Some(own), Some(leader)) => {
            let room = ZNODES_APART.0 + leader.znodes / ZNODES_APART.1;
            (own.znodes.abs_diff(leader.znodes) <= room, format!("{} of {}", own.znodes, leader.znodes))
        }
        _ => (false, "–".to_owned()),
    };
    check(Condition::ZnodeCountEqual, met, evidence, look.at)
}

/// Checks that the expected voters are serving under one leader and are synced with it.
pub(super) fn whole(look: &Look, wanted: Wanted) -> [Check; 3] {
    [voters_serve(look, wanted), one_leader(look, wanted.voters), synced_but(look, wanted.out)]
}

fn voters_serve(look: &Look, wanted: Wanted) -> Check {
    let (voters, serving) = look.voters();
    let met = voters == wanted.voters && serving + wanted.out >= voters;
    check(Condition::VotersServe, met, format!("{serving} of {}", wanted.voters), look.at)
}

#[cfg(test)]
pub(super) mod tests;
