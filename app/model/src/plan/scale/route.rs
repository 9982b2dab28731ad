//! The steps of scaling, and the reasons for their order.

use super::{
    super::{DiffLine, Situation, Step, rehearsal::Rehearsal, situation::ordinal_of},
    HANDOVER_S, healed, member,
};
use crate::MyId;

/// Time from writing `spec.replicas` until the leader counts the new server as synced (measured: 3 to 9 s if the image is present).
const JOIN_S: u16 = 12;
/// Time for the members to agree on a `reconfig` (measured: 0.03 to 0.2 s, with no leader change unless the leader is removed).
const RECONFIG_S: u16 = 1;
/// Time for a pod to terminate.
const STOP_S: u16 = 4;
/// Time to delete a claim without a pod.
const DELETE_S: u16 = 2;

/// Returns the claims of former members that new members would reuse.
///
/// A server that starts on one fails with "My id N not in the peer list". A member that still has its vote keeps its claim.
pub(super) fn stale_claims(s: &Situation<'_>, to: u16) -> Vec<String> {
    let comes_back = |ordinal: u16| s.size.is_none() && s.voters().any(|voter| u16::from(voter.myid) == ordinal + 1);
    let in_the_way = |ordinal: u16| (s.status.replicas..to).contains(&ordinal) && !comes_back(ordinal);
    s.spare_claims().filter(|claim| ordinal_of(claim).is_some_and(in_the_way)).cloned().collect()
}

/// Adds steps that delete stale volumes, before any member can start on them.
pub(super) fn clear(thought: &mut Rehearsal, s: &Situation<'_>, stale: Vec<String>) {
    for claim in stale {
        delete_volume(thought, s, claim);
    }
}

/// Removes the votes that an operator left behind. This comes first, because they count towards the quorum but have no server.
pub(super) fn take_left_votes(thought: &mut Rehearsal, s: &Situation<'_>) {
    let left = healed::left_votes(s);
    take_votes(thought, s, &left);
    left.into_iter().for_each(|myid| thought.forget(myid));
}

/// Starts the new servers one by one without a vote, then promotes them all in one `reconfig`.
///
/// The number of voters stays odd, and an operation that stops halfway leaves the original voters.
pub(super) fn grow(thought: &mut Rehearsal, s: &Situation<'_>, to: u16) {
    let votes = |myid: MyId| member(s, myid).is_some_and(|member| member.votes());
    let all = (1..=to).filter_map(|id| MyId::try_from(id).ok());
    for myid in all.clone().filter(|myid| !votes(*myid) || u16::from(*myid) > s.status.replicas) {
        start(thought, s, myid);
    }
    let joiners: Vec<MyId> = all.filter(|myid| !votes(*myid)).collect();
    if let Some((first, also)) = joiners.split_first() {
        thought.give_votes(Step::GiveVote { myid: *first, also: also.to_vec() }, &joiners, RECONFIG_S);
        thought.writes("reconfig".into(), joiners.iter().map(|myid| DiffLine::Added(format!("server.{myid} participant"))).collect());
    }
}

/// Removes all votes in one `reconfig`, then each member's pod and volume. Goes from the highest ordinal down, as a StatefulSet does.
pub(super) fn shrink(thought: &mut Rehearsal, s: &Situation<'_>, to: u16) {
    let mut leaving: Vec<MyId> = s.status.members.iter().map(|member| member.myid).filter(|myid| u16::from(*myid) > to).collect();
    leaving.sort_unstable_by(|a, b| b.cmp(a));
    let voters: Vec<MyId> = leaving.iter().copied().filter(|myid| member(s, *myid).is_some_and(|member| member.votes())).collect();
    take_votes(thought, s, &voters);
    for myid in leaving {
        stop(thought, s, myid);
    }
}

/// Adds a step that starts a member. If an interrupted operation left it running without a vote, the step only waits for it.
fn start(thought: &mut Rehearsal, s: &Situation<'_>, myid: MyId) {
    let replicas = u16::from(myid);
    thought.start(Step::StartMember { myid, pod: pod(s, myid) }, myid, JOIN_S);
    if replicas > s.status.replicas {
        write_replicas(thought, s, replicas - 1, replicas);
    }
}

fn take_votes(thought: &mut Rehearsal, s: &Situation<'_>, voters: &[MyId]) {
    let Some((first, also)) = voters.split_first() else { return };
    let leads = s.leader().is_some_and(|leader| voters.contains(&leader));
    let about_s = if leads { RECONFIG_S + HANDOVER_S } else { RECONFIG_S };
    thought.take_votes(Step::TakeVote { myid: *first, leads, also: also.to_vec() }, voters, about_s);
    thought.writes("reconfig".into(), voters.iter().map(|myid| DiffLine::Removed(format!("server.{myid} participant"))).collect());
}

/// Adds steps that stop a member and delete its volumes. A member that was scaled away externally has no pod, and its volume is a spare
/// one.
fn stop(thought: &mut Rehearsal, s: &Situation<'_>, myid: MyId) {
    let replicas = u16::from(myid);
    let here = member(s, myid);
    if replicas <= s.status.replicas || here.is_some_and(|member| member.facts.is_some()) {
        thought.stop(Step::StopMember { myid, pod: pod(s, myid) }, myid, STOP_S);
    } else {
        thought.forget(myid);
    }
    if replicas <= s.status.replicas {
        write_replicas(thought, s, replicas, replicas - 1);
    }
    let volumes = here.and_then(|member| member.volume.as_ref()).into_iter().chain(s.spare_volumes_of(myid));
    clear(thought, s, volumes.map(|volume| volume.claim.clone()).collect());
}

fn delete_volume(thought: &mut Rehearsal, s: &Situation<'_>, claim: String) {
    let object = format!("PersistentVolumeClaim {}/{claim}", s.status.name.namespace);
    let line = DiffLine::Removed(format!("name: {claim}"));
    thought.quiet(Step::DeleteVolume { claim }, DELETE_S);
    thought.writes(object, vec![line]);
}

fn write_replicas(thought: &mut Rehearsal, s: &Situation<'_>, from: u16, to: u16) {
    let object = format!("StatefulSet {}/{}", s.status.name.namespace, s.stateful_set);
    let lines = vec![
        DiffLine::Same("spec:".into()),
        DiffLine::Removed(format!("  replicas: {from}")),
        DiffLine::Added(format!("  replicas: {to}")),
    ];
    thought.writes(object, lines);
}

/// Returns the name that the StatefulSet gives the member's pod.
fn pod(s: &Situation<'_>, myid: MyId) -> String {
    format!("{}-{}", s.stateful_set, myid.saturating_sub(1))
}
