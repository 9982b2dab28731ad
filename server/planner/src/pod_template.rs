//! Plans a pod template change: one object is written, then every pod is replaced.
//!
//! For its own StatefulSets, Menagerie replaces the pods, the leader last. An operator replaces
//! them from the highest ordinal down, regardless of the leader.
//!
//! # Invariants
//!
//! - A template that fits on no node takes down at most one member.

use menagerie_model::{
    Member, MyId,
    actions::{
        intent::Intent,
        pod_template::{PodChange, PodKey, PodObject, PodTemplateFact, PodTemplateSource},
    },
    ensemble::{heap, operator_problem::OperatorProblem, storage::Termination},
    kubernetes::node::Node,
    plan::{DiffLine, Guard, GuardFact, Plan, Step},
};

use super::{
    context::PlanContext,
    data_loss, guards,
    restart::{self, rejoin_s},
    rollback, scheduling,
    simulation::QuorumSimulation,
    upgrade::operator_pause,
};
use crate::assemble;

/// Time from writing the template until its controller has observed it.
const WRITE_S: u16 = 2;
/// An operator's status follows its StatefulSet every 30 s (pravega, measured: 31 s for three
/// members).
const OPERATOR_S: u16 = 30;

/// Plans a pod template change. `nodes` are the cluster's nodes, if they can be read.
pub fn plan(cx: &PlanContext<'_>, changes: &[PodChange], nodes: Option<&[Node]>) -> Plan {
    let mut guards = preconditions(cx);
    guards.extend(change_guards(cx, changes, nodes));
    let simulated = simulate(cx, changes).finish();
    assemble(cx, Intent::PodTemplate { changes: changes.to_vec() }, guards, simulated)
}

/// Checks the new values, whatever state the members are in.
pub(crate) fn change_guards(
    cx: &PlanContext<'_>,
    changes: &[PodChange],
    nodes: Option<&[Node]>,
) -> Vec<Guard> {
    let count = changes.len() as u16;
    let changed = GuardFact::PodTemplate(PodTemplateFact::PodTemplateChanged { count });
    let mut guards = vec![if count == 0 { Guard::blocks(changed) } else { Guard::passes(changed) }];
    guards.extend(check_heap(cx, changes));
    guards.extend(scheduling::check_template(cx, changes, nodes));
    guards
}

/// Returns the reason why the pod template can't be changed, if there is one.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx))
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let object = template_object(cx);
    let owner_rolls = object.as_ref().is_some_and(|object| object.source.rolls_automatically());
    let tolerated = tolerated_voters(cx, object.as_ref());
    let mut guards = vec![check_template_source(cx, object.as_ref())];
    guards.extend(rollback::common_guards(cx, &tolerated));
    let blocks =
        if owner_rolls { OperatorProblem::blocks_upgrade } else { OperatorProblem::blocks_restart };
    guards.extend(guards::operator_problems(cx, blocks));
    guards.extend(guards::voters_serve(cx, &tolerated));
    let waits_for_sync = !owner_rolls || cx.status.driver.members_promote_themselves();
    let termination =
        if waits_for_sync { Termination::Rolling } else { Termination::RollingOnReady };
    guards.extend(data_loss::guards(cx, termination));
    guards.extend(if owner_rolls { operator_pause(cx) } else { restart::writes_pause(cx) });
    guards
}

/// Checks that a lowered heap still fits the data, and blocks if the data alone would fill it.
/// Raising the heap is always safe.
fn check_heap(cx: &PlanContext<'_>, changes: &[PodChange]) -> Option<Guard> {
    let change = changes.iter().find(|change| change.key == PodKey::HeapMb)?;
    let heap_mb: u32 = change.after.as_ref()?.parse().ok()?;
    if let Some(before) = &change.before
        && before.parse::<u32>().is_ok_and(|before| heap_mb >= before)
    {
        return None;
    }
    let data_mb = heap::pressure(
        heap::tree_size(cx.status.data_size?, cx.status.znodes.unwrap_or_default()),
        heap_mb,
    )?;
    let fact = GuardFact::PodTemplate(PodTemplateFact::HeapPressure { data_mb, heap_mb });
    Some(if data_mb >= heap_mb { Guard::blocks(fact) } else { Guard::warns(fact) })
}

fn template_object(cx: &PlanContext<'_>) -> Option<PodObject> {
    PodObject::for_ensemble(cx.status, cx.stateful_set, cx.size)
}

fn check_template_source(cx: &PlanContext<'_>, object: Option<&PodObject>) -> Guard {
    let fact = GuardFact::PodTemplate(PodTemplateFact::PodTemplateSource {
        driver: cx.status.driver,
        object: object.map(PodObject::title),
    });
    if object.is_some() { Guard::passes(fact) } else { Guard::blocks(fact) }
}

