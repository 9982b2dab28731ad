//! Derives a member's state from its own response first, and from its pod second. A Ready pod isn't
//! necessarily serving.

use menagerie_core::observed::{Mode, ObservedMember, ProbeOutcome, ProbeState};
use menagerie_model::{
    Member, MemberState, MyId, Timestamp, VoterState,
    ensemble::{
        diagnostics::Diagnostics,
        finding::DownCause,
        member::{PeerType, PodFacts},
        storage::Storage,
    },
};

/// How long a pod that has never responded counts as starting. A server with a lot of data first
/// has to load its snapshot.
const STARTUP_GRACE_MS: i64 = 60_000;

/// How long after a "not serving" response a refused or unanswered connection still means "not
/// serving". A server that can't keep up with the quorum closes its port between attempts, about
/// once a second (seen on 3.9.4 with a full volume).
const REJOIN_GRACE_MS: i64 = 30_000;

/// How long an uncontradicted response stays valid when the next poll is late, which isn't the
/// member's fault.
const LATE_POLL_GRACE_MS: i64 = 60_000;

/// Builds a member's status. Its vote, `since`, lag and displayed state depend on the other members
/// and are filled in later.
pub fn project(
    observed: &ObservedMember,
    probe: Option<&ProbeState>,
    heap_mb: Option<u32>,
    now: Timestamp,
) -> Member {
    let conf = probe.and_then(|probe| probe.conf.as_ref());
    let settings = conf.map(|conf| conf.settings).unwrap_or_default();
    Member {
        myid: observed.myid,
        pod: observed.pod.clone(),
        peer_type: observed.peer_type,
        state: state(observed, probe, now),
        since: None,
        voter_state: VoterState::Unknown,
        behind: None,
        srvr: probe.and_then(|probe| probe.srvr.clone()),
        mntr: probe.and_then(|probe| probe.mntr.clone()),
        facts: observed.facts.clone(),
        volume: observed.volume.clone(),
        storage: observed.mounts.storage(conf.map(|conf| &conf.directories)),
        diagnostics: Diagnostics {
            heap_mb,
            settings,
            dropouts: probe.map_or(0, |probe| probe.dropouts),
            stalled_at: probe.and_then(|probe| probe.stalled_at),
            canary_latency: probe.and_then(|probe| probe.canary.latency(now)),
            ..probe.map(|probe| probe.diagnostics).unwrap_or_default()
        },
    }
}

/// Returns a placeholder for a voter that is in the voting view but not in the StatefulSet.
pub fn absent(myid: MyId, ensemble: &str) -> Member {
    Member {
        myid,
        pod: format!("{ensemble}-{}", myid.saturating_sub(1)),
        peer_type: PeerType::Participant,
        state: MemberState::Down,
        since: None,
        voter_state: VoterState::Down,
        behind: None,
        srvr: None,
        mntr: None,
        facts: None,
        volume: None,
        storage: Storage::default(),
        diagnostics: Diagnostics::default(),
    }
}

/// Returns the state to display for a member.
///
/// A member that is up but not serving is electing if there is no leader, and syncing otherwise. A
/// member with a terminating pod shows as syncing although it still responds, because it is about
/// to restart.
pub fn voter_state(member: &Member, has_leader: bool) -> VoterState {
    match member.state {
        state if state.is_serving() && !member.keeps_serving() => VoterState::Syncing,
        MemberState::Leader | MemberState::Standalone => VoterState::Leader,
        MemberState::Follower | MemberState::Observer
            if member.behind.is_some_and(|behind| behind > 0) =>
        {
            VoterState::Lagging
        }
        MemberState::Follower | MemberState::Observer => VoterState::Follower,
        MemberState::NotServing | MemberState::ReadOnly if !has_leader => VoterState::Electing,
        MemberState::NotServing | MemberState::ReadOnly | MemberState::Starting => {
            VoterState::Syncing
        }
        MemberState::Down => VoterState::Down,
        MemberState::Unknown => VoterState::Unknown,
        MemberState::Stopped => VoterState::Stopped,
    }
}

