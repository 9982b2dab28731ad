//! Plans a change of settings or of the pod template while no member serves, because the change may
//! be the cure.
//!
//! Only for Menagerie's own StatefulSets, whose pods no controller replaces.
//!
//! # Invariants
//!
//! - No other member gets the change before one has loaded its data with it, not even by a restart
//!   of its container.
//! - No pod that the quorum needs is deleted, even if the quorum comes back meanwhile.

use menagerie_model::{
    Health, Member, MemberState, ServerFault,
    actions::{
        ActionKind, intent::Intent, last_good::LastKnownGood, outage::OutageFact,
        restart::PlannedPod, settings::SettingChange,
    },
    ensemble::{server_fault::Cure, storage::Termination},
    kubernetes::node::Node,
    plan::{Guard, GuardFact, Plan, Step},
};

use super::{
    configure, context::PlanContext, data_loss, guards, pod_template, restart::rejoin_s,
    simulation::QuorumSimulation, start, stop,
};
use crate::assemble;

/// How long the quorum must have been lost without a curable cause. An election is shorter, so it
/// never counts as an outage.
const MIN_OUTAGE_MS: i64 = 20_000;

/// Returns whether the action, which otherwise needs running members, is possible while this
/// ensemble is stopped.
pub fn allows_while_stopped(cx: &PlanContext<'_>, action: ActionKind) -> bool {
    is_own(cx)
        && matches!(
            action,
            ActionKind::Configure | ActionKind::PodTemplate | ActionKind::ExpandVolumes
        )
}

/// Returns what blocks a change, given what blocks it in the ordinary way.
pub fn blocker(cx: &PlanContext<'_>, ordinary: Option<GuardFact>) -> Option<GuardFact> {
    if ordinary.is_some() && first_member(cx).is_some() {
        Guard::first_blocker(preconditions(cx))
    } else {
        ordinary
    }
}

/// Replaces a blocked plan for settings or for the pod template, if no member serves.
pub fn plan(cx: &PlanContext<'_>, ordinary: Plan, nodes: Option<&[Node]>) -> Plan {
    if ordinary.blocker().is_none() {
        return ordinary;
    }
    let Some(first) = first_member(cx) else { return ordinary };
    let mut sim = QuorumSimulation::new(cx);
    let mut guards = preconditions(cx);
    match &ordinary.intent {
        Intent::Configure { changes, later: false } => {
            guards.extend(configure::change_guards(cx, changes));
            simulate_settings(&mut sim, cx, first, changes);
        }
        Intent::PodTemplate { changes } => {
            guards.extend(pod_template::change_guards(cx, changes, nodes));
            if pod_template::simulate_write(&mut sim, cx, changes).is_some() {
                simulate_trial(&mut sim, cx, first);
            }
        }
        _ => return ordinary,
    }
    guards.push(Guard::warns(if cx.is_stopped() {
        OutageFact::Stopped
    } else {
        OutageFact::NoQuorum
    }));
    assemble(cx, ordinary.intent, guards, sim.finish())
}

/// Returns what keeps the operation from acting in this step.
pub fn step_blocker(cx: &PlanContext<'_>, step: &Step) -> Option<GuardFact> {
    let mut guards = Vec::from_iter(
        [guards::managed_by_other(cx), guards::missing_permissions(&cx.status.name, cx.missing)]
            .into_iter()
            .flatten(),
    );
    guards.extend(data_loss::guards(cx, Termination::Stop));
    // The trial ends by scaling its member away.
    if cx.is_stopped() {
        guards.extend(stop::check_volumes_retained(cx));
    }
    guards.extend(
        (cx.status.health == Health::Unknown || cx.status.is_stale())
            .then_some(Guard::blocks(GuardFact::StateUnknown)),
    );
    // `ReplacePods` skips the members that serve, so it may go on after the quorum is back.
    let has_ended = any_serves(cx) && !matches!(step, Step::ReplacePods { .. });
    guards.extend(has_ended.then_some(Guard::blocks(OutageFact::Ended)));
    Guard::first_blocker(guards)
}

