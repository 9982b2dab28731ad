//! Plans a rolling restart.
//!
//! Non-serving members go first, then observers, then followers and finally the leader, so there is
//! at most one election. Alternatively, the owner performs the restart (`by_owner`).

mod by_owner;
pub mod member;
mod trigger;

use menagerie_model::{
    IntoEnumIterator, MyId,
    actions::{
        intent::Intent,
        restart::{RestartBy, RestartFact, RestartMethod, TriggerBlocker},
    },
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        finding::Finding,
        member::{Member, MemberState},
        operator_problem::OperatorProblem,
        storage::Termination,
    },
    kubernetes::update_strategy::UpdateStrategy,
    plan::{DiffLine, Guard, GuardFact, GuardOutcome, Plan, Step},
};

use super::{
    context::PlanContext, data_loss, deployment, guards, restart::trigger::triggers, rollback,
    simulation::QuorumSimulation,
};
use crate::assemble;

/// Time from deleting a pod until its server follows again, if the image is present (measured: 4.4
/// to 8.8 s with 200,000 znodes).
pub(crate) const REJOIN_S: u16 = 8;
/// Time for which writes stop during a leader election (measured: 1.1 to 1.9 s).
pub(crate) const ELECTION_S: u16 = 2;

/// Startup time of a member under the pravega operator with its default probes (measured: 61 to 64
/// s for two members).
pub(crate) const PRAVEGA_START_S: u16 = 30;
/// The stop hook of pravega's image waits this long while clients are connected.
const PRAVEGA_DRAIN_S: u16 = 30;

/// Estimates the seconds from the deletion of a pod until its server follows again.
pub(crate) fn rejoin_s(cx: &PlanContext<'_>) -> u16 {
    match cx.status.driver {
        DriverKind::Pravega | DriverKind::OpenSaola
            if cx.status.clients.is_some_and(|clients| clients > 0) =>
        {
            PRAVEGA_DRAIN_S + PRAVEGA_START_S
        }
        DriverKind::Pravega | DriverKind::OpenSaola => PRAVEGA_START_S,
        DriverKind::StatefulSet
        | DriverKind::Stackable
        | DriverKind::Foreign
        | DriverKind::Address
        | DriverKind::Tenant => REJOIN_S,
    }
}

/// Plans a restart of every member.
pub fn plan(cx: &PlanContext<'_>, by: RestartBy) -> Plan {
    match by {
        RestartBy::Menagerie => plan_direct(cx),
        RestartBy::Owner | RestartBy::Annotation => by_owner::plan(cx, by),
    }
}

/// Returns the guards of every restart that Menagerie performs. The voters in `tolerated` needn't
/// serve.
fn preconditions(cx: &PlanContext<'_>, tolerated: &[MyId]) -> Vec<Guard> {
    let mut guards = guards::common(cx);
    // A restart is how members pick up a corrected server list, so differing lists only warn.
    for guard in &mut guards {
        if guard.fact == GuardFact::ListsDiffer {
            guard.outcome = GuardOutcome::Warns;
        }
    }
    guards.extend(guards::operator_problems(cx, OperatorProblem::blocks_restart));
    guards.extend(guards::voters_serve(cx, tolerated));
    guards.extend(data_loss::guards(cx, Termination::Rolling));
    guards
}

fn plan_direct(cx: &PlanContext<'_>) -> Plan {
    let mut guards = preconditions(cx, &tolerated_voters(cx));
    guards.extend(writes_pause(cx));
    guards.extend(update_strategy(cx));
    let faults = check_persistent_faults(cx);
    let mut simulated = simulate(cx).finish();
    if !faults.is_empty() {
        // The operation waits at the first faulty member, so all later steps show the current
        // quorum.
        let from_faulty = simulated
            .steps
            .iter_mut()
            .skip_while(|planned| !restarts_faulty_member(&planned.step, &faults));
        for planned in from_faulty.skip(1) {
            planned.during = cx.status.quorum_bar.clone();
        }
        simulated.after = cx.status.quorum_bar.clone();
    }
    guards.extend(faults);
    assemble(cx, Intent::RESTART, guards, simulated)
}

