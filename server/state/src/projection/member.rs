//! Derives a member's state from its own response first, and from its pod second. A Ready pod isn't necessarily serving.

use menagerie_core::observed::{Answer, Mode, ObservedMember, ProbeMemory};
use menagerie_model::{
    Cell, Member, MemberState, MyId, Timestamp,
    ensemble::{
        finding::DownCause,
        member::{PeerType, PodFacts},
        storage::Storage,
        survey::Survey,
    },
};

/// How long a pod that has never responded counts as starting. A server with a lot of data first has to load its snapshot.
const STARTING_MS: i64 = 60_000;

/// How long after a "not serving" response a refused or unanswered connection still means "not serving". A server that can't keep up with
/// the quorum closes its port between attempts, about once a second (seen on 3.9.4 with a full volume).
const BETWEEN_TRIES_MS: i64 = 30_000;

/// How long an uncontradicted response stays valid when the next poll is late, which isn't the member's fault.
const UNASKED_MS: i64 = 60_000;

/// Builds a member's status. Its vote, `since`, lag and displayed state depend on the other members and are filled in later.
pub fn fold(observed: &ObservedMember, memory: Option<&ProbeMemory>, heap_mb: Option<u32>, now: Timestamp) -> Member {
    // Without a pod, the last responses are still shown with their age. Responses from an earlier pod of the same name are ignored.
    let uid = observed.facts.as_ref().map(|facts| facts.uid.as_str());
    let memory = memory.filter(|memory| uid.is_none() || memory.pod_uid.as_deref() == uid);
    let conf = memory.and_then(|memory| memory.conf.as_ref());
    let settings = conf.map(|conf| conf.settings).unwrap_or_default();
    Member {
        myid: observed.myid,
        pod: observed.pod.clone(),
        peer_type: observed.peer_type,
        state: state(observed, memory, now),
        since: None,
        cell: Cell::Unknown,
        behind: None,
        srvr: memory.and_then(|memory| memory.srvr.clone()),
        mntr: memory.and_then(|memory| memory.mntr.clone()),
        facts: observed.facts.clone(),
        volume: observed.volume.clone(),
        storage: observed.mounts.storage(conf.map(|conf| &conf.directories)),
        survey: Survey { heap_mb, settings, ..memory.map(|memory| memory.survey).unwrap_or_default() },
    }
}

/// Returns a placeholder for a voter that is in the voting view but not in the StatefulSet.
pub fn absent(myid: MyId, ensemble: &str) -> Member {
    Member {
        myid,
        pod: format!("{ensemble}-{}", u16::from(myid).saturating_sub(1)),
        peer_type: PeerType::Participant,
        state: MemberState::Down,
        since: None,
        cell: Cell::Down,
        behind: None,
        srvr: None,
        mntr: None,
        facts: None,
        volume: None,
        storage: Storage::default(),
        survey: Survey::default(),
    }
}

/// Returns the state to display for a member.
///
/// A member that is up but not serving is electing if there is no leader, and syncing otherwise. A member with a terminating pod shows as
/// syncing although it still responds, because it is about to restart.
pub fn cell(member: &Member, led: bool) -> Cell {
    match member.state {
        state if state.serves() && !member.serves_on() => Cell::Syncing,
        MemberState::Leader | MemberState::Standalone => Cell::Leader,
        MemberState::Follower | MemberState::Observer if member.behind.is_some_and(|behind| behind > 0) => Cell::Lagging,
        MemberState::Follower | MemberState::Observer => Cell::Follower,
        MemberState::NotServing | MemberState::ReadOnly if !led => Cell::Electing,
        MemberState::NotServing | MemberState::ReadOnly | MemberState::Starting => Cell::Syncing,
        MemberState::Down => Cell::Down,
        MemberState::Unknown => Cell::Unknown,
        MemberState::Stopped => Cell::Stopped,
    }
}

/// Returns why a member is down, according to Kubernetes.
pub fn cause(facts: Option<&PodFacts>) -> DownCause {
    let Some(facts) = facts else { return DownCause::PodMissing };
    let (reason, message) = (facts.reason.clone(), facts.message.clone());
    match (facts.phase.as_str(), reason) {
        _ if facts.terminating => DownCause::Terminating,
        ("Pending", reason) => DownCause::PodPending { reason, message },
        ("Failed" | "Succeeded", reason) => DownCause::PodFailed { reason, message },
        (_, Some(reason)) => DownCause::Crashing { reason, message, restarts: facts.restarts },
        (_, None) => DownCause::ConnectionRefused,
    }
}

fn state(observed: &ObservedMember, memory: Option<&ProbeMemory>, now: Timestamp) -> MemberState {
    let Some(facts) = &observed.facts else {
        return if observed.wanted { MemberState::Down } else { MemberState::Stopped };
    };
    if matches!(facts.phase.as_str(), "Pending" | "Failed" | "Succeeded") {
        return MemberState::Down;
    }
    let starting = starts(facts, memory, now);
    match memory.and_then(|memory| newest(memory, now)) {
        Some(Answer::Serving { mode, .. }) => role(*mode),
        Some(Answer::NotServing) => MemberState::NotServing,
        Some(Answer::Refused) if starting => MemberState::Starting,
        Some(Answer::Refused | Answer::Silent) if memory.is_some_and(|memory| between_tries(memory, now)) => MemberState::NotServing,
        Some(Answer::Refused) => MemberState::Down,
        Some(Answer::Silent | Answer::NoWay(_)) | None => memory
            .filter(|_| facts.ready && !facts.terminating)
            .and_then(|memory| served_just_now(memory, now))
            .unwrap_or(if starting { MemberState::Starting } else { MemberState::Unknown }),
    }
}

/// Returns the latest response, unless it has expired.
fn newest(memory: &ProbeMemory, now: Timestamp) -> Option<&Answer> {
    memory.last.as_ref().filter(|(at, _)| at.plus_ms(memory.patience_ms) > now).map(|(_, answer)| answer)
}

/// Returns the state from the last good response, if that is recent. One missed poll of a Ready pod doesn't invalidate it, because a busy
/// machine misses some.
fn served_just_now(memory: &ProbeMemory, now: Timestamp) -> Option<MemberState> {
    let stands_ms = if memory.is_undoubted { memory.patience_ms.max(UNASKED_MS) } else { memory.patience_ms };
    let seen = memory.srvr.as_ref().filter(|seen| seen.at.plus_ms(stands_ms) > now)?;
    memory.mode.filter(|_| memory.last.as_ref().is_some_and(|(at, _)| *at >= seen.at)).map(role)
}

fn between_tries(memory: &ProbeMemory, now: Timestamp) -> bool {
    memory.not_serving_at.is_some_and(|at| at.plus_ms(BETWEEN_TRIES_MS) > now)
}

fn starts(facts: &PodFacts, memory: Option<&ProbeMemory>, now: Timestamp) -> bool {
    let young = facts.started_at.is_some_and(|at| at.plus_ms(STARTING_MS) > now);
    young && !facts.terminating && facts.reason.is_none() && memory.is_none_or(|memory| memory.srvr.is_none())
}

fn role(mode: Mode) -> MemberState {
    match mode {
        Mode::Leader => MemberState::Leader,
        Mode::Follower => MemberState::Follower,
        Mode::Observer => MemberState::Observer,
        Mode::Standalone => MemberState::Standalone,
        Mode::ReadOnly => MemberState::ReadOnly,
    }
}
