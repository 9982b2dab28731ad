//! Causes that a server states itself, in its log or by its exit code.

use menagerie_core::observed::{ObservedEnsemble, ObservedMember, Sign};
use menagerie_model::{
    Member, ServerFault,
    ensemble::explanation::{Clue, ClueSource},
};

use super::{Cause, MemberView, Scene, network::is_stuck, scene::SURVIVAL_MS};

/// By then, the log of a member that is out of service has been read.
const LOG_READ_MS: i64 = 25_000;

pub fn fault(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let member = &view.member;
    let (sighting, fault) = scene.logged_fault(view)?;
    if scene.has_outlived(member, sighting.at) || !is_settled(scene, member, fault) {
        return None;
    }
    let mut clues = vec![sighting.to_clue(member.myid)];
    let fault = match fault {
        ServerFault::EpochAhead => compare_with_leader(scene, view, &mut clues),
        fault => with_volume(detect_swapped_id(fault.clone(), scene.observed, member), member),
    };
    Some(Cause::new(view, fault, clues))
}

/// Maps the exit codes that are specific to ZooKeeper, and can't come from a shell. Code 3 has
/// several causes, so it is left to the log.
pub fn exit_code(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let member = &view.member;
    let facts = member.facts.as_ref()?;
    let has_just_started = facts.started_at.is_some_and(|at| at.plus_ms(SURVIVAL_MS) > scene.now);
    let code = if has_just_started && !member.state.responds() {
        facts.last_exit_code.or(facts.exit_code)?
    } else {
        facts.exit_code?
    };
    let fault = match code {
        4 => ServerFault::AdminPortTaken,
        14 => ServerFault::CannotListen { address: None },
        _ => return None,
    };
    // The log says more, so the code counts only once the log has had its turn.
    let at = member.since?;
    if !member.is_out_for(LOG_READ_MS, scene.now)
        || scene.has_outlived(member, at)
        || !is_settled(scene, member, &fault)
    {
        return None;
    }
    Some(Cause::new(
        view,
        fault,
        [Clue {
            myid: member.myid,
            at,
            source: ClueSource::Pod,
            text: format!("exitCode: {code}"),
        }],
    ))
}

fn is_settled(scene: &Scene<'_>, member: &Member, fault: &ServerFault) -> bool {
    !fault.may_be_transient() || is_stuck(member, scene.now)
}

/// Tells whether a member with a later epoch may also have later writes.
fn compare_with_leader(
    scene: &Scene<'_>,
    view: &MemberView<'_>,
    clues: &mut Vec<Clue>,
) -> ServerFault {
    let myid = view.member.myid;
    let own = view.find_sign(|sign| match sign {
        Sign::LastZxid(zxid) => Some(*zxid),
        _ => None,
    });
    let leader = scene.leader.and_then(|leader| Some((leader.myid, leader.current_srvr()?)));
    clues.extend(own.map(|(sighting, _)| sighting.to_clue(myid)));
    clues.extend(leader.map(|(myid, srvr)| Clue {
        myid,
        at: srvr.at,
        source: ClueSource::Poll,
        text: format!("Zxid: {}", srvr.value.zxid),
    }));
    clues.extend(
        view.sightings()
            .find(|sighting| matches!(sighting.sign, Sign::AcceptedEpoch(_)))
            .map(|sighting| sighting.to_clue(myid)),
    );
    match (own, leader) {
        (Some((_, zxid)), Some((_, srvr))) if zxid <= srvr.value.zxid => {
            ServerFault::EpochNeverBegan
        }
        _ => ServerFault::EpochAhead,
    }
}

/// Reports swapped IDs if the address that a member can't listen on belongs to another member.
fn detect_swapped_id(
    fault: ServerFault,
    observed: &ObservedEnsemble,
    member: &Member,
) -> ServerFault {
    let ServerFault::CannotListen { address: Some(address) } = &fault else { return fault };
    let host = address.rsplit_once(':').map_or(address.as_str(), |(host, _)| host);
    let is_peer_address =
        observed.members.iter().any(|other| other.pod != member.pod && has_host(other, host));
    if is_peer_address {
        ServerFault::IdAddressMismatch { address: Some(address.clone()) }
    } else {
        fault
    }
}

fn has_host(member: &ObservedMember, host: &str) -> bool {
    let name = host.split('.').next().unwrap_or_default();
    let ip = member.facts.as_ref().and_then(|facts| facts.ip.as_deref());
    member.names.host == name
        || member.names.services.iter().any(|service| service == name)
        || ip == Some(host)
}

fn with_volume(fault: ServerFault, member: &Member) -> ServerFault {
    let ServerFault::DiskFull { .. } = fault else { return fault };
    let label = member.volume.as_ref().map(|volume| match &volume.size {
        Some(size) => format!("{} ({size})", volume.claim),
        None => volume.claim.clone(),
    });
    ServerFault::DiskFull { volumes: label.into_iter().collect() }
}