/// Returns why a member is down, according to Kubernetes.
pub fn down_cause(facts: Option<&PodFacts>) -> DownCause {
    let Some(facts) = facts else { return DownCause::PodMissing };
    let reason = facts.reason.clone();
    let message = facts.message.clone();
    match (facts.phase.as_str(), reason) {
        _ if facts.terminating => DownCause::Terminating,
        ("Pending", reason) => DownCause::PodPending { reason, message },
        ("Failed" | "Succeeded", reason) => DownCause::PodFailed { reason, message },
        (_, Some(reason)) => DownCause::Crashing { reason, message, restarts: facts.restarts },
        (_, None) => DownCause::ConnectionRefused,
    }
}

fn state(observed: &ObservedMember, probe: Option<&ProbeState>, now: Timestamp) -> MemberState {
    let Some(facts) = &observed.facts else {
        return if observed.is_desired { MemberState::Down } else { MemberState::Stopped };
    };
    if matches!(facts.phase.as_str(), "Pending" | "Failed" | "Succeeded") {
        return MemberState::Down;
    }
    let starting = is_starting(facts, probe, now);
    match probe.and_then(|probe| current_response(probe, now)) {
        Some(ProbeOutcome::Serving { mode, .. }) => role(*mode),
        Some(ProbeOutcome::NotServing) => MemberState::NotServing,
        Some(ProbeOutcome::Refused) if starting => MemberState::Starting,
        Some(ProbeOutcome::Refused | ProbeOutcome::TimedOut)
            if probe.is_some_and(|probe| is_rejoining(probe, now)) =>
        {
            MemberState::NotServing
        }
        Some(ProbeOutcome::Refused) => MemberState::Down,
        Some(ProbeOutcome::TimedOut | ProbeOutcome::NoRoute(_))
            if facts.restarts > 0 && probe.is_some_and(|probe| was_refused(probe, now)) =>
        {
            MemberState::Down
        }
        Some(ProbeOutcome::TimedOut | ProbeOutcome::NoRoute(_)) | None => {
            let recent = if facts.ready && !facts.terminating {
                probe.and_then(|probe| recent_serving_state(probe, now))
            } else {
                None
            };
            recent.unwrap_or(if starting { MemberState::Starting } else { MemberState::Unknown })
        }
    }
}

/// Returns the latest response, unless it has expired.
fn current_response(probe: &ProbeState, now: Timestamp) -> Option<&ProbeOutcome> {
    probe
        .last
        .as_ref()
        .filter(|(at, _)| at.plus_ms(probe.max_age_ms) > now)
        .map(|(_, response)| response)
}

/// Returns the state from the last good response, if that is recent. One missed poll of a Ready pod
/// doesn't invalidate it, because a busy machine misses some.
fn recent_serving_state(probe: &ProbeState, now: Timestamp) -> Option<MemberState> {
    let ttl_ms = if probe.is_presumed_serving {
        probe.max_age_ms.max(LATE_POLL_GRACE_MS)
    } else {
        probe.max_age_ms
    };
    let srvr = probe.srvr.as_ref().filter(|srvr| srvr.at.plus_ms(ttl_ms) > now)?;
    if probe.last.as_ref().is_some_and(|(at, _)| *at >= srvr.at) {
        probe.mode.map(role)
    } else {
        None
    }
}

fn is_rejoining(probe: &ProbeState, now: Timestamp) -> bool {
    probe.not_serving_at.is_some_and(|at| at.plus_ms(REJOIN_GRACE_MS) > now)
}

/// A server that crashes on its data opens its port first, and doesn't respond until it exits.
fn was_refused(probe: &ProbeState, now: Timestamp) -> bool {
    probe.refused_at.is_some_and(|at| at.plus_ms(REJOIN_GRACE_MS) > now)
}

fn is_starting(facts: &PodFacts, probe: Option<&ProbeState>, now: Timestamp) -> bool {
    let is_new = facts.started_at.is_some_and(|at| at.plus_ms(STARTUP_GRACE_MS) > now);
    is_new
        && !facts.terminating
        && facts.reason.is_none()
        && probe.is_none_or(|probe| probe.srvr.is_none())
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
