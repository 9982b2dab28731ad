//! The steps of scaling, and the reasons for their order.

use menagerie_model::{
    MyId,
    ensemble::storage::claim_ordinal,
    plan::{DiffLine, Step},
};

use super::{
    super::{context::PlanContext, replace, simulation::QuorumSimulation},
    HANDOVER_S, find_member, recovery,
};

/// Time from writing `spec.replicas` until the leader counts the new server as synced (measured: 3
/// to 9 s if the image is present).
const JOIN_S: u16 = 12;
/// Time for the members to agree on a `reconfig` (measured: 0.03 to 0.2 s, with no leader change
/// unless the leader is removed).
const RECONFIG_S: u16 = 1;
/// Time for a pod to terminate.
const STOP_S: u16 = 4;
/// Time to delete a claim without a pod.
const DELETE_S: u16 = 2;

/// Returns the claims of former members that new members would reuse.
///
/// A server that starts on one fails with "My id N not in the peer list". A member that still has
/// its vote keeps its claim.
pub(super) fn stale_claims(cx: &PlanContext<'_>, to: u16) -> Vec<String> {
    let mut stale = Vec::new();
    for claim in cx.spare_claims() {
        if let Some(ordinal) = claim_ordinal(claim)
            && (cx.status.replicas..to).contains(&ordinal)
            && !will_rejoin(cx, ordinal)
        {
            stale.push(claim.clone());
        }
    }
    stale
}

fn will_rejoin(cx: &PlanContext<'_>, ordinal: u16) -> bool {
    cx.size.is_none() && cx.voters().any(|voter| cx.status.position(voter.myid) == ordinal + 1)
}

fn is_voter(cx: &PlanContext<'_>, myid: MyId) -> bool {
    find_member(cx, myid).is_some_and(|member| member.votes())
}

/// Adds steps that delete stale volumes, before any member can start on them.
pub(super) fn delete_volumes(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, stale: Vec<String>) {
    for claim in stale {
        delete_volume(sim, cx, claim);
    }
}

/// Removes the votes that an operator left behind. This comes first, because they count towards the
/// quorum but have no server.
pub(super) fn remove_orphaned_votes(sim: &mut QuorumSimulation, cx: &PlanContext<'_>) {
    let orphaned = recovery::orphaned_votes(cx);
    take_votes(sim, cx, &orphaned);
    for myid in orphaned {
        sim.forget(myid);
    }
}

/// Starts servers without a vote until there are `members`, then promotes the first `to` in one
/// `reconfig`.
///
/// The number of voters stays odd, and an operation that stops halfway leaves the original voters.
pub(super) fn grow(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    to: u16,
    members: u16,
    observers: &[MyId],
) {
    let all = (1..=members).filter_map(|position| cx.status.id_at(position));
    for myid in all.clone() {
        let has_role = is_voter(cx, myid) || observers.contains(&myid);
        if !has_role || cx.status.position(myid) > cx.status.replicas {
            start(sim, cx, myid);
        }
    }
    let joiners: Vec<MyId> = all.take(to.into()).filter(|myid| !is_voter(cx, *myid)).collect();
    if let Some((first, rest)) = joiners.split_first() {
        sim.give_votes(
            Step::GiveVote { myid: *first, others: rest.to_vec() },
            &joiners,
            RECONFIG_S,
        );
        sim.record_write(
            "reconfig".into(),
            joiners
                .iter()
                .map(|myid| DiffLine::Added(format!("server.{myid} participant")))
                .collect(),
        );
    }
}

/// Removes the votes of all members after the first `to`, in one `reconfig`.
pub(super) fn demote(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, to: u16) {
    let mut voters = members_after(cx, to);
    voters.retain(|myid| is_voter(cx, *myid));
    take_votes(sim, cx, &voters);
}

/// Removes the pod and volume of each member after the first `members`.
pub(super) fn shrink(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, members: u16) {
    for myid in members_after(cx, members) {
        stop(sim, cx, myid);
    }
}

/// Goes from the highest ordinal down, as a StatefulSet does.
fn members_after(cx: &PlanContext<'_>, count: u16) -> Vec<MyId> {
    let mut later: Vec<MyId> = cx
        .status
        .members
        .iter()
        .map(|member| member.myid)
        .filter(|myid| cx.status.position(*myid) > count)
        .collect();
    later.sort_unstable_by(|a, b| b.cmp(a));
    later
}

/// Adds a step that starts a member. If an interrupted operation left it running without a vote,
/// the step only waits for it.
fn start(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, myid: MyId) {
    let replicas = cx.status.position(myid);
    sim.start(Step::StartMember { myid, pod: pod_name(cx, myid) }, myid, JOIN_S);
    if replicas > cx.status.replicas {
        write_replicas(sim, cx, replicas - 1, replicas);
    }
}

fn take_votes(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, voters: &[MyId]) {
    let Some((first, rest)) = voters.split_first() else { return };
    let leads = cx.leader().is_some_and(|leader| voters.contains(&leader));
    let estimate_s = if leads { RECONFIG_S + HANDOVER_S } else { RECONFIG_S };
    sim.take_votes(
        Step::TakeVote { myid: *first, leads, others: rest.to_vec() },
        voters,
        estimate_s,
    );
    sim.record_write(
        "reconfig".into(),
        voters.iter().map(|myid| DiffLine::Removed(format!("server.{myid} participant"))).collect(),
    );
}

/// Adds steps that stop a member and delete its volumes. A member that was scaled away externally
/// has no pod, and its volume is a spare one.
fn stop(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, myid: MyId) {
    let replicas = cx.status.position(myid);
    let existing = find_member(cx, myid);
    if replicas <= cx.status.replicas || existing.is_some_and(|member| member.facts.is_some()) {
        sim.stop(Step::StopMember { myid, pod: pod_name(cx, myid) }, myid, STOP_S);
    } else {
        sim.forget(myid);
    }
    if replicas <= cx.status.replicas {
        write_replicas(sim, cx, replicas, replicas - 1);
    }
    let volumes = existing
        .and_then(|member| member.volume.as_ref())
        .into_iter()
        .chain(cx.spare_volumes_of(myid));
    let mut claims: Vec<String> = volumes.map(|volume| volume.claim.clone()).collect();
    if let Some(log) = existing.and_then(replace::log_claim)
        && !claims.contains(log)
    {
        claims.push(log.clone());
    }
    delete_volumes(sim, cx, claims);
}

fn delete_volume(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, claim: String) {
    let object = format!("PersistentVolumeClaim {}/{claim}", cx.status.name.namespace);
    let line = DiffLine::Removed(format!("name: {claim}"));
    sim.push(Step::DeleteVolume { claim }, DELETE_S);
    sim.record_write(object, vec![line]);
}

fn write_replicas(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, from: u16, to: u16) {
    let object = format!("StatefulSet {}/{}", cx.status.name.namespace, cx.stateful_set);
    let lines = vec![
        DiffLine::Same("spec:".into()),
        DiffLine::Removed(format!("  replicas: {from}")),
        DiffLine::Added(format!("  replicas: {to}")),
    ];
    sim.record_write(object, lines);
}

/// Returns the name that the StatefulSet gives the member's pod.
fn pod_name(cx: &PlanContext<'_>, myid: MyId) -> String {
    format!("{}-{}", cx.stateful_set, cx.status.position(myid).saturating_sub(1))
}
