//! Plans scaling with `reconfig`.
//!
//! New servers join without a vote, and one `reconfig` promotes them all once they are synced. When
//! scaling down, one `reconfig` removes all votes before any pod stops. Scaling therefore never
//! introduces an even number of voters.
//!
//! Observers have the ordinals after the voters, so a change of voters moves them.
//!
//! If an operator manages the ensemble, the size is written to its object instead.
//!
//! # Invariants
//!
//! - Lost voters don't block a change that removes or restores them.

mod by_owner;
mod observers;
mod recovery;
mod steps;

use menagerie_model::{
    MyId, Quorum,
    actions::{
        intent::Intent,
        restart::RestartFact,
        size::{SIZES, ScaleFact, SizeError},
    },
    ensemble::{
        driver::ScalingMethod,
        member::{Member, MemberState},
        operator_problem::OperatorProblem,
    },
    plan::{Guard, GuardFact, Plan, PlannedStep, Step},
};

use super::{context::PlanContext, data_loss, guards, simulation::QuorumSimulation};
use crate::assemble;

pub use recovery::fixed_by_scaling;

/// Time for which writes stop while a removed leader hands over (measured: a new leader within 0.5
/// s).
const HANDOVER_S: u16 = 1;

/// Plans scaling to `to` voters, and keeps the number of observers.
pub fn plan(cx: &PlanContext<'_>, to: u16) -> Plan {
    plan_with_observers(cx, to, cx.observer_count())
}

/// Plans scaling to `to` voters and this many observers.
pub fn plan_with_observers(cx: &PlanContext<'_>, to: u16, observers: u16) -> Plan {
    let mut error = SizeError::for_size(to);
    if error.is_none() && is_settled_at(cx, to, observers) {
        error = Some(SizeError::Same);
    }
    let mut guards = preconditions(cx, to);
    let refusal = observers::check(cx, to, observers);
    let target = GuardFact::Scale(ScaleFact::TargetSize { to, error });
    guards.push(if error.is_some() { Guard::blocks(target) } else { Guard::passes(target) });
    let mut sim = QuorumSimulation::new(cx);
    guards.extend(check_owner_limits(cx, to));
    guards.extend(data_loss::check_scaling(cx, to));
    if error.is_none() && refusal.is_none() && cx.status.scaling != ScalingMethod::Other {
        let members = to + observers;
        sim.push(Step::Recheck, 1);
        steps::remove_orphaned_votes(&mut sim, cx);
        let stale = steps::stale_claims(cx, members);
        if !stale.is_empty() {
            guards.push(Guard::warns(ScaleFact::StaleVolumes { claims: stale.clone() }));
        }
        steps::delete_volumes(&mut sim, cx, stale);
        match cx.size {
            Some(size) => by_owner::simulate(&mut sim, cx, size, to),
            None => {
                let wanted = observers::ids(cx, to, observers);
                let kept = observers::release(&mut sim, cx, &wanted);
                steps::grow(&mut sim, cx, to, members, &kept);
                steps::demote(&mut sim, cx, to);
                observers::appoint(&mut sim, cx, &wanted);
                steps::shrink(&mut sim, cx, members);
            }
        }
        sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
    }
    let simulated = sim.finish();
    guards.extend(refusal);
    guards.extend(check_transitions(cx, &simulated.steps));
    guards.extend(check_losses(cx, &simulated.steps, to));
    // Policies and ceilings read the size from the intent.
    let involves_observers =
        observers > 0 || cx.observer_target.is_some() || !cx.observers.is_empty();
    let intent = Intent::scale(to, involves_observers.then_some(observers));
    assemble(cx, intent, guards, simulated)
}

/// Returns a blocker if every target size is blocked.
pub fn blocker(cx: &PlanContext<'_>) -> Option<GuardFact> {
    let first = blocker_for_size(cx, cx.status.replicas)?;
    SIZES.iter().all(|to| blocker_for_size(cx, *to).is_some()).then_some(first)
}

/// Returns the blocker for scaling to `to`. Also applies while the operation is running.
pub fn blocker_for_size(cx: &PlanContext<'_>, to: u16) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx, to))
}

/// Returns the guards that must hold at every step.
fn preconditions(cx: &PlanContext<'_>, to: u16) -> Vec<Guard> {
    let mut guards = guards::common(cx);
    guards.extend(guards::voters_serve(cx, &fixed_by_scaling(cx.status, to)));
    recovery::relax_guards(cx, to, &mut guards);
    guards.extend(check_scaling_method(cx));
    guards
}

