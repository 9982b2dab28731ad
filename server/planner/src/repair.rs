//! Plans the repair of a failed change, where the first member didn't start with it. Serving
//! members aren't touched.
//!
//! For Menagerie's own StatefulSets, the last known good template and settings are restored
//! (`native`).
//!
//! The pravega operator stops reconciling once it reports `UpgradeFailed`. The repair restores the
//! image, resets the operator's status and replaces the stuck pod, which Kubernetes doesn't do
//! itself (kubernetes#67250). An upgrade that only timed out is resumed.
//!
//! # Invariants
//!
//! - The template, image and settings to restore are those of the serving members.

mod native;

use std::collections::BTreeSet;

use menagerie_model::{
    MyId,
    actions::{intent::Intent, repair::RepairFact},
    ensemble::{driver::DriverKind, member::Member, operator_problem::OperatorProblem},
    kubernetes::image::split,
    plan::{DiffLine, Guard, GuardFact, GuardOutcome, Plan, Step},
};

use super::{
    context::PlanContext,
    data_loss, guards,
    restart::{ELECTION_S, rejoin_s},
    simulation::QuorumSimulation,
    upgrade::middleware_diff,
};
use crate::assemble;

pub use native::{RollbackTarget, needs_settings_rollback, needs_template_rollback};

/// Time to write the image.
const WRITE_S: u16 = 1;
/// The pravega operator reconciles every 30 s.
const RECONCILE_S: u16 = 30;
/// The kubelet's reasons for a container that won't start without intervention. `ErrImagePull`
/// appears briefly on every pull retry.
const STUCK_REASONS: [&str; 5] = [
    "ImagePullBackOff",
    "ErrImagePull",
    "InvalidImageName",
    "ErrImageNeverPull",
    "CrashLoopBackOff",
];

/// Plans a repair.
pub fn plan(cx: &PlanContext<'_>, target: &RollbackTarget) -> Plan {
    if cx.status.is_native() {
        return native::plan(cx, target);
    }
    let mut guards = preconditions(cx);
    guards.extend(guards::operator_problems(cx, OperatorProblem::blocks_repair));
    let mut sim = QuorumSimulation::new(cx);
    if !is_needed(cx) {
        guards.push(Guard::blocks(RepairFact::NothingToRepair));
    } else if let Some(image) = target_image(cx)
        && let Some(size) = cx.size
    {
        simulate(&mut sim, cx, &size.object, image);
    }
    assemble(cx, Intent::Repair, guards, sim.finish())
}

/// Returns the blocker for a repair in progress. Doesn't check that it is needed, because the
/// symptoms may be gone by then.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    let preconditions =
        if cx.status.is_native() { native::preconditions(cx) } else { preconditions(cx) };
    Guard::first_blocker(preconditions)
}

/// Returns whether a change has failed or is waiting for a pod that can't start. Such a pod can
/// remain after the operator stops reporting a problem.
pub fn is_needed(cx: &PlanContext<'_>) -> bool {
    match cx.status.driver {
        DriverKind::Pravega | DriverKind::OpenSaola => {
            let has_failed = cx
                .problems
                .iter()
                .any(|(problem, _)| matches!(problem, OperatorProblem::UpgradeFailed { .. }));
            has_failed || stuck_members(cx).any(cannot_start)
        }
        _ => cx.status.is_native() && native::is_needed(cx),
    }
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let permissions = guards::missing_permissions(&cx.status.name, cx.missing);
    let image = target_image(cx).map(str::to_owned);
    let outcome = if image.is_some() { GuardOutcome::Passes } else { GuardOutcome::Blocks };
    let image_guard =
        Guard { outcome, fact: GuardFact::Repair(RepairFact::PreviousImage { image }) };
    let tolerated: Vec<MyId> = stuck_members(cx).map(|member| member.myid).collect();
    let mut guards = Vec::new();
    guards.extend(guards::managed_by_other(cx));
    guards.extend(permissions);
    // A single-member ensemble has no leader while that member is down.
    if cx.voters().count() > 1 || tolerated.is_empty() {
        guards.extend(guards::one_leader(cx));
    }
    guards.extend(guards::data_agrees(cx));
    guards.push(image_guard);
    guards.extend(guards::no_other_operation(cx));
    guards.extend(data_loss::check_stuck_pods(cx));
    guards.extend(guards::voters_serve(cx, &tolerated));
    guards
}

