//! Causes for which running members don't find each other.

use menagerie_core::observed::{ConnectFailure, Peer, Sighting, Sign};
use menagerie_model::{
    Member, MemberState, MyId, ServerFault, Timestamp,
    ensemble::{
        explanation::{Clue, ClueSource},
        finding::Finding,
        member::PodFacts,
    },
};

use super::{Cause, MemberView, Scene};

/// The time within which DNS names catch up with their pods.
const DNS_SETTLE_MS: i64 = 60_000;
/// An election and a sync take less.
const ELECTION_MS: i64 = 25_000;
/// A server opens its election port only when it has loaded its data.
const LISTEN_MS: i64 = 20_000;

pub fn tls_only(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let is_declared = scene.observed.addresses.as_ref().is_some_and(|addresses| addresses.uses_tls);
    let has_failed = view.probe.tls_failure.as_ref().is_some_and(|(at, _)| scene.is_recent(*at));
    let is_tls_only = view.member.state == MemberState::Unknown
        && (view.probe.tls_only == Some(true) || (is_declared && has_failed));
    if !is_tls_only {
        return None;
    }
    let myid = view.member.myid;
    let failure = view.probe.tls_failure.iter().map(|(at, cause)| Clue {
        myid,
        at: *at,
        source: ClueSource::Poll,
        text: cause.clone(),
    });
    Some(Cause { finding: Finding::TlsOnly { members: vec![myid] }, clues: failure.collect() })
}

/// The only known voter is looking for others.
pub fn list_too_long(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let member = &view.member;
    if member.state.is_serving() || !member.votes() || scene.voters().count() > 1 {
        return None;
    }
    let sighting = view.sightings().find(|sighting| match &sighting.sign {
        Sign::Voters(voters) => {
            voters.len() > 1 && voters.iter().any(|voter| voter.myid == member.myid)
        }
        sign => matches!(sign, Sign::PeerUnreachable(..)),
    })?;
    let object = format!("StatefulSet {}", scene.observed.stateful_set.as_ref()?);
    Some(Cause {
        finding: Finding::ServerListTooLong { myid: member.myid, object },
        clues: vec![sighting.to_clue(member.myid)],
    })
}

/// A service mesh forwards to the loopback address, so the binding counts only if a peer is
/// refused.
pub fn loopback(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let member = &view.member;
    let binding =
        view.sightings().find(|sighting| sighting.sign == Sign::ElectionPortOnLoopback)?;
    let refusal = scene.views.iter().find_map(|other| {
        let sighting = other.sightings().find(|sighting| is_refusal_by(sighting, member.myid))?;
        Some(sighting.to_clue(other.member.myid))
    })?;
    if !member.state.responds() || !member.is_out_for(ELECTION_MS, scene.now) {
        return None;
    }
    let clues = [binding.to_clue(member.myid), refusal];
    Some(Cause::new(view, ServerFault::ElectionPortOnLoopback, clues))
}

fn is_refusal_by(sighting: &Sighting, myid: MyId) -> bool {
    match &sighting.sign {
        Sign::PeerUnreachable(peer, ConnectFailure::Refused) => peer.myid == myid,
        _ => false,
    }
}

/// The name of a running peer doesn't resolve, or resolves to another address. A peer with a cause
/// of its own is unreachable anyway.
pub fn names(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let read_at = view.probe.inspection.as_ref()?.log_read_at.filter(|at| scene.is_recent(*at))?;
    let peers = || {
        view.sightings().filter_map(|sighting| match &sighting.sign {
            Sign::PeerUnreachable(peer, _) if is_waiting(scene, peer, read_at) => {
                Some((peer, sighting.to_clue(view.member.myid)))
            }
            _ => None,
        })
    };
    let (mut hosts, clues): (Vec<String>, Vec<Clue>) = peers()
        .filter(|(peer, _)| peer.address.is_none())
        .map(|(peer, clue)| (peer.host.clone(), clue))
        .unzip();
    if !hosts.is_empty() && !view.member.state.is_serving() {
        hosts.sort();
        return Some(Cause::new(
            view,
            ServerFault::HostsUnknown { hosts },
            clues.into_iter().take(1),
        ));
    }
    peers().find_map(|(peer, clue)| {
        Some(Cause::new(view, outdated_address(scene, peer, clue.at)?, [clue]))
    })
}

fn is_waiting(scene: &Scene<'_>, peer: &Peer, at: Timestamp) -> bool {
    if scene.is_explained(peer.myid) {
        return false;
    }
    scene.views.iter().any(|other| other.member.myid == peer.myid && is_stuck(&other.member, at))
}