/// Checks that Menagerie knows how to scale the ensemble.
///
/// A third-party StatefulSet's server lists can't be guessed, and changing only `spec.replicas` has
/// lost data (bitnami/charts#32542). Menagerie's own StatefulSets need the super-user, and members
/// in quorum mode, because a standalone server has no `reconfig`.
fn check_scaling_method(cx: &PlanContext<'_>) -> Vec<Guard> {
    match cx.status.scaling {
        ScalingMethod::Other => {
            return vec![Guard::blocks(ScaleFact::ServerListFormat { understood: false })];
        }
        ScalingMethod::Operator => {
            let problems = guards::operator_problems(cx, OperatorProblem::blocks_scaling);
            return problems.into_iter().chain(by_owner::check_static_lists(cx)).collect();
        }
        ScalingMethod::Menagerie => {}
    }
    let standalone = cx.status.members.iter().any(|member| member.state == MemberState::Standalone);
    let possible = cx.can_reconfig && !standalone;
    let fact = GuardFact::Scale(ScaleFact::ReconfigPossible { possible });
    vec![
        Guard::passes(ScaleFact::ServerListFormat { understood: true }),
        if possible { Guard::passes(fact) } else { Guard::blocks(fact) },
    ]
}

/// Blocks sizes that the operator doesn't support, and warns of a short grace period.
fn check_owner_limits(cx: &PlanContext<'_>, to: u16) -> Vec<Guard> {
    let Some(size) = cx.size else { return Vec::new() };
    let fits = (size.min..=size.max).contains(&to) && size.declared.is_some();
    let fact = GuardFact::Scale(ScaleFact::OperatorSizeRange {
        object: size.object.clone(),
        min: size.min,
        max: size.max,
        fits,
    });
    let mut guards = vec![if fits { Guard::passes(fact) } else { Guard::blocks(fact) }];
    guards.extend(by_owner::check_grace_period(cx, size, to));
    guards
}

/// Returns whether exactly the first `to` members vote, and the only others are this many
/// observers.
fn is_settled_at(cx: &PlanContext<'_>, to: u16, observers: u16) -> bool {
    let mut voters: Vec<u16> = cx.voters().map(|voter| cx.status.position(voter.myid)).collect();
    voters.sort_unstable();
    let wanted = observers::ids(cx, to, observers);
    cx.status.replicas == to.saturating_add(observers)
        && voters.iter().copied().eq(1..=to)
        && cx.observers == wanted
        && cx.observer_target.is_none()
        && observers::are_appointed(cx, &wanted)
}

/// Warns of even voter counts that an operator passes through, and of a leader that loses its vote.
fn check_transitions(cx: &PlanContext<'_>, steps: &[PlannedStep]) -> Vec<Guard> {
    let mut even: Vec<u16> = steps
        .iter()
        .map(|planned| planned.during.voters.len() as u16)
        .filter(|voters| voters % 2 == 0)
        .collect();
    even.sort_unstable();
    even.dedup();
    even.retain(|voters| usize::from(*voters) != cx.voters().count());
    let mut guards: Vec<Guard> = even
        .into_iter()
        .map(|voters| Guard::warns(ScaleFact::TemporarilyEven { voters }))
        .collect();
    if steps.iter().any(|planned| matches!(planned.step, Step::TakeVote { leads: true, .. })) {
        guards.push(Guard::warns(RestartFact::WritesPause { seconds: HANDOVER_S }));
    }
    guards
}

fn tolerated_failures(voters: u16) -> u16 {
    Quorum { voters, serving: voters }.fault_tolerance().unwrap_or_default()
}

/// Warns of the redundancy and the volumes that scaling down loses.
fn check_losses(cx: &PlanContext<'_>, steps: &[PlannedStep], to: u16) -> Vec<Guard> {
    let before = tolerated_failures(cx.voters().count() as u16);
    let after = tolerated_failures(to);
    let mut guards = Vec::new();
    if after < before && steps.len() > 1 {
        guards.push(Guard::warns(ScaleFact::RedundancyFalls { from: before, to: after }));
    }
    // Volumes deleted before any member stops are stale ones, which have their own warning.
    let later = steps.iter().skip_while(|planned| {
        !matches!(planned.step, Step::StopMember { .. } | Step::ShrinkByOwner { .. })
    });
    let claims: Vec<String> = later
        .filter_map(|planned| {
            if let Step::DeleteVolume { claim } = &planned.step {
                Some(claim.clone())
            } else {
                None
            }
        })
        .collect();
    if !claims.is_empty() {
        guards.push(Guard::warns(ScaleFact::MemberVolumesDeleted { claims }));
    }
    guards
}

fn find_member<'a>(cx: &PlanContext<'a>, myid: MyId) -> Option<&'a Member> {
    cx.status.members.iter().find(|member| member.myid == myid)
}

#[cfg(test)]
mod tests;
