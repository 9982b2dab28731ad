//! Plans the adoption of a StatefulSet, and the way back.
//!
//! The first round of restarts moves each member to Menagerie's image and start script, with the
//! server list that it had. The second turns on `reconfigEnabled`. They can't be one round: a
//! leader without that setting refuses followers that have followed a leader with it.
//!
//! An interrupted adoption is planned again from the stage on its StatefulSet.

use menagerie_model::{
    EnsembleStatus, Member, MemberState,
    actions::{
        ActionKind,
        adoption::{AdoptionFact, AdoptionStage, AdoptionStep, PodManagement, Refusal},
        create::VersionOffer,
        intent::Intent,
        restart::PlannedPod,
    },
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        release::parse_version,
        storage::{DataAtRisk, Termination, VolatileStorage},
    },
    plan::{DiffLine, Guard, GuardFact, Plan, Step, step::PlannedConversion},
};

use super::{
    context::PlanContext,
    data_loss, guards,
    restart::{self, ELECTION_S, REJOIN_S},
    rollback,
    simulation::QuorumSimulation,
};
use crate::assemble;

const WRITE_S: u16 = 2;
const RECREATE_S: u16 = 6;
const BACKUP_S: u16 = 5;
/// The size for which [`REJOIN_S`] was measured.
const ZNODES_PER_REJOIN: u64 = 200_000;

/// The inputs of a plan that the service reads from the cluster and the configuration.
#[derive(Clone, Debug, Default)]
pub struct AdoptionInputs {
    pub facts: Vec<AdoptionFact>,
    pub dry_run: Option<Guard>,
    /// `None` if the adoption is refused or has begun.
    pub conversion: Option<PlannedConversion>,
    /// The fields to change by recreating the StatefulSet.
    pub recreation: Option<PodManagement>,
    pub has_second_round: bool,
    /// Whether an adoption has begun, but the StatefulSet no longer has Menagerie's template.
    pub is_reverted: bool,
    pub can_back_up: bool,
}

/// Returns whether the ensemble is one StatefulSet that neither Menagerie nor an operator manages.
pub fn is_adoptable(status: &EnsembleStatus) -> bool {
    (status.driver, status.scaling) == (DriverKind::StatefulSet, ScalingMethod::Other)
        && matches!(&status.chain[..], [only] if only.kind == "StatefulSet")
}

pub fn can_undo(cx: &PlanContext<'_>) -> bool {
    matches!(stage(cx), Some(AdoptionStage::Begun | AdoptionStage::Undoing))
}

/// Picks the offer for the running release, or else for its nearest later patch. The start script
/// needs 3.6 or later.
pub fn choose_offer<'a>(
    running: &str,
    offers: impl Iterator<Item = &'a VersionOffer>,
) -> Option<&'a VersionOffer> {
    let (major, minor, patch) = parse_version(running).filter(|version| *version >= (3, 6, 0))?;
    let usable = (major, minor, patch)..(major, minor + 1, 0);
    let offers = offers.filter(|offer| {
        parse_version(&offer.version).is_some_and(|version| usable.contains(&version))
    });
    offers.min_by_key(|offer| parse_version(&offer.version))
}

pub fn plan(cx: &PlanContext<'_>, inputs: &AdoptionInputs) -> Plan {
    let mut guards = preconditions(cx);
    guards.extend(inputs.facts.iter().cloned().map(guard).chain(inputs.dry_run.clone()));
    let mut sim = QuorumSimulation::new(cx);
    if inputs.conversion.is_some() || cx.adoption.is_some() {
        guards.extend(restart::writes_pause_in_rounds(
            cx,
            if inputs.has_second_round { 2 } else { 1 },
        ));
        guards.extend(
            (cx.voters().count() == 1).then(|| guard(AdoptionFact::Pause { seconds: pause_s(cx) })),
        );
        guards.extend(
            (inputs.conversion.is_some() && !inputs.can_back_up)
                .then(|| guard(AdoptionFact::NoBackup)),
        );
        guards.extend(
            (stage(cx) != Some(AdoptionStage::Committed)).then(|| guard(AdoptionFact::WayBack)),
        );
        simulate(&mut sim, cx, inputs);
    } else if Guard::first_blocker(guards.clone()).is_none() {
        guards.push(Guard::blocks(GuardFact::StateUnknown));
    }
    assemble(cx, Intent::Adopt, guards, sim.finish())
}

/// Returns what blocks the adoption at any step.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx))
}

