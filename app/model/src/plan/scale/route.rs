//! The way from one size to another, step by step. Which step comes when is argued here and nowhere else.

use super::{
    super::{DiffLine, Situation, Step, rehearsal::Rehearsal, situation::ordinal_of},
    HANDOVER_S, healed, member,
};
use crate::MyId;

/// From writing `spec.replicas` until the leader counts the new server as synced (measured: 3 to 9 s where the image is present).
const JOIN_S: u16 = 12;
/// A `reconfig` and the members' agreement on it (measured: 0.03 to 0.2 s, and no change of leader unless it is among those that leave).
const RECONFIG_S: u16 = 1;
/// Until a pod that was told to go is gone.
const STOP_S: u16 = 4;
/// Until a claim without a pod is gone.
const DELETE_S: u16 = 2;

/// Volumes of earlier members that lie where new ones will be made: a server that starts on one refuses with "My id N not in the peer list". Whoever
/// has its vote still comes back to its own.
pub(super) fn stale_claims(s: &Situation<'_>, to: u16) -> Vec<String> {
    let comes_back = |ordinal: u16| s.size.is_none() && s.voters().any(|voter| u16::from(voter.myid) == ordinal + 1);
    let in_the_way = |ordinal: u16| (s.status.replicas..to).contains(&ordinal) && !comes_back(ordinal);
    s.spare_claims().filter(|claim| ordinal_of(claim).is_some_and(in_the_way)).cloned().collect()
}

/// Takes stale volumes away before anything starts on them.
pub(super) fn clear(thought: &mut Rehearsal, s: &Situation<'_>, stale: Vec<String>) {
    for claim in stale {
        delete_volume(thought, s, claim);
    }
}

/// Takes the votes that an operator left behind, before anything else: they count for the quorum, and nobody serves for them.
pub(super) fn take_left_votes(thought: &mut Rehearsal, s: &Situation<'_>) {
    let left = healed::left_votes(s);
    take_votes(thought, s, &left);
    left.into_iter().for_each(|myid| thought.forget(myid));
}

/// Each new server joins without a vote, one after the other, and follows. Once all are there one `reconfig` gives them their votes, so that an odd
/// number of voters becomes another odd one, and an operation that ends on the way leaves the voters of before.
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

/// First all votes go, in one `reconfig`. Then the highest member's pod and its volume, as a StatefulSet takes away its highest ordinal, then the next.
pub(super) fn shrink(thought: &mut Rehearsal, s: &Situation<'_>, to: u16) {
    let mut leaving: Vec<MyId> = s.status.members.iter().map(|member| member.myid).filter(|myid| u16::from(*myid) > to).collect();
    leaving.sort_unstable_by(|a, b| b.cmp(a));
    let voters: Vec<MyId> = leaving.iter().copied().filter(|myid| member(s, *myid).is_some_and(|member| member.votes())).collect();
    take_votes(thought, s, &voters);
    for myid in leaving {
        stop(thought, s, myid);
    }
}

/// A member that already runs without a vote (an operation ended there) is still waited for: the step looks before it acts.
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

/// A member that somebody stopped beside us has no pod any more, and its volume is a spare one.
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

/// The pod of a member, by the StatefulSet's own rule.
fn pod(s: &Situation<'_>, myid: MyId) -> String {
    format!("{}-{}", s.stateful_set, myid.saturating_sub(1))
}
