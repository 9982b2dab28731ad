//! The steps and limits of scaling through an operator.
//!
//! The size changes by one member at a time, and each write waits until the member votes and the
//! operator has caught up. The pravega operator deletes the volumes of running pods if the size
//! changes too quickly.

use menagerie_model::{
    MyId,
    actions::size::{ScaleFact, StaticListRisk},
    ensemble::driver::{DriverKind, OwnerSize},
    plan::{DiffLine, Guard, Step},
};

use super::{
    super::{context::PlanContext, simulation::QuorumSimulation},
    find_member,
};

/// The stop hook of pravega's image waits 30 s for clients, and then needs more time to give up the
/// vote.
const MIN_GRACE_S: u32 = 60;

/// Time from writing the size until the operator's status shows it (measured: 31 s for pravega,
/// which updates its status every 30 s; 64 s through OpenSaola with its default probes).
const GROW_S: u16 = 35;
/// The equivalent for scaling down, where a member waits half a minute for its clients before it
/// gives up its vote.
const SHRINK_S: u16 = 70;

pub(super) fn simulate(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    size: &OwnerSize,
    to: u16,
) {
    let Some(from) = size.declared else { return };
    // Two voters tolerate no failure, so go from one to three in a single write. The operator still
    // adds them one by one.
    let first_increment = if from == 1 && to > 2 { 2 } else { 1 };
    let mut current = from;
    while current < to {
        let next = if current == from { current + first_increment } else { current + 1 };
        grow(sim, cx, size, current, next);
        current = next;
    }
    while current > to {
        shrink(sim, cx, size, current);
        current -= 1;
    }
}

fn grow(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, size: &OwnerSize, from: u16, to: u16) {
    let joiners: Vec<MyId> = (from + 1..=to).collect();
    let Some(last) = joiners.last() else { return };
    sim.join(
        Step::GrowByOwner { object: size.object.clone(), myid: *last, members: to },
        &joiners,
        GROW_S,
    );
    record_size_write(sim, cx, size, from, to);
}

fn shrink(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, size: &OwnerSize, from: u16) {
    // The last member's ID is the size.
    let myid = from;
    let pod = find_member(cx, myid).map_or_else(
        || format!("{}-{}", cx.stateful_set, myid.saturating_sub(1)),
        |member| member.pod.clone(),
    );
    let step = Step::ShrinkByOwner { object: size.object.clone(), myid, pod, members: from - 1 };
    sim.leave(step, myid, SHRINK_S);
    record_size_write(sim, cx, size, from, from - 1);
}

fn record_size_write(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    size: &OwnerSize,
    from: u16,
    to: u16,
) {
    let (kind, name) = size.object.split_once(' ').unwrap_or((size.object.as_str(), ""));
    let (last, parents) = size
        .path
        .split_last()
        .map_or(("replicas", &[][..]), |(last, parents)| (last.as_str(), parents));
    let mut lines: Vec<DiffLine> = parents
        .iter()
        .enumerate()
        .map(|(depth, key)| DiffLine::Same(format!("{}{key}:", "  ".repeat(depth))))
        .collect();
    let indent = "  ".repeat(parents.len());
    lines.push(DiffLine::Removed(format!("{indent}{last}: {from}")));
    lines.push(DiffLine::Added(format!("{indent}{last}: {to}")));
    sim.record_write(format!("{kind} {}/{name}", cx.status.name.namespace), lines);
}

/// Blocks scaling under the Stackable operator, which gives each member a full server list that is
/// only read at startup.
pub(super) fn check_static_lists(cx: &PlanContext<'_>) -> Option<Guard> {
    let size = cx.size.filter(|size| size.driver == DriverKind::Stackable)?;
    let reason = match size.declared {
        Some(1) => StaticListRisk::FromOne,
        _ if cx.membership.restarts_on_list_change => StaticListRisk::Differing,
        _ => StaticListRisk::NotRead,
    };
    Some(Guard::blocks(ScaleFact::ListsStatic {
        object: size.object.clone(),
        stateful_set: cx.stateful_set.to_owned(),
        reason,
    }))
}

/// Warns if a member would be killed before it gives up its vote. The vote must then be removed
/// afterwards, and counts as a down voter until then.
pub(super) fn check_grace_period(cx: &PlanContext<'_>, size: &OwnerSize, to: u16) -> Option<Guard> {
    size.declared.filter(|from| to < *from)?;
    let seconds = cx.membership.grace_s.filter(|seconds| *seconds < MIN_GRACE_S)?;
    cx.status.clients.filter(|clients| *clients > 0)?;
    let prefix = if size.driver == DriverKind::OpenSaola { "spec.parameters" } else { "spec" };
    let field = format!("{prefix}.pod.terminationGracePeriodSeconds");
    Some(Guard::warns(ScaleFact::GracePeriodTooShort {
        object: size.object.clone(),
        field,
        seconds,
    }))
}