fn outdated_address(scene: &Scene<'_>, peer: &Peer, seen_at: Timestamp) -> Option<ServerFault> {
    let member = scene.observed.members.iter().find(|member| member.myid == peer.myid)?;
    let address = peer.address.clone()?;
    // A Service's address differs from the pod's by design.
    let is_pod_host = peer.host.split('.').next() == Some(member.names.host.as_str());
    let facts = member.facts.as_ref().filter(|facts| has_settled_address(facts, seen_at))?;
    let is_outdated = is_pod_host && !is_same_address(&address, facts.ip.as_deref()?);
    if !is_outdated {
        return None;
    }
    Some(ServerFault::AddressOutdated { myid: peer.myid, host: peer.host.clone(), address })
}

/// Connections to running members fail, and the member needs them: they include the leader, or the
/// rest is no quorum.
pub fn partitioned(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let member = &view.member;
    if !member.state.responds()
        || !member.is_out_for(ELECTION_MS, scene.now)
        || has_own_fault(scene, view)
    {
        return None;
    }
    let others = scene
        .views
        .iter()
        .filter(|peer| peer.member.myid != member.myid && !scene.is_explained(peer.member.myid));
    let mut failures: Vec<(MyId, &Sighting)> = Vec::new();
    for peer in others.filter(|peer| !has_own_fault(scene, peer)) {
        let failure = view
            .sightings()
            .find(|sighting| scene.is_recent(sighting.at) && proves_cut(scene, sighting, peer));
        failures.extend(failure.map(|sighting| (peer.member.myid, sighting)));
    }
    let peers: Vec<MyId> = failures.iter().map(|(myid, _)| *myid).collect();
    let lacks_leader = failures.iter().any(|(myid, sighting)| {
        matches!(sighting.sign, Sign::LeaderUnreachable(..))
            || scene.leader.is_some_and(|leader| leader.myid == *myid)
    });
    let lacks_quorum = !scene
        .is_quorum(|voter| voter.member.state.responds() && !peers.contains(&voter.member.myid));
    if peers.is_empty() || !(lacks_leader || lacks_quorum) {
        return None;
    }
    let clues = failures.iter().map(|(_, sighting)| sighting.to_clue(member.myid));
    Some(Cause::new(view, ServerFault::Partitioned { peers }, clues))
}

/// A server that can't open its port refuses connections, also while its fault may still pass.
fn has_own_fault(scene: &Scene<'_>, view: &MemberView<'_>) -> bool {
    !view.member.state.is_serving() && scene.logged_fault(view).is_some()
}

/// Returns whether the sighting is of a failed connection to a port on which the peer should have
/// been listening.
fn proves_cut(scene: &Scene<'_>, sighting: &Sighting, view: &MemberView<'_>) -> bool {
    let peer = &view.member;
    let Some(facts) =
        peer.facts.as_deref().filter(|facts| !facts.terminating && peer.state.responds())
    else {
        return false;
    };
    let is_peer =
        |address: &str| facts.ip.as_deref().is_some_and(|ip| is_same_address(address, ip));
    let precedes = |since: Option<Timestamp>| {
        since.is_some_and(|since| since.plus_ms(LISTEN_MS) < sighting.at)
    };
    let is_cut = match &sighting.sign {
        Sign::Retransmits(address)
        | Sign::PeerUnreachable(Peer { address: Some(address), .. }, ConnectFailure::NoAnswer)
        | Sign::LeaderUnreachable(address, ConnectFailure::NoAnswer) => is_peer(address),
        Sign::PeerUnreachable(Peer { address: Some(address), .. }, ConnectFailure::Refused) => {
            is_peer(address) && seems_to_listen(scene, view)
        }
        // Only a leader listens there.
        Sign::LeaderUnreachable(address, ConnectFailure::Refused) => {
            is_peer(address) && peer.state == MemberState::Leader && precedes(peer.since)
        }
        _ => false,
    };
    is_cut && precedes(facts.started_at)
}

/// Returns whether the member has no reason of its own to refuse connections. If it doesn't serve,
/// only its log can tell.
fn seems_to_listen(scene: &Scene<'_>, view: &MemberView<'_>) -> bool {
    let is_on_loopback =
        view.sightings().any(|sighting| sighting.sign == Sign::ElectionPortOnLoopback);
    view.member.state.is_serving() || scene.has_read_log(view) && !is_on_loopback
}

/// Java writes IPv6 addresses without abbreviating them.
fn is_same_address(one: &str, other: &str) -> bool {
    one == other || one.parse::<core::net::IpAddr>().is_ok_and(|one| other.parse() == Ok(one))
}

/// Returns whether the member's pod is running but has not served for so long that DNS must have
/// caught up.
pub fn is_stuck(member: &Member, now: Timestamp) -> bool {
    let Some(facts) = member.facts.as_deref() else { return false };
    let is_running = !facts.terminating && facts.phase == "Running";
    is_running && has_settled_address(facts, now) && member.is_out_for(DNS_SETTLE_MS, now)
}

/// A new pod has a new address, however long its member has been out of service.
fn has_settled_address(facts: &PodFacts, at: Timestamp) -> bool {
    facts.pod_since.is_none_or(|started_at| started_at.plus_ms(DNS_SETTLE_MS) < at)
}
