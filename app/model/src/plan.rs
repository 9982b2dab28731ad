//! Plans, which preview an operation: its guards, its steps with the quorum at each, and its writes.

pub mod admission;
pub mod adopt;
pub mod configure;
mod context;
pub mod create;
pub mod data_loss;
pub mod delete;
pub mod deployment;
#[cfg(test)]
mod example;
pub mod expand_volumes;
mod fingerprint;
mod guard;
mod guards;
mod intent;
pub mod last_good;
#[cfg(test)]
mod model_check;
pub mod outage;
pub mod pod_template;
pub mod preflight;
pub mod remedy;
pub mod repair;
pub mod replace;
mod requirements;
pub mod restart;
pub mod restore;
mod rollback;
pub mod scale;
mod scheduling;
pub mod security;
mod simulation;
pub mod start;
mod step;
pub mod stop;
mod trigger;
pub mod upgrade;

pub use context::{Pace, PlanContext, claim_ordinal};
pub use fingerprint::FingerprintInput;
pub use guard::{Guard, GuardFact, GuardOutcome};
pub use intent::Intent;
pub use last_good::{LastKnownGood, Unverified};
pub use replace::{LostMember, PlannedClaim};
pub use requirements::{Growth, Requirements};
pub use scale::StaticListRisk;
use serde::{Deserialize, Serialize};
pub use step::{DiffLine, PlannedStep, Step, Write};
pub use trigger::{PlannedPod, RestartBy, RestartTrigger, TriggerBlocker, is_shell_safe};

use crate::{
    EnsembleName, Member, QuorumBar, Timestamp,
    action::{ActionKind, adoption::AdoptionStep},
    policy::{CheckResult, PolicyDecision},
};

/// A checked intent. The same value is displayed, returned by the API, confirmed by its fingerprint and stored with the operation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    pub ensemble: EnsembleName,
    pub intent: Intent,
    pub verdict: PlanVerdict,
    /// Every guard with its outcome, blocking ones first.
    pub guards: Vec<Guard>,
    /// The members before the operation.
    pub now: QuorumBar,
    /// The members after the operation.
    pub after: QuorumBar,
    /// The steps, in order.
    pub steps: Vec<PlannedStep>,
    /// The writes to Kubernetes and to the ensemble.
    pub writes: Vec<Write>,
    /// The top-level object's UID. An object recreated with the same name is a different ensemble. Empty for a creation.
    pub uid: String,
    /// That object's resource version at planning time. Empty for a creation.
    #[serde(rename = "seen")]
    pub observed_version: String,
    /// The hex SHA-256 of [`Plan::fingerprint_input`], which the user confirms. Set by the service.
    pub fingerprint: String,
    pub planned_at: Timestamp,
    /// The last successful run of this action. Set by the service.
    #[serde(default)]
    pub last: Option<LastRun>,
    /// What the covering policies say, if there are any. Set by the service.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub policy: Option<PolicyDecision>,
}

/// Whether a plan may be run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PlanVerdict {
    /// All guards passed.
    Allowed,
    /// Allowed, with warnings.
    Warned,
    /// Refused, whichever interface requests it.
    Blocked,
}

impl Plan {
    /// Adds a guard that needed I/O, such as a dry run, and updates the verdict.
    pub fn add_guard(&mut self, guard: Guard) {
        self.guards.push(guard);
        self.guards.sort_by_key(|guard| guard.outcome);
        self.verdict = verdict(&self.guards);
    }

    /// Attaches the decision of the policies, and a blocking guard for each refusal.
    ///
    /// Unavailable policies add no guard, so that the plan keeps its fingerprint and can be confirmed once Postgres is back.
    pub fn set_policy(&mut self, decision: PolicyDecision) {
        if !decision.is_unavailable() {
            for check in decision.checks.iter().filter(|check| check.result == CheckResult::Refuses) {
                self.add_guard(Guard::blocks(GuardFact::Policy(Box::new(check.clone()))));
            }
        }
        self.policy = Some(decision);
    }

    /// Returns whether the user deploys the change, and Menagerie only restarts the members.
    pub fn awaits_deployment(&self) -> bool {
        self.steps.iter().any(|planned| planned.step.deployed_replicas().is_some())
    }

