//! Explains from their logs why members aren't serving. Members with the same fault share one finding.

use menagerie_core::observed::{CrashLog, ObservedEnsemble, ObservedMember, UnreachablePeer};
use menagerie_model::{Member, MemberState, MyId, ServerFault, Timestamp, ensemble::finding::Finding};

use crate::projection::MemberView;

/// The time within which DNS names catch up with their pods.
const DNS_SETTLE_MS: i64 = 60_000;
/// How long a serving member's log entries about its peers stay relevant.
const MAX_LOG_AGE_MS: i64 = 180_000;

/// Reports the faults found in the members' logs.
pub fn check(observed: &ObservedEnsemble, views: &[MemberView<'_>], now: Timestamp) -> Vec<Finding> {
    let mut groups: Vec<(ServerFault, Vec<MyId>)> = Vec::new();
    for (fault, myid) in views.iter().filter_map(|view| Some((diagnose(observed, views, view, now)?, view.member.myid))) {
        match groups.iter_mut().find_map(|(existing, members)| merge(existing, &fault).then_some(members)) {
            Some(members) => members.push(myid),
            None => groups.push((fault, vec![myid])),
        }
    }
    groups.into_iter().map(|(fault, members)| Finding::Faulty { members, fault }).collect()
}

/// Merges `other` into `existing` if they are the same fault, and returns whether they were.
fn merge(existing: &mut ServerFault, other: &ServerFault) -> bool {
    match (existing, other) {
        (ServerFault::DiskFull { volumes: all }, ServerFault::DiskFull { volumes: more })
        | (ServerFault::HostsUnknown { hosts: all }, ServerFault::HostsUnknown { hosts: more }) => {
            let new = more.iter().filter(|item| !all.contains(item)).cloned().collect::<Vec<_>>();
            all.extend(new);
            true
        }
        // Members with swapped IDs share one finding, which names the address only if they agree on it.
        (ServerFault::IdAddressMismatch { address }, ServerFault::IdAddressMismatch { address: other }) => {
            *address = address.take().filter(|address| Some(address) == other.as_ref());
            true
        }
        (existing, other) => existing == other,
    }
}

fn diagnose(observed: &ObservedEnsemble, views: &[MemberView<'_>], view: &MemberView<'_>, now: Timestamp) -> Option<ServerFault> {
    let member = &view.member;
    if member.state.is_serving() {
        let log = view.probe.crash_log.as_ref().filter(|(at, _)| at.plus_ms(MAX_LOG_AGE_MS) > now)?;
        return peer_fault(observed, views, log).filter(|fault| matches!(fault, ServerFault::AddressOutdated { .. }));
    }
    if !matches!(member.state, MemberState::Down | MemberState::NotServing | MemberState::Starting) || member.facts.is_none() {
        return None;
    }
    let local = local_fault(view).filter(|fault| !fault.may_be_transient() || is_stuck(member, now));
    local
        .map(|fault| with_volume(detect_swapped_id(fault, observed, member), member))
        .or_else(|| peer_fault(observed, views, log_since_outage(view)?))
}

/// Returns the member's log if it was read after the member stopped serving. An older log can't explain the outage.
fn log_since_outage<'a>(view: &'a MemberView<'_>) -> Option<&'a (Timestamp, CrashLog)> {
    view.probe.crash_log.as_ref().filter(|(at, _)| view.member.since.is_some_and(|since| *at >= since))
}

fn local_fault(view: &MemberView<'_>) -> Option<ServerFault> {
    log_since_outage(view).and_then(|(_, log)| log.fault.clone()).or_else(|| fault_from_exit_code(&view.member))
}

/// Maps the exit codes that are specific to ZooKeeper and can't come from a shell.
fn fault_from_exit_code(member: &Member) -> Option<ServerFault> {
    match member.facts.as_ref()?.exit_code? {
        3 => Some(ServerFault::DataForbidden),
        4 => Some(ServerFault::AdminPortTaken),
        14 => Some(ServerFault::CannotListen { address: None }),
        _ => None,
    }
}

/// Reports swapped IDs if the address that a member can't listen on belongs to another member.
fn detect_swapped_id(fault: ServerFault, observed: &ObservedEnsemble, member: &Member) -> ServerFault {
    let ServerFault::CannotListen { address: Some(address) } = &fault else { return fault };
    let host = address.rsplit_once(':').map_or(address.as_str(), |(host, _)| host);
    let name = host.split('.').next().unwrap_or_default();
    let has_address = |other: &ObservedMember| {
        let ip = other.facts.as_ref().and_then(|facts| facts.ip.as_deref());
        other.names.host == name || other.names.services.iter().any(|service| service == name) || ip == Some(host)
    };
    let is_peer_address = observed.members.iter().any(|other| other.pod != member.pod && has_address(other));
    if is_peer_address { ServerFault::IdAddressMismatch { address: Some(address.clone()) } } else { fault }
}

fn with_volume(fault: ServerFault, member: &Member) -> ServerFault {
    let ServerFault::DiskFull { .. } = fault else { return fault };
    let label = member.volume.as_ref().map(|volume| {
        let size = volume.size.as_ref().map_or_else(String::new, |size| format!(" ({size})"));
        format!("{}{size}", volume.claim)
    });
    ServerFault::DiskFull { volumes: label.into_iter().collect() }
}

/// Explains why a member can't reach a peer whose pod is running. Ignores peers with a fault of their own, which are unreachable regardless
/// of DNS.
fn peer_fault(observed: &ObservedEnsemble, views: &[MemberView<'_>], (read_at, log): &(Timestamp, CrashLog)) -> Option<ServerFault> {
    let is_waiting = |view: &MemberView<'_>| is_stuck(&view.member, *read_at) && local_fault(view).is_none();
    let is_running = |peer: &&UnreachablePeer| views.iter().any(|view| view.member.myid == peer.myid && is_waiting(view));
    let peers: Vec<&UnreachablePeer> = log.unreachable.iter().filter(is_running).collect();
    let unresolved: Vec<String> = peers.iter().filter(|peer| peer.address.is_none()).map(|peer| peer.host.clone()).collect();
    if !unresolved.is_empty() {
        return Some(ServerFault::HostsUnknown { hosts: unresolved });
    }
    let outdated = |peer: &&UnreachablePeer| {
        let member = observed.members.iter().find(|member| member.myid == peer.myid)?;
        let address = peer.address.clone()?;
        let ip = member.facts.as_ref()?.ip.as_deref()?;
        // A Service's address differs from the pod's by design.
        let is_pod_host = peer.host.split('.').next() == Some(member.names.host.as_str());
        let fault = ServerFault::AddressOutdated { myid: peer.myid, host: peer.host.clone(), address: address.clone() };
        (is_pod_host && address != ip).then_some(fault)
    };
    peers.iter().find_map(outdated)
}

/// Returns whether the member's pod is running but has not served for a long time.
fn is_stuck(member: &Member, now: Timestamp) -> bool {
    let is_old = |at: Option<Timestamp>| at.is_some_and(|at| at.plus_ms(DNS_SETTLE_MS) < now);
    let has_pod = member.facts.as_ref().is_some_and(|facts| !facts.terminating && facts.phase == "Running");
    has_pod && !member.state.is_serving() && is_old(member.since)
}