/// Returns whether a pod other than `replaced` has the change and has loaded its data. A server
/// opens its client port only after that.
pub fn has_loaded(last_good: &LastKnownGood, member: &Member, replaced: Option<&str>) -> bool {
    let is_new = member
        .facts
        .as_ref()
        .is_some_and(|facts| Some(facts.uid.as_str()) != replaced && !facts.terminating);
    is_new && member.state.responds() && last_good.is_newest_in(member)
}

fn is_own(cx: &PlanContext<'_>) -> bool {
    cx.status.is_native() && cx.adoption.is_none()
}

fn any_serves(cx: &PlanContext<'_>) -> bool {
    cx.status.members.iter().any(|member| member.state.is_serving())
}

/// Returns the member that tries the change, or `None` if this isn't such an outage.
fn first_member<'a>(cx: &PlanContext<'a>) -> Option<&'a Member> {
    let status = cx.status;
    if !is_own(cx) {
        return None;
    }
    if let Some(stopped) = cx.stopped {
        // Scaling to one replica starts the first pod. With an empty volume, it would prove
        // nothing.
        return status.members.iter().find(|member| {
            status.position(member.myid) == 1 && start::has_volumes(member) && stopped.members > 0
        });
    }
    let is_curable = |member: &&Member| {
        matches!(
            status.fault_of(member.myid).map(ServerFault::cure),
            Some(Cure::Setting | Cure::Resources)
        )
    };
    let curable = status.members.iter().find(is_curable);
    // A missing pod would be created with the change, before its turn.
    let is_out = status.health == Health::NoQuorum
        && !any_serves(cx)
        && status.members.iter().all(|member| member.facts.is_some());
    if !is_out || curable.is_none() && status.since.plus_ms(MIN_OUTAGE_MS) > cx.now {
        return None;
    }
    curable.or_else(|| {
        status.members.iter().min_by_key(|member| {
            (status.fault_of(member.myid).is_some(), member.state != MemberState::Down)
        })
    })
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let mut guards = Vec::from_iter(step_blocker(cx, &Step::Recheck).map(Guard::blocks));
    guards.extend([guards::data_agrees(cx), guards::no_other_operation(cx)].into_iter().flatten());
    guards
}

fn simulate_settings(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    first: &Member,
    changes: &[SettingChange],
) {
    // Without other pods, nothing can read the settings early.
    let running = if cx.is_stopped() { None } else { planned_pod(first) };
    let Some(PlannedPod { pod, uid }) = running else {
        if configure::simulate_write(sim, cx, changes) {
            simulate_trial(sim, cx, first);
        }
        return;
    };
    if configure::simulate_write_by(sim, cx, changes, |object| {
        (Step::TrySettings { object, myid: first.myid, pod, uid }, rejoin_s(cx))
    }) {
        simulate_others(sim, cx, first);
    }
}

fn simulate_trial(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, first: &Member) {
    let myid = first.myid;
    if let Some(stopped) = cx.stopped {
        sim.push(
            Step::TryWhileStopped { myid, pod: first.pod.clone(), members: stopped.members },
            rejoin_s(cx),
        );
    } else if let Some(PlannedPod { pod, uid }) = planned_pod(first) {
        sim.push(Step::TryChange { myid, pod, uid }, rejoin_s(cx));
        simulate_others(sim, cx, first);
    }
}

fn planned_pod(member: &Member) -> Option<PlannedPod> {
    Some(PlannedPod { pod: member.pod.clone(), uid: member.facts.as_ref()?.uid.clone() })
}

fn simulate_others(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, first: &Member) {
    let pods: Vec<PlannedPod> = cx
        .status
        .members
        .iter()
        .filter(|member| member.myid != first.myid)
        .filter_map(planned_pod)
        .collect();
    if !pods.is_empty() {
        sim.push(Step::ReplacePods { pods }, cx.pace.steady_s);
    }
    sim.serve_all(Step::AwaitServing { voters: cx.voters().count() as u16 }, rejoin_s(cx));
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
}

#[cfg(test)]
mod tests;
