//! Plans a settings change.
//!
//! One object is written, then the members restart one by one, because they only read their
//! settings at startup. If the restart is deferred, only the object changes. Under Helm or GitOps
//! the user deploys the settings (`deployed`).

pub mod deployed;

use menagerie_model::{
    MyId,
    actions::{
        intent::Intent,
        settings::{SettingChange, SettingKey, SettingsFact, SettingsObject, SettingsSource},
    },
    ensemble::{
        driver::DriverKind, operator_problem::OperatorProblem, server_fault::Cure,
        storage::Termination,
    },
    plan::{DiffLine, Guard, GuardFact, Plan, Step, setting_risk::check as check_risk},
};

use super::{
    context::PlanContext, data_loss, deployment, guards, restart, rollback,
    simulation::QuorumSimulation,
};
use crate::assemble;

/// A ConfigMap is written immediately. An operator updates its own within one reconcile (measured:
/// under a second, and 30 s at most).
const CONFIG_MAP_WRITE_S: u16 = 2;
const OPERATOR_WRITE_S: u16 = 10;

/// Plans a settings change. With `later`, no member is restarted.
pub fn plan(cx: &PlanContext<'_>, changes: &[SettingChange], later: bool) -> Plan {
    let simulated = simulate(cx, changes, later).finish();
    assemble(
        cx,
        Intent::Configure { changes: changes.to_vec(), later },
        guards_for(cx, changes, later),
        simulated,
    )
}

fn guards_for(cx: &PlanContext<'_>, changes: &[SettingChange], later: bool) -> Vec<Guard> {
    let mut guards = preconditions(cx);
    guards.extend(change_guards(cx, changes));
    if later {
        guards.push(Guard::warns(SettingsFact::OldUntilRestart));
    } else {
        guards.extend(data_loss::guards(cx, Termination::Rolling));
        guards.extend(restart::writes_pause(cx));
    }
    guards
}

/// Checks the new values, whatever state the members are in.
pub(crate) fn change_guards(cx: &PlanContext<'_>, changes: &[SettingChange]) -> Vec<Guard> {
    check_changes(cx, changes)
        .into_iter()
        .chain(check_overridden(cx, changes))
        .chain(changes.iter().filter_map(check_risk))
        .collect()
}

/// Returns the reason why no settings can be changed, if there is one.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx))
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let is_curable =
        |myid: &MyId| cx.status.fault_of(*myid).is_some_and(|fault| fault.cure() == Cure::Setting);
    let curable = rollback::sole_down_voter(cx).map(|voter| voter.myid).filter(is_curable);
    let tolerated = curable.map_or_else(|| rollback::tolerated_voters(cx), |myid| vec![myid]);
    let mut guards = Vec::from_iter(if deployed::applies(cx) {
        deployment::check_strategy(cx)
    } else {
        Some(check_settings_source(cx))
    });
    guards.extend(rollback::common_guards(cx, &tolerated));
    guards.extend(guards::operator_problems(cx, OperatorProblem::blocks_settings));
    guards.extend(guards::voters_serve(cx, &tolerated));
    guards
}

/// Blocks if the settings are managed elsewhere, where Menagerie's values would be reverted or
/// ignored.
fn check_settings_source(cx: &PlanContext<'_>) -> Guard {
    let object =
        SettingsObject::for_ensemble(cx.status, cx.stateful_set).map(|object| object.title());
    match object {
        Some(_) => Guard::passes(SettingsFact::SettingsSource { driver: cx.status.driver, object }),
        None => Guard::blocks(SettingsFact::SettingsSource { driver: cx.status.driver, object }),
    }
}

fn check_changes(cx: &PlanContext<'_>, changes: &[SettingChange]) -> Vec<Guard> {
    if changes.is_empty() {
        return vec![Guard::blocks(SettingsFact::SettingsChanged { count: 0 })];
    }
    let mut guards =
        vec![Guard::passes(SettingsFact::SettingsChanged { count: changes.len() as u16 })];
    if changes.iter().any(|change| change.key == SettingKey::TickTime) {
        // The pravega operator writes minSessionTimeout and maxSessionTimeout only when the object
        // is created, also under OpenSaola.
        let is_stateful_set = cx.status.driver == DriverKind::StatefulSet;
        guards.push(Guard::warns(if is_stateful_set {
            GuardFact::Settings(SettingsFact::TickTimeChanges)
        } else {
            GuardFact::Settings(SettingsFact::SessionLimitsStay)
        }));
    }
    guards
}

/// Blocks enabling ACL checks under the upstream pravega operator, which always sets `skipACL`.
///
/// The operator in OpenSaola's package honours the setting. Its objects have no `PodsReady`
/// condition.
fn check_overridden(cx: &PlanContext<'_>, changes: &[SettingChange]) -> Option<Guard> {
    let cluster =
        cx.status.chain.iter().find(|layer| layer.kind == SettingsSource::Pravega.kind())?;
    let is_upstream = cluster.conditions.iter().any(|condition| condition.kind == "PodsReady");
    let change = changes.iter().find(|change| {
        change.key == SettingKey::SkipAcl
            && change.desired_value(SettingsSource::OpenSaola) != Some("yes")
    })?;
    let object = format!("{} {}", cluster.kind, cluster.name);
    is_upstream.then(|| Guard::blocks(SettingsFact::SettingOverridden { object, key: change.key }))
}

fn simulate(cx: &PlanContext<'_>, changes: &[SettingChange], later: bool) -> QuorumSimulation {
    let mut sim = QuorumSimulation::new(cx);
    if simulate_write(&mut sim, cx, changes) && !later {
        restart::simulate_all(&mut sim, cx);
        sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
    }
    sim
}

/// Adds the steps up to the write, and returns whether there is anything to write.
pub(crate) fn simulate_write(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    changes: &[SettingChange],
) -> bool {
    simulate_write_by(sim, cx, changes, |object| {
        let estimate_s = if object.source == SettingsSource::ConfigMap {
            CONFIG_MAP_WRITE_S
        } else {
            OPERATOR_WRITE_S
        };
        (Step::WriteSettings { object }, estimate_s)
    })
}

/// Like [`simulate_write`]. `step` returns the step that writes, and its typical duration.
pub(crate) fn simulate_write_by(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    changes: &[SettingChange],
    step: impl FnOnce(SettingsObject) -> (Step, u16),
) -> bool {
    if changes.is_empty() {
        return false;
    }
    let Some(object) = SettingsObject::for_ensemble(cx.status, cx.stateful_set) else {
        return false;
    };
    sim.push(Step::Recheck, 1);
    let source = object.source;
    let title = format!("{} {}/{}", source.kind(), cx.status.name.namespace, object.name);
    let (step, estimate_s) = step(object);
    sim.push(step, estimate_s);
    sim.record_write(title, changes.iter().flat_map(|change| diff_lines(source, change)).collect());
    true
}

/// Returns the diff that a change makes in the settings object.
pub(crate) fn diff_lines(source: SettingsSource, change: &SettingChange) -> Vec<DiffLine> {
    let before =
        change.before.as_deref().map(|value| DiffLine::Removed(source.line(change.key, value)));
    let after =
        change.desired_value(source).map(|value| DiffLine::Added(source.line(change.key, value)));
    before.into_iter().chain(after).collect()
}

#[cfg(test)]
mod tests;
