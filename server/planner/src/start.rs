//! Plans a start. The size from before the stop is restored, and each member finds the voter list
//! and its data on its own volume.
//!
//! # Invariants
//!
//! - Nothing starts without the volumes of a majority.

use menagerie_model::{
    Member, MyId, Quorum, VoterState,
    actions::{
        intent::Intent,
        outage::OutageFact,
        repair::RepairFact,
        settings::{SettingChange, SettingsObject},
        stop::StopFact,
    },
    ensemble::{operator_problem::OperatorProblem, stopped::Stopped},
    plan::{DiffLine, Guard, GuardFact, GuardOutcome, Plan, Step, setting_risk},
};

use super::{configure, context::PlanContext, guards, simulation::QuorumSimulation, stop};
use crate::assemble;

/// Time to write the object.
const WRITE_S: u16 = 1;
/// Time from the write until all members serve under one leader, if the image is present. Their DNS
/// names must resolve again first (measured: 18 to 27 s on two busy cores).
const SERVE_S: u16 = 20;

/// Plans a start. `reverts` would take back the settings with which no member has loaded its data.
pub fn plan(cx: &PlanContext<'_>, reverts: &[SettingChange]) -> Plan {
    let mut guards = preconditions(cx);
    let mut sim = QuorumSimulation::new(cx);
    if let Some(stopped) =
        cx.stopped.filter(|stopped| stopped.members > 0 && stop::is_supported(cx))
    {
        let members = stopped.members;
        if let Some(revision) = rollback_revision(cx) {
            let object = format!("StatefulSet {}", cx.stateful_set);
            let line =
                DiffLine::Added(format!("spec.template: as in ControllerRevision {revision}"));
            sim.push(Step::RestoreTemplate { object, revision: revision.to_owned() }, WRITE_S);
            sim.record_write(stop::qualified_title(cx), vec![line]);
        }
        if let Some((object, changes)) = rollback_settings(cx, reverts) {
            guards.push(Guard::warns(OutageFact::SettingsRolledBack));
            let title =
                format!("{} {}/{}", object.source.kind(), cx.status.name.namespace, object.name);
            let lines = changes
                .iter()
                .flat_map(|change| configure::diff_lines(object.source, change))
                .collect();
            sim.push(Step::RestoreSettings { object, changes }, WRITE_S);
            sim.record_write(title, lines);
        }
        sim.set_all(
            Step::StartAll { object: stop::object_title(cx), members },
            VoterState::Syncing,
            WRITE_S,
        );
        sim.record_write(stop::qualified_title(cx), stop::diff_lines(cx, false, members));
        sim.serve_all(
            Step::AwaitServing { voters: voter_count(cx, stopped) },
            SERVE_S + cx.pace.steady_s,
        );
        sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
    }
    assemble(cx, Intent::Start, guards, sim.finish())
}

/// Returns the reason why the ensemble can't be started, if there is one.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx))
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    let permissions = guards::missing_permissions(&cx.status.name, cx.missing);
    let stopped = GuardFact::IsStopped { stopped: cx.is_stopped() };
    let stopped = if cx.is_stopped() { Guard::passes(stopped) } else { Guard::blocks(stopped) };
    let mut guards: Vec<Guard> = [
        guards::managed_by_other(cx),
        stop::check_supported(cx),
        permissions,
        Some(stopped),
        guards::no_other_operation(cx),
    ]
    .into_iter()
    .flatten()
    .collect();
    if let Some(stopped) = cx.stopped
        && stop::is_supported(cx)
    {
        guards.extend(guards::operator_problems(cx, OperatorProblem::blocks_stop));
        guards.push(check_member_count(stopped));
        guards.extend(check_missing_volumes(cx, stopped));
        guards.extend(rollback_revision(cx).map(|_| Guard::warns(RepairFact::TemplateRolledBack)));
    }
    guards
}

fn voter_count(cx: &PlanContext<'_>, stopped: &Stopped) -> u16 {
    stopped.members
        - cx.observers
            .iter()
            .filter(|myid| (1..=stopped.members).contains(&cx.status.position(**myid)))
            .count() as u16
}

/// Returns the last known good revision if the template has changed since the stop. Otherwise all
/// pods would get the unverified one at once.
fn rollback_revision<'a>(cx: &PlanContext<'a>) -> Option<&'a str> {
    if !cx.last_good.is_template_unverified(&cx.status.members) || cx.size.is_some() {
        return None;
    }
    cx.last_good.recorded.as_deref()
}

/// Like [`rollback_revision`], for settings. One that only allows more data stays, as in a repair.
fn rollback_settings(
    cx: &PlanContext<'_>,
    reverts: &[SettingChange],
) -> Option<(SettingsObject, Vec<SettingChange>)> {
    let changes: Vec<SettingChange> =
        reverts.iter().filter(|change| !setting_risk::endangers_data(change)).cloned().collect();
    if changes.is_empty() {
        return None;
    }
    let object = SettingsObject::for_ensemble(cx.status, cx.stateful_set)?;
    Some((object, changes))
}

/// Checks the number of members to start. Warns if it was inferred from the volumes, because it may
/// differ from the previous size.
fn check_member_count(stopped: &Stopped) -> Guard {
    let members = stopped.members;
    let recorded = stopped.is_recorded;
    let outcome = match (members, recorded) {
        (0, _) => GuardOutcome::Blocks,
        (_, true) => GuardOutcome::Passes,
        (_, false) => GuardOutcome::Warns,
    };
    Guard { outcome, fact: GuardFact::Stop(StopFact::MembersToStart { members, recorded }) }
}

/// Warns of members without a volume, which sync from the others.
///
/// Blocks unless a majority has its data, because empty members could outvote the rest.
fn check_missing_volumes(cx: &PlanContext<'_>, stopped: &Stopped) -> Option<Guard> {
    let starting = cx
        .status
        .members
        .iter()
        .filter(|member| cx.status.position(member.myid) <= stopped.members);
    let members: Vec<MyId> =
        starting.filter(|member| !has_volumes(member)).map(|member| member.myid).collect();
    let voters = voter_count(cx, stopped);
    let empty_voters = members.iter().filter(|myid| !cx.observers.contains(myid)).count() as u16;
    let with_data = Quorum { voters, serving: voters.saturating_sub(empty_voters) };
    let fact = || GuardFact::Stop(StopFact::VolumesMissing { members: members.clone() });
    (!members.is_empty()).then(|| {
        if with_data.has_majority() { Guard::warns(fact()) } else { Guard::blocks(fact()) }
    })
}

/// Snapshots without their transaction log are out of date, so every claim counts.
pub(crate) fn has_volumes(member: &Member) -> bool {
    let exists = |claim: &String| {
        member.volume.iter().any(|volume| volume.claim == *claim)
            || member.storage.other_claims.contains(claim)
    };
    member.volume.is_some() && member.storage.active_claims().all(exists)
}

#[cfg(test)]
mod tests;
