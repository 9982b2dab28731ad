//! Plans, which preview an operation: its guards, its steps with the quorum at each, and its writes.

pub mod before;
pub mod configure;
pub mod copies;
pub mod create;
pub mod delete;
mod essence;
#[cfg(test)]
mod example;
mod guard;
mod guards;
mod intent;
mod last;
mod placing;
pub mod pod_template;
mod rehearsal;
pub mod repair;
pub mod replace;
pub mod restart;
pub mod scale;
pub mod served;
mod situation;
pub mod start;
mod step;
pub mod stop;
mod trigger;
pub mod upgrade;
#[cfg(test)]
mod walk;
mod way_back;

pub use essence::Essence;
pub use guard::{Guard, GuardFact, GuardOutcome};
pub use intent::Intent;
pub use last::LastTime;
pub use replace::{LostMember, PlannedClaim};
pub use scale::StaticList;
use serde::{Deserialize, Serialize};
pub use served::{Served, Untried};
pub use situation::{Pace, Situation, ordinal_of};
pub use step::{DiffLine, PlannedStep, Step, Write};
pub use trigger::{NoTrigger, PlannedPod, RestartBy, RestartTrigger, is_plain};

use crate::{EnsembleName, Member, Strip, Timestamp, action::ActionKind};

/// A checked intent. The same value is displayed, returned by the API, confirmed by its fingerprint and stored with the operation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    pub ensemble: EnsembleName,
    pub intent: Intent,
    pub verdict: PlanVerdict,
    /// Every guard with its outcome, blocking ones first.
    pub guards: Vec<Guard>,
    /// The members before the operation.
    pub now: Strip,
    /// The members after the operation.
    pub after: Strip,
    /// The steps, in order.
    pub steps: Vec<PlannedStep>,
    /// The writes to Kubernetes and to the ensemble.
    pub writes: Vec<Write>,
    /// The StatefulSet's UID. An object recreated with the same name is a different ensemble. Empty for a creation.
    pub uid: String,
    /// The StatefulSet's resource version at planning time. Empty for a creation.
    pub seen: String,
    /// The hex SHA-256 of [`Plan::fingerprint_input`], which the user confirms. Set by the service.
    pub fingerprint: String,
    pub planned_at: Timestamp,
    /// The last successful run of this action. Set by the service.
    #[serde(default)]
    pub last: Option<LastTime>,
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
    /// Assembles a plan: adds the guards that apply to all plans, sorts them for display and derives the verdict.
    fn new(situation: &Situation<'_>, intent: Intent, mut guards: Vec<Guard>, rehearsed: rehearsal::Rehearsed) -> Self {
        guards.extend(guards::written_back(situation, intent.action()));
        guards.extend(guards::pods_shared(situation, &rehearsed.steps));
        guards.extend(guards::release_loses_writes(situation, &rehearsed.steps).filter(|guard| !guards.contains(guard)));
        guards.sort_by_key(|guard| guard.outcome);
        let status = situation.status;
        Self {
            ensemble: status.name.clone(),
            intent,
            verdict: verdict(&guards),
            guards,
            now: status.strip.clone(),
            after: rehearsed.after,
            steps: rehearsed.steps,
            writes: rehearsed.writes,
            uid: status.uid.clone(),
            seen: status.resource_version.clone(),
            fingerprint: String::new(),
            planned_at: situation.now,
            last: None,
        }
    }

    /// Returns a blocker if a parent object would revert the action's writes, whatever its parameters.
    pub fn written_back(situation: &Situation<'_>, action: ActionKind) -> Option<GuardFact> {
        guards::written_back(situation, action).map(|guard| guard.fact)
    }

    /// Adds a guard that needed I/O, such as a dry run, and updates the verdict.
    pub fn guard(&mut self, guard: Guard) {
        self.guards.push(guard);
        self.guards.sort_by_key(|guard| guard.outcome);
        self.verdict = verdict(&self.guards);
    }

    /// Returns the first blocking guard's fact.
    pub fn obstacle(&self) -> Option<&GuardFact> {
        self.guards.iter().find(|guard| guard.outcome == GuardOutcome::Blocks).map(|guard| &guard.fact)
    }

    /// Returns whether the plan warned that the quorum is lost while `member` restarts, so that the user has accepted it.
    pub fn stops_for(&self, member: &Member) -> bool {
        let said = self.guards.iter().any(|guard| match &guard.fact {
            GuardFact::QuorumStops { pods } => pods.contains(&member.pod),
            GuardFact::SingleMemberAway => true,
            _ => false,
        });
        // For two voters, plans stored by an earlier release warn instead that writes pause while either is down.
        said || self.now.voters.len() == 2
    }

    /// Returns whether the operation may stop after the step at this index.
    ///
    /// It may not stop at two voters, because a crash of either stops all writes (within 1.2 s of a kill on ZooKeeper 3.9). Only plans
    /// stored by an earlier release pass through two voters. Their steps run uninterrupted up to the next size.
    pub fn may_rest_after(&self, step: usize) -> bool {
        // Once triggered, the owner continues the restart whether or not Menagerie watches it.
        if self.steps.get(step).is_some_and(|planned| matches!(planned.step, Step::TriggerRestart { .. })) {
            return false;
        }
        let began_at_two = self.now.voters.len() == 2;
        self.steps.get(step).is_none_or(|planned| began_at_two || planned.during.voters.len() != 2)
    }
}

/// Returns the verdict for the worst outcome among the guards.
pub fn verdict(guards: &[Guard]) -> PlanVerdict {
    match guards.iter().map(|g| g.outcome).min() {
        Some(GuardOutcome::Blocks) => PlanVerdict::Blocked,
        Some(GuardOutcome::Warns) => PlanVerdict::Warned,
        _ => PlanVerdict::Allowed,
    }
}