    /// Returns whether this is a change while no member serves, which has guards of its own.
    pub fn is_for_outage(&self) -> bool {
        self.steps.iter().any(|planned| planned.step.trial().is_some())
    }

    /// Returns the lines that the user has to commit, unless they were deployed before the plan.
    pub fn values_to_deploy(&self) -> Option<String> {
        let step = self.steps.iter().position(|planned| planned.step.deployed_replicas().is_some())?;
        let lines = &self.writes.iter().find(|write| usize::from(write.step) == step)?.lines;
        Some(lines.iter().flat_map(|(DiffLine::Same(line) | DiffLine::Added(line) | DiffLine::Removed(line))| [line, "\n"]).collect())
    }

    /// Returns the typical duration of all steps.
    pub fn estimate_s(&self) -> u32 {
        self.steps.iter().map(|planned| u32::from(planned.estimate_s)).sum()
    }

    /// Returns the first permanent blocker, or else the first of any kind.
    pub fn blocker(&self) -> Option<&GuardFact> {
        self.guards
            .iter()
            .filter(|guard| guard.outcome == GuardOutcome::Blocks)
            .map(|guard| &guard.fact)
            .min_by_key(|fact| !fact.is_permanent())
    }

    /// Returns whether the plan warned that the quorum is lost while `member` restarts, so that the user has accepted it.
    pub fn expects_outage_for(&self, member: &Member) -> bool {
        let has_warning = self.guards.iter().any(|guard| match &guard.fact {
            GuardFact::QuorumStops { pods } => pods.contains(&member.pod),
            GuardFact::SingleMemberOutage => true,
            _ => false,
        });
        // For two voters, plans stored by an earlier release warn instead that writes pause while either is down.
        has_warning || self.now.voters.len() == 2
    }

    /// Returns whether the operation may stop after the step at this index.
    ///
    /// It may not stop at two voters, because a crash of either stops all writes (within 1.2 s of a kill on ZooKeeper 3.9). Only plans
    /// stored by an earlier release pass through two voters. Their steps run uninterrupted up to the next size.
    pub fn can_pause_after(&self, step: usize) -> bool {
        // Once triggered, the owner continues the restart whether or not Menagerie watches it.
        if self.steps.get(step).is_some_and(|planned| matches!(planned.step, Step::TriggerRestart { .. })) {
            return false;
        }
        // The outage would last as long as the pause.
        if self.steps.get(step).is_some_and(|planned| matches!(&planned.step, Step::Restore(step) if step.leaves_members_held())) {
            return false;
        }
        // With `OrderedReady`, Menagerie's template couldn't start after the loss of all pods: none is Ready without a quorum.
        if self.steps.get(step + 1).is_some_and(|next| matches!(next.step, Step::Adoption(AdoptionStep::Recreate { .. })))
            && self.intent == Intent::Adopt
        {
            return false;
        }
        let began_at_two = self.now.voters.len() == 2;
        self.steps.get(step).is_none_or(|planned| began_at_two || planned.during.voters.len() != 2)
    }
}

/// Assembles a plan: adds the guards that apply to all plans, sorts them for display and derives the verdict.
fn assemble(cx: &PlanContext<'_>, intent: Intent, mut guards: Vec<Guard>, simulated: simulation::SimulatedPlan) -> Plan {
    guards.extend(guards::reverted_by_parent(cx, intent.action()));
    guards.extend(guards::undone_by_deployer(cx, intent.action()));
    guards.extend(adopt::check_unfinished(cx, intent.action()));
    guards.extend(guards::pods_shared(cx, &simulated.steps));
    guards.extend(guards::release_loses_writes(cx, &simulated.steps).filter(|guard| !guards.contains(guard)));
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

/// Returns the verdict for the worst outcome among the guards.
pub fn verdict(guards: &[Guard]) -> PlanVerdict {
    match guards.iter().map(|g| g.outcome).min() {
        Some(GuardOutcome::Blocks) => PlanVerdict::Blocked,
        Some(GuardOutcome::Warns) => PlanVerdict::Warned,
        _ => PlanVerdict::Allowed,
    }
}

/// The last successful operation of the same kind on the same ensemble, which is the best estimate of the duration.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastRun {
    pub ended_at: Timestamp,
    pub took_s: u32,
    /// The longest period without a leader during the run, if measured.
    pub longest_leaderless_ms: Option<u64>,
}
