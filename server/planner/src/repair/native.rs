//! Plans the repair of Menagerie's own StatefulSets, after a template or settings change failed at
//! the first member.
//!
//! The last known good configuration is restored, and the non-serving pods are replaced all at
//! once.

use menagerie_model::{
    Member, MemberState,
    actions::{
        intent::Intent,
        repair::RepairFact,
        restart::PlannedPod,
        settings::{SettingChange, SettingsObject},
    },
    plan::{DiffLine, Guard, GuardFact, GuardOutcome, Plan, Step, setting_risk},
};

use super::{
    super::{
        configure,
        context::PlanContext,
        data_loss, guards,
        restart::{ELECTION_S, REJOIN_S},
        simulation::QuorumSimulation,
    },
    STUCK_REASONS, WRITE_S,
};
use crate::assemble;

/// The configuration to restore, read when the repair is planned.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RollbackTarget {
    /// The revision of the template.
    pub revision: Option<String>,
    /// The diff between the newest template and that revision.
    pub lines: Vec<DiffLine>,
    /// The settings to restore, each with its current value.
    pub settings: Vec<SettingChange>,
}

/// Returns whether a member is down with an unverified configuration.
pub(super) fn is_needed(cx: &PlanContext<'_>) -> bool {
    !cx.is_stopped() && stuck_members(cx).next().is_some()
}

/// Returns whether the template must be restored, as opposed to only replacing a pod of an older
/// revision.
pub fn needs_template_rollback(cx: &PlanContext<'_>) -> bool {
    cx.last_good.is_template_unverified(&cx.status.members) || never_ran(cx)
}

pub fn needs_settings_rollback(cx: &PlanContext<'_>) -> bool {
    cx.last_good.are_settings_unverified(&cx.status.members)
        && stuck_members(cx)
            .any(|member| cx.last_good.has_unverified_settings(&cx.status.members, member))
}

pub(super) fn plan(cx: &PlanContext<'_>, target: &RollbackTarget) -> Plan {
    let mut guards = preconditions(cx);
    if !is_needed(cx) {
        guards.push(Guard::blocks(RepairFact::NothingToRepair));
        return assemble(cx, Intent::Repair, guards, QuorumSimulation::new(cx).finish());
    }
    if needs_template_rollback(cx) {
        let fact =
            GuardFact::Repair(RepairFact::PreviousTemplate { revision: target.revision.clone() });
        guards.push(Guard {
            outcome: if target.revision.is_some() {
                GuardOutcome::Passes
            } else {
                GuardOutcome::Blocks
            },
            fact,
        });
    }
    guards.extend(
        stuck_members(cx)
            .filter(|member| member.votes())
            .map(|member| Guard::warns(GuardFact::VoterDown { myid: member.myid, cause: None })),
    );
    let mut sim = QuorumSimulation::new(cx);
    simulate(&mut sim, cx, target);
    assemble(cx, Intent::Repair, guards, sim.finish())
}

/// Returns the guards for a repair. No serving member is touched, so no minimum number of them is
/// required.
pub(super) fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let permissions = guards::missing_permissions(&cx.status.name, cx.missing);
    let stopped = cx.is_stopped().then(|| Guard::blocks(GuardFact::IsStopped { stopped: true }));
    // Only a comparison ends a difference, and that needs the leader which the repair brings back.
    let difference = if cx.status.leader.is_some() { guards::data_agrees(cx) } else { None };
    let all = [
        guards::managed_by_other(cx),
        permissions,
        stopped,
        difference,
        guards::no_other_operation(cx),
    ];
    all.into_iter().flatten().chain(data_loss::check_replaced_pods(cx, stuck_members(cx))).collect()
}

/// Returns the members that are down with an unverified template or unverified settings.
fn stuck_members<'a>(cx: &PlanContext<'a>) -> impl Iterator<Item = &'a Member> {
    let members = &cx.status.members;
    let last_good = cx.last_good;
    let never_ran = never_ran(cx);
    members.iter().filter(move |member| {
        let is_down = !member.state.is_serving()
            && !matches!(member.state, MemberState::Unknown | MemberState::Starting);
        let is_unverified = last_good.has_unverified_template(members, member)
            || last_good.has_unverified_settings(members, member)
            || never_ran;
        is_down && member.facts.is_some() && is_unverified
    })
}

/// Returns whether no container was ever created: every member's image is unavailable, and no good
/// revision is recorded.
fn never_ran(cx: &PlanContext<'_>) -> bool {
    let members = &cx.status.members;
    let no_image = |member: &Member| {
        let reason = member.facts.as_ref().and_then(|facts| facts.reason.as_deref());
        reason.is_some_and(|reason| STUCK_REASONS.contains(&reason) && reason != "CrashLoopBackOff")
    };
    cx.last_good.recorded.is_none() && !members.is_empty() && members.iter().all(no_image)
}

fn simulate(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, target: &RollbackTarget) {
    let object = format!("StatefulSet {}", cx.stateful_set);
    let namespace = &cx.status.name.namespace;
    if let Some(revision) = target.revision.clone()
        && needs_template_rollback(cx)
    {
        sim.push(Step::RestoreTemplate { object, revision }, WRITE_S);
        sim.record_write(
            format!("StatefulSet {namespace}/{}", cx.stateful_set),
            target.lines.clone(),
        );
    }
    // A setting that only allows more data keeps no member from starting, and clients may have used
    // it already.
    let changes: Vec<_> = target
        .settings
        .iter()
        .filter(|change| !setting_risk::endangers_data(change))
        .cloned()
        .collect();
    if !changes.is_empty()
        && let Some(object) = SettingsObject::for_ensemble(cx.status, cx.stateful_set)
    {
        let title = format!("{} {namespace}/{}", object.source.kind(), object.name);
        let lines = changes
            .iter()
            .flat_map(|change| configure::diff_lines(object.source, change))
            .collect();
        sim.push(Step::RestoreSettings { object, changes }, WRITE_S);
        sim.record_write(title, lines);
    }
    let pods: Vec<PlannedPod> = stuck_members(cx)
        .filter_map(|member| {
            Some(PlannedPod { pod: member.pod.clone(), uid: member.facts.as_ref()?.uid.clone() })
        })
        .collect();
    sim.push(Step::ReplacePods { pods: pods.clone() }, REJOIN_S);
    for planned in pods {
        sim.record_write(
            format!("Pod {namespace}/{}", planned.pod),
            DiffLine::deletion(&planned.uid),
        );
    }
    sim.serve_all(
        Step::AwaitServing { voters: cx.voters().count() as u16 },
        REJOIN_S + ELECTION_S + cx.pace.steady_s,
    );
}

#[cfg(test)]
mod tests;