fn preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    if !is_adoptable(cx.status) {
        return vec![guard(AdoptionFact::NotAdoptable)];
    }
    // The way forward also helps a member that can't start from the original template, whose image
    // may be gone.
    let is_reverted =
        stage(cx) == Some(AdoptionStage::Undoing) || !cx.update_strategy.is_on_delete();
    let unconverted = rollback::sole_down_voter(cx)
        .filter(|voter| cx.adoption.is_some() && (is_reverted || is_outdated(cx, voter)));
    let tolerated = Vec::from_iter(unconverted.map(|voter| voter.myid));
    let mut guards = rollback::common_guards(cx, &tolerated);
    guards.extend(guards::voters_serve(cx, &tolerated));
    guards.extend(data_loss::check_stuck_pods(cx));
    // An empty member refuses to start in the first round.
    let volumes = cx.status.members.iter().filter_map(|member| member.volume.as_ref());
    guards.extend(
        volumes
            .filter(|volume| volume.deleting)
            .map(|volume| guard(Refusal::NoVolume.of(&volume.claim))),
    );
    guards.extend(cx.colocated.iter().map(|program| guard(Refusal::Unsupported.of(program))));
    guards.extend(cx.status.weights.as_ref().map(|_| guard(Refusal::ServerList.of("weight"))));
    let outdated =
        cx.status.members.iter().find(|member| cx.adoption.is_none() && is_outdated(cx, member));
    guards.extend(outdated.map(|member| guard(Refusal::OutdatedPods.of(&member.pod))));
    guards
}

fn simulate(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, inputs: &AdoptionInputs) {
    sim.push(Step::Recheck, 1);
    if let Some(PlannedConversion { image, digest, writes }) = inputs.conversion.clone() {
        if inputs.can_back_up {
            sim.push(Step::Adoption(AdoptionStep::BackUp), BACKUP_S);
        }
        sim.push(Step::Adoption(AdoptionStep::Begin { image, digest }), WRITE_S);
        writes.into_iter().for_each(|(object, lines)| sim.record_write(object, lines));
    }
    if inputs.is_reverted {
        sim.push(Step::Adoption(AdoptionStep::Reapply), WRITE_S);
    }
    simulate_recreation(sim, cx, inputs);
    let changes_template =
        inputs.conversion.is_some() || inputs.is_reverted || inputs.recreation.is_some();
    let needs_restart = |member: &Member| changes_template || is_outdated(cx, member);
    let is_committed = stage(cx) == Some(AdoptionStage::Committed);
    if !is_committed {
        restart::simulate_matching(sim, cx, needs_restart);
    }
    sim.push(Step::Adoption(AdoptionStep::Commit), WRITE_S);
    restart::simulate_matching(sim, cx, |member| {
        if is_committed { needs_restart(member) } else { inputs.has_second_round }
    });
    sim.push(Step::Adoption(AdoptionStep::Finish), WRITE_S);
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
}

fn simulate_recreation(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, inputs: &AdoptionInputs) {
    let Some(to) = inputs.recreation.clone() else { return };
    let lines =
        [format!("podManagementPolicy: {}", to.policy), format!("serviceName: {}", to.service)]
            .map(DiffLine::Added);
    sim.push(Step::Adoption(AdoptionStep::Recreate { to }), RECREATE_S);
    sim.record_write(
        format!("StatefulSet {}/{}", cx.status.name.namespace, cx.stateful_set),
        lines.into(),
    );
}

/// Plans the way back. It needs no quorum to begin, because the adoption may be what cost it.
pub fn plan_undo(cx: &PlanContext<'_>, inputs: &AdoptionInputs) -> Plan {
    let mut guards = undo_preconditions(cx);
    guards.extend(inputs.facts.iter().cloned().map(guard).chain(inputs.dry_run.clone()));
    let mut sim = QuorumSimulation::new(cx);
    if can_undo(cx) {
        sim.push(Step::Adoption(AdoptionStep::RestoreTemplate), WRITE_S);
        let planned = |member: &Member| {
            Some(PlannedPod { pod: member.pod.clone(), uid: member.facts.as_ref()?.uid.clone() })
        };
        let pods: Vec<PlannedPod> = cx
            .status
            .members
            .iter()
            .filter(|member| is_stuck(cx, member))
            .filter_map(planned)
            .collect();
        if !pods.is_empty() {
            sim.push(Step::ReplacePods { pods }, REJOIN_S);
        }
        if cx.voters().any(|voter| !voter.keeps_serving()) {
            sim.serve_all(
                Step::AwaitServing { voters: cx.voters().count() as u16 },
                REJOIN_S + ELECTION_S + cx.pace.steady_s,
            );
        }
        let needs_restart = |member: &Member| is_converted(cx, member) && !is_stuck(cx, member);
        if cx.status.members.iter().any(needs_restart) {
            guards.extend(restart::writes_pause(cx));
        }
        restart::simulate_matching(&mut sim, cx, needs_restart);
        simulate_recreation(&mut sim, cx, inputs);
        sim.push(Step::Adoption(AdoptionStep::CleanUp), WRITE_S);
    }
    assemble(cx, Intent::UndoAdoption, guards, sim.finish())
}

