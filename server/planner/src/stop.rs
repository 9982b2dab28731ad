//! Plans a stop, which scales to zero and retains every volume, so that a start restores the same
//! voters and data.
//!
//! A broken ensemble can be stopped, so member health isn't checked.
//!
//! # Invariants
//!
//! - A stop is blocked if data would be lost with the pods.

use menagerie_model::{
    MyId, VoterState,
    actions::{intent::Intent, size::ScaleFact, stop::StopFact},
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        operator_problem::OperatorProblem,
        storage::Termination,
    },
    plan::{DiffLine, Guard, GuardFact, Plan, Step},
};

use super::{context::PlanContext, data_loss, guards, rollback, simulation::QuorumSimulation};
use crate::assemble;

/// Time from the write until the last pod is gone. Kubernetes stops all pods at once, and a server
/// exits within half a second.
const TERMINATE_S: u16 = 15;

/// Plans a stop.
pub fn plan(cx: &PlanContext<'_>) -> Plan {
    let mut guards = preconditions(cx);
    let mut sim = QuorumSimulation::new(cx);
    guards.push(Guard::warns(StopFact::OutageUntilStart));
    guards.extend(guards::clients(cx));
    if is_supported(cx) && !cx.is_stopped() {
        guards.extend(data_loss::retained_volumes(cx, &guards));
        let members = members_to_start(cx);
        sim.set_all(
            Step::StopAll { object: object_title(cx), members },
            VoterState::Stopped,
            TERMINATE_S,
        );
        sim.record_write(qualified_title(cx), diff_lines(cx, true, members));
    }
    assemble(cx, Intent::Stop, guards, sim.finish())
}

/// Returns the reason why the ensemble can't be stopped, if there is one.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx))
}

/// Returns whether the ensemble can be stopped without losing data.
///
/// Menagerie's own StatefulSets keep the server list on their volumes, and Stackable has
/// `clusterOperation`. The pravega operator can't scale below one, and the behaviour of third-party
/// StatefulSets varies.
pub(crate) fn is_supported(cx: &PlanContext<'_>) -> bool {
    match cx.status.driver {
        DriverKind::StatefulSet => cx.status.scaling == ScalingMethod::Menagerie,
        DriverKind::Stackable => true,
        DriverKind::OpenSaola
        | DriverKind::Pravega
        | DriverKind::Foreign
        | DriverKind::Address
        | DriverKind::Tenant => false,
    }
}

/// Blocks a stop or a start that the driver doesn't support.
pub(crate) fn check_supported(cx: &PlanContext<'_>) -> Option<Guard> {
    let is_unsupported = !is_supported(cx) && !cx.is_foreign();
    is_unsupported.then(|| Guard::blocks(StopFact::StopUnsupported { driver: cx.status.driver }))
}

/// Returns the object to write, as `Kind name`.
pub(crate) fn object_title(cx: &PlanContext<'_>) -> String {
    match cx.size {
        Some(size) => size.object.clone(),
        None => format!("StatefulSet {}", cx.stateful_set),
    }
}

/// Returns the object to write, as `Kind namespace/name`.
pub(crate) fn qualified_title(cx: &PlanContext<'_>) -> String {
    let object = object_title(cx);
    let (kind, name) = object.split_once(' ').unwrap_or((object.as_str(), ""));
    format!("{kind} {}/{name}", cx.status.name.namespace)
}

/// Returns the diff for a stop or a start. The size declared in an operator's object doesn't
/// change.
pub(crate) fn diff_lines(cx: &PlanContext<'_>, stop: bool, members: u16) -> Vec<DiffLine> {
    let (from, to) = if stop { (cx.status.replicas, 0) } else { (0, members) };
    if cx.size.is_some() {
        let flag = DiffLine::Added(format!("    stopped: {stop}"));
        return vec![
            DiffLine::Same("spec:".into()),
            DiffLine::Same("  clusterOperation:".into()),
            flag,
        ];
    }
    let annotation = format!("    menagerie.dev/stopped-members: \"{members}\"");
    let annotation = if stop { DiffLine::Added(annotation) } else { DiffLine::Removed(annotation) };
    vec![
        DiffLine::Same("metadata:".into()),
        DiffLine::Same("  annotations:".into()),
        annotation,
        DiffLine::Same("spec:".into()),
        DiffLine::Removed(format!("  replicas: {from}")),
        DiffLine::Added(format!("  replicas: {to}")),
    ]
}

/// Returns the number of members that a later start restores.
///
/// Scaling down outside Menagerie removes no votes, so the voters beyond the replicas are included,
/// up to the first whose volume is gone.
fn members_to_start(cx: &PlanContext<'_>) -> u16 {
    let replicas = cx.status.replicas;
    if cx.size.is_some() {
        return replicas;
    }
    (replicas + 1..).take_while(|position| will_rejoin(cx, *position)).last().unwrap_or(replicas)
}

fn will_rejoin(cx: &PlanContext<'_>, position: u16) -> bool {
    let Some(voter) = cx.voters().find(|voter| cx.status.position(voter.myid) == position) else {
        return false;
    };
    voter.volume.iter().chain(cx.spare_volumes_of(voter.myid)).any(|volume| !volume.deleting)
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let mut guards = Vec::new();
    guards.extend(guards::managed_by_other(cx));
    guards.extend(check_supported(cx));
    guards.extend(guards::missing_permissions(&cx.status.name, cx.missing));
    if cx.is_stopped() {
        guards.push(Guard::blocks(GuardFact::IsStopped { stopped: true }));
    }
    guards.extend(guards::no_other_operation(cx));
    if is_supported(cx) && !cx.is_stopped() {
        guards.extend(guards::operator_problems(cx, OperatorProblem::blocks_stop));
        guards.extend(data_loss::guards(cx, Termination::Stop));
        guards.extend(check_volumes_retained(cx));
        guards.extend(check_all_vote(cx));
        guards.extend(rollback::check_unverified(cx));
    }
    guards
}

pub(crate) fn check_volumes_retained(cx: &PlanContext<'_>) -> Option<Guard> {
    cx.deletes_volumes_on_scale
        .map(|object| Guard::blocks(StopFact::VolumesDeletedOnScale { object: object.to_owned() }))
}

/// Blocks if a member is neither a voter nor an observer. All members start at once, and one that
/// was joining or leaving would have a different server list.
fn check_all_vote(cx: &PlanContext<'_>) -> Option<Guard> {
    let members: Vec<MyId> = cx
        .status
        .members
        .iter()
        .filter(|member| !member.votes() && !cx.observers.contains(&member.myid))
        .map(|member| member.myid)
        .collect();
    (!members.is_empty()).then(|| Guard::blocks(ScaleFact::MembersWithoutVote { members }))
}

#[cfg(test)]
mod tests;
