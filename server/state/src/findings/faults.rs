//! Explains from their logs why members aren't serving. Members with the same fault share one finding.

use menagerie_core::observed::{LastWords, ObservedEnsemble, ObservedMember, Unreached};
use menagerie_model::{Member, MemberState, MyId, ServerFault, Timestamp, ensemble::finding::Finding};

use crate::projection::Sight;

/// The time within which DNS names catch up with their pods.
const SETTLES_MS: i64 = 60_000;
/// How long a serving member's log entries about its peers stay relevant.
const FRESH_MS: i64 = 180_000;

/// Reports the faults found in the members' logs.
pub fn of(observed: &ObservedEnsemble, sights: &[Sight<'_>], now: Timestamp) -> Vec<Finding> {
    let mut found: Vec<(ServerFault, Vec<MyId>)> = Vec::new();
    for (fault, myid) in sights.iter().filter_map(|sight| Some((fault(observed, sights, sight, now)?, sight.member.myid))) {
        match found.iter_mut().find_map(|(known, members)| merge(known, &fault).then_some(members)) {
            Some(members) => members.push(myid),
            None => found.push((fault, vec![myid])),
        }
    }
    found.into_iter().map(|(fault, members)| Finding::Faulty { members, fault }).collect()
}

/// Merges `other` into `existing` if they are the same fault, and returns whether they were.
fn merge(known: &mut ServerFault, other: &ServerFault) -> bool {
    match (known, other) {
        (ServerFault::DiskFull { volumes: all }, ServerFault::DiskFull { volumes: more })
        | (ServerFault::HostsUnknown { hosts: all }, ServerFault::HostsUnknown { hosts: more }) => {
            let new = more.iter().filter(|one| !all.contains(one)).cloned().collect::<Vec<_>>();
            all.extend(new);
            true
        }
        // Swapped IDs.
        (ServerFault::IdOfAnother { address }, ServerFault::IdOfAnother { address: other }) => {
            *address = address.take().filter(|address| Some(address) == other.as_ref());
            true
        }
        (known, other) => known == other,
    }
}

fn fault(observed: &ObservedEnsemble, sights: &[Sight<'_>], sight: &Sight<'_>, now: Timestamp) -> Option<ServerFault> {
    let member = &sight.member;
    if member.state.serves() {
        let told = sight.memory.last_words.as_ref().filter(|(at, _)| at.plus_ms(FRESH_MS) > now)?;
        return unreached(observed, sights, told).filter(|fault| matches!(fault, ServerFault::AddressOutdated { .. }));
    }
    if !matches!(member.state, MemberState::Down | MemberState::NotServing | MemberState::Starting) || member.facts.is_none() {
        return None;
    }
    let own = own_fault(sight).filter(|fault| !fault.may_pass() || is_long_out(member, now));
    own.map(|fault| with_volume(with_owner(fault, observed, member), member)).or_else(|| unreached(observed, sights, since_out(sight)?))
}

/// Returns the member's log if it was read after the member stopped serving. An older log can't explain the outage.
fn since_out<'a>(sight: &'a Sight<'_>) -> Option<&'a (Timestamp, LastWords)> {
    sight.memory.last_words.as_ref().filter(|(at, _)| sight.member.since.is_some_and(|since| *at >= since))
}

fn own_fault(sight: &Sight<'_>) -> Option<ServerFault> {
    since_out(sight).and_then(|(_, words)| words.fault.clone()).or_else(|| by_code(&sight.member))
}

/// Maps the exit codes that are specific to ZooKeeper and can't come from a shell.
fn by_code(member: &Member) -> Option<ServerFault> {
    match member.facts.as_ref()?.exit_code? {
        3 => Some(ServerFault::DataForbidden),
        4 => Some(ServerFault::AdminPortTaken),
        14 => Some(ServerFault::CannotListen { address: None }),
        _ => None,
    }
}

/// Reports swapped IDs if the address that a member can't listen on belongs to another member.
fn with_owner(fault: ServerFault, observed: &ObservedEnsemble, member: &Member) -> ServerFault {
    let ServerFault::CannotListen { address: Some(address) } = &fault else { return fault };
    let host = address.rsplit_once(':').map_or(address.as_str(), |(host, _)| host);
    let name = host.split('.').next().unwrap_or_default();
    let has_address = |other: &ObservedMember| {
        let ip = other.facts.as_ref().and_then(|facts| facts.ip.as_deref());
        other.names.host == name || other.names.services.iter().any(|service| service == name) || ip == Some(host)
    };
    let is_anothers = observed.members.iter().any(|other| other.pod != member.pod && has_address(other));
    if is_anothers { ServerFault::IdOfAnother { address: Some(address.clone()) } } else { fault }
}

fn with_volume(fault: ServerFault, member: &Member) -> ServerFault {
    let ServerFault::DiskFull { .. } = fault else { return fault };
    let named = member.volume.as_ref().map(|volume| {
        let size = volume.size.as_ref().map_or_else(String::new, |size| format!(" ({size})"));
        format!("{}{size}", volume.claim)
    });
    ServerFault::DiskFull { volumes: named.into_iter().collect() }
}

/// Explains why a member can't reach a peer whose pod is running. Ignores peers with a fault of their own, which are unreachable regardless
/// of DNS.
fn unreached(observed: &ObservedEnsemble, sights: &[Sight<'_>], (read_at, words): &(Timestamp, LastWords)) -> Option<ServerFault> {
    let is_there = |sight: &Sight<'_>| is_long_out(&sight.member, *read_at) && own_fault(sight).is_none();
    let runs = |tried: &&Unreached| sights.iter().any(|sight| sight.member.myid == tried.myid && is_there(sight));
    let unreached: Vec<&Unreached> = words.unreached.iter().filter(runs).collect();
    let unresolved: Vec<String> = unreached.iter().filter(|tried| tried.address.is_none()).map(|tried| tried.host.clone()).collect();
    if !unresolved.is_empty() {
        return Some(ServerFault::HostsUnknown { hosts: unresolved });
    }
    let outdated = |tried: &&Unreached| {
        let member = observed.members.iter().find(|member| member.myid == tried.myid)?;
        let (address, ip) = (tried.address.clone()?, member.facts.as_ref()?.ip.as_deref()?);
        // A Service's address differs from the pod's by design.
        let is_pods_own = tried.host.split('.').next() == Some(member.names.host.as_str());
        let fault = ServerFault::AddressOutdated { myid: tried.myid, host: tried.host.clone(), address: address.clone() };
        (is_pods_own && address != ip).then_some(fault)
    };
    unreached.iter().find_map(outdated)
}

/// Returns whether the member's pod is running but has not served for a long time.
fn is_long_out(member: &Member, now: Timestamp) -> bool {
    let long = |at: Option<Timestamp>| at.is_some_and(|at| at.plus_ms(SETTLES_MS) < now);
    let has_pod = member.facts.as_ref().is_some_and(|facts| !facts.terminating && facts.phase == "Running");
    has_pod && !member.state.serves() && long(member.since)
}
