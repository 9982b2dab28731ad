//! The planner, which turns an intent and the state of an ensemble into a plan.
//!
//! Each action has a module with `plan`, and with `blocker` for the checks that need no parameters.
//! Both take a [`context::PlanContext`]. The tests in `model_check` explore the real plans under
//! faults.
//!
//! This crate performs no I/O and reads no clock. It depends only on the model, which declares
//! [`Plan`].

pub mod adopt;
pub mod configure;
pub mod context;
pub mod create;
pub mod data_loss;
pub mod delete;
pub mod deployment;
#[cfg(test)]
mod example;
pub mod expand_volumes;
mod guards;
#[cfg(test)]
mod model_check;
pub mod outage;
pub mod pod_template;
pub mod preflight;
pub mod remedy;
pub mod repair;
pub mod replace;
pub mod restart;
pub mod restore;
mod rollback;
pub mod scale;
mod scheduling;
pub mod security;
mod simulation;
pub mod start;
pub mod stop;
pub mod upgrade;

use menagerie_model::{
    actions::{ActionKind, intent::Intent},
    plan::{Guard, GuardFact, Plan, verdict},
};

use self::context::PlanContext;

/// Assembles a plan: adds the guards that apply to all plans, sorts them for display and derives
/// the verdict.
fn assemble(
    cx: &PlanContext<'_>,
    intent: Intent,
    mut guards: Vec<Guard>,
    simulated: simulation::SimulatedPlan,
) -> Plan {
    guards.extend(guards::reverted_by_parent(cx, intent.action()));
    guards.extend(guards::undone_by_deployer(cx, intent.action()));
    guards.extend(adopt::check_unfinished(cx, intent.action()));
    guards.extend(guards::pods_shared(cx, &simulated.steps));
    guards.extend(
        guards::release_loses_writes(cx, &simulated.steps).filter(|guard| !guards.contains(guard)),
    );
    guards.sort_by_key(|guard| guard.outcome);
    let status = cx.status;
    Plan {
        ensemble: status.name.clone(),
        intent,
        verdict: verdict(&guards),
        guards,
        now: status.quorum_bar.clone(),
        after: simulated.after,
        steps: simulated.steps,
        writes: simulated.writes,
        uid: status.uid.clone(),
        observed_version: status.resource_version.clone(),
        fingerprint: String::new(),
        planned_at: cx.now,
        last: None,
        policy: None,
    }
}

/// Returns a blocker if a parent object would revert the action's writes, whatever its parameters.
pub fn parent_blocker(cx: &PlanContext<'_>, action: ActionKind) -> Option<GuardFact> {
    guards::reverted_by_parent(cx, action).map(|guard| guard.fact)
}