fn restarts_faulty_member(step: &Step, faults: &[Guard]) -> bool {
    let Step::RestartMember { myid, .. } = step else { return false };
    faults.iter().any(|guard| match &guard.fact {
        GuardFact::FaultOutlivesRestart { members, .. } => members.contains(myid),
        _ => false,
    })
}

/// Warns of faults that a restart alone doesn't fix. They don't block, because the cause may
/// already have been removed.
fn check_persistent_faults(cx: &PlanContext<'_>) -> Vec<Guard> {
    let mut guards = Vec::new();
    for finding in &cx.status.findings {
        if let Finding::Faulty { members, fault } = finding
            && !fault.may_be_transient()
        {
            guards.push(Guard::warns(GuardFact::FaultOutlivesRestart {
                members: members.clone(),
                fault: fault.clone(),
            }));
        }
    }
    guards
}

/// Returns the reason why Menagerie can't restart the members itself, if there is one.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    plan_direct(cx).blocker().cloned()
}

/// Sorts members into restart order: non-serving members, observers, followers, the leader.
pub fn order<'a>(
    members: impl Iterator<Item = &'a Member>,
    leader: Option<MyId>,
) -> Vec<&'a Member> {
    let mut members: Vec<&Member> = members.collect();
    members.sort_by_key(|member| {
        let rank = match member {
            member if !member.state.is_serving() => 0,
            member if Some(member.myid) == leader => 3,
            member if !member.votes() => 1,
            _ => 2,
        };
        (rank, member.myid)
    });
    members
}

/// Returns the first member to be restarted or replaced. It may be down when the guards are
/// rechecked, because its restart may fix it.
///
/// If an operator replaces the pods, this is the down voter that the plan tolerates.
pub fn first_member(plan: &Plan) -> Option<MyId> {
    first_deleted(plan).or_else(|| tolerated_voter(plan))
}

/// Returns the equivalent of `first_member` while the plan is running.
///
/// If an operator replaces the pods, the tolerated voter may be serving again while another is
/// down, because a member that loses its leader doesn't serve until the next is elected.
pub fn current_first_member(plan: &Plan, members: &[Member]) -> Option<MyId> {
    if let Some(first) = first_deleted(plan) {
        return Some(first);
    }
    let planned = tolerated_voter(plan)?;
    let down: Vec<MyId> = members
        .iter()
        .filter(|member| member.votes() && !member.state.is_serving())
        .map(|member| member.myid)
        .collect();
    if down.contains(&planned) { Some(planned) } else { down.first().copied() }
}

fn first_deleted(plan: &Plan) -> Option<MyId> {
    plan.steps.iter().find_map(|planned| match &planned.step {
        Step::RestartMember { myid, .. } => Some(*myid),
        Step::ReplaceMember { lost } => Some(lost.myid),
        _ => None,
    })
}

fn tolerated_voter(plan: &Plan) -> Option<MyId> {
    plan.guards.iter().find_map(|guard| match guard.fact {
        GuardFact::VoterRestartsFirst { myid } => Some(myid),
        _ => None,
    })
}

/// Returns the only non-serving voter, if it still responds. A restart may fix it and costs
/// nothing.
///
/// A voter that is down doesn't qualify, because Kubernetes restarts it anyway. Nor do two voters,
/// because one would be missing while the other restarts.
fn tolerated_voters(cx: &PlanContext<'_>) -> Vec<MyId> {
    let down: Vec<&Member> = cx.voters().filter(|voter| !voter.state.is_serving()).collect();
    match down[..] {
        [only] if matches!(only.state, MemberState::NotServing | MemberState::ReadOnly) => {
            vec![only.myid]
        }
        // Menagerie can't repair a deployed template. The user reverts it, and the restart replaces
        // the pod that it broke.
        _ if deployment::is_deployed(cx.status) && cx.update_strategy.is_on_delete() => {
            rollback::tolerated_voters(cx)
        }
        _ => Vec::new(),
    }
}

/// Returns one warning about the write outage of the whole restart.
pub(crate) fn writes_pause(cx: &PlanContext<'_>) -> Option<Guard> {
    match cx.voters().count() {
        0 => None,
        1 => Some(Guard::warns(RestartFact::SingleMemberOutage)),
        _ => quorum_stops(cx)
            .or(Some(Guard::warns(RestartFact::WritesPause { seconds: ELECTION_S }))),
    }
}