/// Returns the non-serving voters that don't block, because a new template may fix them (an
/// unschedulable pod, for example).
///
/// If Menagerie replaces the pods, only a sole down voter qualifies: deleting it costs nothing, and
/// the others aren't touched until it serves. If the owner replaces them, all down voters qualify
/// as long as the quorum is safe. With ordered pod management, Kubernetes deletes no pod while any
/// is down.
fn tolerated_voters(cx: &PlanContext<'_>, object: Option<&PodObject>) -> Vec<MyId> {
    let down: Vec<&Member> = cx.voters().filter(|voter| !voter.state.is_serving()).collect();
    let are_tolerated = match object.map(|object| object.source) {
        // Kubernetes doesn't wait for a member that was scaled away, and no template brings it
        // back.
        Some(PodTemplateSource::Pravega | PodTemplateSource::OpenSaola)
            if cx.leader().is_some() =>
        {
            let desired: Vec<&Member> = down
                .iter()
                .copied()
                .filter(|voter| cx.status.position(voter.myid) <= cx.status.replicas)
                .collect();
            if desired.is_empty() {
                survives_one_loss(cx, |voter| voter.state.is_serving())
            } else {
                desired.iter().any(|voter| voter.facts.is_some())
            }
        }
        Some(PodTemplateSource::Stackable) if cx.leader().is_some() => {
            down.iter().all(|voter| voter.facts.is_some()) && survives_parallel_rollout(cx)
        }
        _ => rollback::sole_down_voter(cx).is_some(),
    };
    if are_tolerated { down.iter().map(|voter| voter.myid).collect() } else { Vec::new() }
}

/// Returns whether the voters that `up` selects keep a quorum after losing one more.
fn survives_one_loss(cx: &PlanContext<'_>, up: impl Fn(&Member) -> bool) -> bool {
    let up: Vec<MyId> = cx.voters().filter(|voter| up(voter)).map(|voter| voter.myid).collect();
    cx.status.votes().fault_tolerance(&up) > Some(0)
}

/// Returns whether the quorum survives a rollout with parallel pod management, which Stackable
/// uses.
///
/// Kubernetes starts with the highest ordinal and then deletes the next pod, even if others are
/// down.
fn survives_parallel_rollout(cx: &PlanContext<'_>) -> bool {
    let highest = cx.status.members.iter().map(|member| member.myid).max();
    survives_one_loss(cx, |voter| voter.state.is_serving() || Some(voter.myid) == highest)
}

fn simulate(cx: &PlanContext<'_>, changes: &[PodChange]) -> QuorumSimulation {
    let mut sim = QuorumSimulation::new(cx);
    let Some(object) = simulate_write(&mut sim, cx, changes) else { return sim };
    if object.source.rolls_automatically() {
        // Show the highest ordinal as restarting, because the operator starts there. The others
        // follow within the same step.
        let first = cx.status.members.iter().map(|member| member.myid).max().unwrap_or(1);
        let estimate_s = OPERATOR_S
            .saturating_add((cx.status.members.len() as u16).saturating_mul(rejoin_s(cx)));
        sim.restart(Step::AwaitPods { object }, first, estimate_s);
    } else {
        restart::simulate_all(&mut sim, cx);
    }
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
    sim
}

/// Adds the steps up to the write, and returns the object unless there is nothing to write.
pub(crate) fn simulate_write(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    changes: &[PodChange],
) -> Option<PodObject> {
    if changes.is_empty() {
        return None;
    }
    let object = template_object(cx)?;
    sim.push(Step::Recheck, 1);
    sim.push(Step::WritePodTemplate { object: object.clone() }, WRITE_S);
    sim.record_write(
        format!("{} {}/{}", object.source.kind(), cx.status.name.namespace, object.name),
        diff_lines(cx, &object, changes),
    );
    Some(object)
}

fn diff_lines(cx: &PlanContext<'_>, object: &PodObject, changes: &[PodChange]) -> Vec<DiffLine> {
    let mut lines = Vec::new();
    if !object.source.rolls_automatically() && !cx.update_strategy.is_on_delete() {
        lines.push(DiffLine::Removed(format!("updateStrategy.type: {}", cx.update_strategy)));
        lines.push(DiffLine::Added("updateStrategy.type: OnDelete".into()));
    }
    for change in changes {
        let path = object.source.path(change.key).unwrap_or_default();
        let (removed, added) = change.line_diff();
        lines.extend(removed.into_iter().map(|line| DiffLine::Removed(format!("{path}: {line}"))));
        lines.extend(added.into_iter().map(|line| DiffLine::Added(format!("{path}: {line}"))));
    }
    lines
}

#[cfg(test)]
mod tests;