/// Returns the image to continue with: the newest if no pod fails to start, and otherwise the
/// previous one.
fn target_image<'a>(cx: &PlanContext<'a>) -> Option<&'a str> {
    let rolls_back =
        cx.status.members.iter().any(|member| cannot_start(member) || has_crashed(member));
    match cx.status.image.as_deref() {
        Some(image) if !rolls_back => Some(image),
        _ => previous_image(cx),
    }
}

/// Returns the non-serving members whose image differs from that of the serving ones.
fn stuck_members<'a>(cx: &PlanContext<'a>) -> impl Iterator<Item = &'a Member> {
    let previous = previous_image(cx);
    cx.status.members.iter().filter(move |member| {
        let image = member.facts.as_ref().and_then(|facts| facts.image.as_deref());
        let has_other_image = previous.is_some() && image.is_some() && image != previous;
        !member.state.is_serving() && has_other_image
    })
}

fn cannot_start(member: &Member) -> bool {
    let reason = member.facts.as_ref().and_then(|facts| facts.reason.as_deref());
    reason.is_some_and(|reason| STUCK_REASONS.contains(&reason))
}

/// Detects a crash loop by its restart count, because Kubernetes reports the container as running
/// between crashes.
fn has_crashed(member: &Member) -> bool {
    !member.state.is_serving() && member.facts.as_ref().is_some_and(|facts| facts.restarts > 0)
}

/// Returns the one image that only serving members run. It is derived from the pods, not from a
/// request or stored state.
fn previous_image<'a>(cx: &PlanContext<'a>) -> Option<&'a str> {
    let mut serving = BTreeSet::new();
    let mut others = BTreeSet::new();
    for member in &cx.status.members {
        let image = member.facts.as_ref().and_then(|facts| facts.image.as_deref());
        if member.state.is_serving() {
            serving.extend(image);
        } else {
            others.extend(image);
        }
    }
    let mut good = serving.difference(&others);
    // With a single member, only the operator's object knows the previous image.
    let reported = if serving.is_empty() { cx.last_good.image.as_deref() } else { None };
    match (good.next(), good.next()) {
        (Some(&only), None) => Some(only),
        _ => reported,
    }
}

fn simulate(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, object: &str, image: &str) {
    let (kind, name) = object.split_once(' ').unwrap_or((object, ""));
    let title = format!("{kind} {}/{name}", cx.status.name.namespace);
    sim.push(Step::RestoreImage { object: object.to_owned(), image: image.to_owned() }, WRITE_S);
    let image_lines = if cx.status.driver == DriverKind::OpenSaola {
        middleware_diff(cx, image)
    } else {
        let (repository, tag) = split(image);
        vec![
            DiffLine::Same("spec:".into()),
            DiffLine::Same("  image:".into()),
            DiffLine::Added(format!("    repository: {repository}")),
            DiffLine::Added(format!("    tag: {tag}")),
        ]
    };
    sim.record_write(title, image_lines);
    // OpenSaola gives the `ZookeeperCluster` the name of its `Middleware`.
    sim.push(
        Step::ClearUpgrade { object: format!("ZookeeperCluster {name}"), image: image.to_owned() },
        RECONCILE_S,
    );
    let status = vec![
        DiffLine::Same("status:".into()),
        DiffLine::Same("  conditions:".into()),
        DiffLine::Added("    Error: \"False\"".into()),
        DiffLine::Added("    Upgrading: \"False\"".into()),
        DiffLine::Removed("  targetVersion".into()),
    ];
    sim.record_write(
        format!("ZookeeperCluster {}/{name}, status", cx.status.name.namespace),
        status,
    );
    for member in stuck_members(cx) {
        let Some(facts) =
            member.facts.as_deref().filter(|facts| facts.image.as_deref() != Some(image))
        else {
            continue;
        };
        let step = Step::RestartMember {
            myid: member.myid,
            pod: member.pod.clone(),
            uid: facts.uid.clone(),
            leads: false,
        };
        sim.restart(step, member.myid, rejoin_s(cx) + cx.pace.steady_s);
        sim.record_write(
            format!("Pod {}/{}", cx.status.name.namespace, member.pod),
            DiffLine::deletion(&facts.uid),
        );
    }
    sim.push(Step::AwaitServing { voters: cx.voters().count() as u16 }, RECONCILE_S + ELECTION_S);
}

#[cfg(test)]
mod tests;