/// Returns what blocks the way back at any step. Before it restarts a serving member, the engine
/// also requires all others to be in sync.
pub fn undo_blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    Guard::first_blocker(undo_preconditions(cx))
}

fn undo_preconditions(cx: &PlanContext<'_>) -> Vec<Guard> {
    match stage(cx) {
        None => vec![guard(AdoptionFact::NothingToUndo)],
        Some(AdoptionStage::Committed) => vec![guard(AdoptionFact::NoWayBack)],
        Some(AdoptionStage::Begun | AdoptionStage::Undoing) => {
            let common = [
                guards::missing_permissions(&cx.status.name, cx.missing),
                guards::data_agrees(cx),
                guards::no_other_operation(cx),
            ];
            let converted = cx.status.members.iter().filter(|member| is_converted(cx, member));
            common
                .into_iter()
                .flatten()
                .chain(data_loss::check_replaced_pods(cx, converted))
                .chain(check_moved_logs(cx))
                .collect()
        }
    }
}

/// Blocks the replacement of a member during the first round, in which it would refuse to start on
/// its empty volume.
pub(crate) fn check_unfinished(cx: &PlanContext<'_>, action: ActionKind) -> Option<Guard> {
    (action == ActionKind::Replace && stage(cx) == Some(AdoptionStage::Begun))
        .then(|| guard(AdoptionFact::UndoFirst))
}

/// Blocks if stuck members would go back without their logs while no quorum has their writes.
fn check_moved_logs(cx: &PlanContext<'_>) -> Option<Guard> {
    cx.adoption.filter(|adoption| adoption.moves_log)?;
    let at_risk = cx
        .status
        .members
        .iter()
        .filter(|member| is_stuck(cx, member) && !cx.status.has_quorum_without(member.myid));
    let pods: Vec<String> = at_risk.map(|member| member.pod.clone()).collect();
    let risk = DataAtRisk {
        pods,
        storage: VolatileStorage::InPods,
        termination: Termination::Rolling,
        is_replicated: false,
    };
    (!risk.pods.is_empty()).then(|| Guard::blocks(GuardFact::DataAtRisk(risk)))
}

fn is_stuck(cx: &PlanContext<'_>, member: &Member) -> bool {
    is_converted(cx, member) && !member.state.is_serving() && member.state != MemberState::Unknown
}

fn is_converted(cx: &PlanContext<'_>, member: &Member) -> bool {
    cx.adoption.is_some_and(|adoption| has_other_revision(member, &adoption.original_revision))
}

fn is_outdated(cx: &PlanContext<'_>, member: &Member) -> bool {
    cx.last_good.newest.as_ref().is_some_and(|newest| has_other_revision(member, newest))
}

fn has_other_revision(member: &Member, revision: &str) -> bool {
    member.facts.as_ref().is_some_and(|facts| facts.revision.as_deref() != Some(revision))
}

fn stage(cx: &PlanContext<'_>) -> Option<AdoptionStage> {
    cx.adoption.map(|adoption| adoption.stage)
}

/// Estimates in coarse steps, so that ordinary writes don't change the plan's fingerprint.
fn pause_s(cx: &PlanContext<'_>) -> u16 {
    let rejoins = 2 + cx.status.znodes.unwrap_or_default() / ZNODES_PER_REJOIN;
    u16::try_from(rejoins).unwrap_or(u16::MAX).saturating_mul(REJOIN_S)
}

fn guard(fact: AdoptionFact) -> Guard {
    let outcome = match fact {
        AdoptionFact::Layout { .. } | AdoptionFact::CarriedOver { .. } | AdoptionFact::WayBack => {
            Guard::passes
        }
        AdoptionFact::LeftBehind { .. }
        | AdoptionFact::LogMoves
        | AdoptionFact::VersionChanges { .. }
        | AdoptionFact::Released { .. }
        | AdoptionFact::NoBackup
        | AdoptionFact::Pause { .. } => Guard::warns,
        _ => Guard::blocks,
    };
    outcome(GuardFact::Adoption(fact))
}

#[cfg(test)]
mod tests;