/// Like [`writes_pause`], for a plan that restarts the leader once in each of several rounds.
pub(crate) fn writes_pause_in_rounds(cx: &PlanContext<'_>, rounds: u16) -> Option<Guard> {
    writes_pause(cx).map(|pause| match pause.fact {
        GuardFact::Restart(RestartFact::WritesPause { seconds }) => {
            Guard::warns(RestartFact::WritesPause { seconds: rounds * seconds })
        }
        _ => pause,
    })
}

/// Warns of members without which there is no quorum: either of two voters, or one with a decisive
/// weight.
pub(crate) fn quorum_stops(cx: &PlanContext<'_>) -> Option<Guard> {
    let votes = cx.status.votes();
    let all = cx.voters().map(|voter| voter.myid).collect::<Vec<_>>();
    let pods: Vec<String> = cx
        .voters()
        .filter(|voter| votes.is_critical(&all, voter.myid))
        .map(|voter| voter.pod.clone())
        .collect();
    (!pods.is_empty()).then(|| Guard::warns(RestartFact::QuorumStops { pods }))
}

/// Reports an unusual update strategy. The guard passes, because Menagerie deletes the pods itself.
///
/// `OnDelete` is expected on Menagerie's own StatefulSets and isn't reported.
fn update_strategy(cx: &PlanContext<'_>) -> Option<Guard> {
    let is_expected =
        cx.status.scaling == ScalingMethod::Menagerie && cx.update_strategy.is_on_delete();
    let differs = *cx.update_strategy != UpdateStrategy::RollingUpdate && !is_expected;
    differs.then(|| {
        Guard::passes(RestartFact::UpdateStrategy { strategy: cx.update_strategy.to_string() })
    })
}

fn simulate(cx: &PlanContext<'_>) -> QuorumSimulation {
    let mut sim = QuorumSimulation::new(cx);
    sim.push(Step::Recheck, 1);
    simulate_all(&mut sim, cx);
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
    sim
}

/// Adds a restart step for every member, the leader last.
pub(crate) fn simulate_all(sim: &mut QuorumSimulation, cx: &PlanContext<'_>) {
    simulate_matching(sim, cx, |_| true);
}

/// Adds a restart step for every member that `filter` selects, the leader last.
pub(crate) fn simulate_matching(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    filter: impl Fn(&Member) -> bool,
) {
    let leader = cx.leader();
    // A member without a pod has nothing to delete. A guard blocks the plan if that matters.
    for member in order(cx.status.members.iter().filter(|member| filter(member)), leader) {
        let Some(facts) = &member.facts else { continue };
        let leads = Some(member.myid) == leader;
        let step = Step::RestartMember {
            myid: member.myid,
            pod: member.pod.clone(),
            uid: facts.uid.clone(),
            leads,
        };
        let election_s = if leads { ELECTION_S } else { 0 };
        sim.restart(step, member.myid, rejoin_s(cx) + election_s + cx.pace.steady_s);
        sim.record_write(
            format!("Pod {}/{}", cx.status.name.namespace, member.pod),
            DiffLine::deletion(&facts.uid),
        );
    }
}

/// Returns the methods for this kind of ensemble, leaving out those that its owner doesn't support.
pub fn methods(cx: &PlanContext<'_>) -> Vec<RestartMethod> {
    RestartBy::iter().filter_map(|by| method(cx, by)).collect()
}

fn method(cx: &PlanContext<'_>, by: RestartBy) -> Option<RestartMethod> {
    match (by, triggers(cx, by)) {
        (RestartBy::Menagerie, _) => Some(RestartMethod { by, trigger: None, blocker: None }),
        (_, Ok(triggers)) => {
            Some(RestartMethod { by, trigger: triggers.into_iter().next(), blocker: None })
        }
        (_, Err(TriggerBlocker::Unsupported)) => None,
        (_, Err(reason)) => Some(RestartMethod { by, trigger: None, blocker: Some(reason) }),
    }
}

#[cfg(test)]
mod tests;
