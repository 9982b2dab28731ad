//! Plans, which preview an operation: its guards, its steps with the quorum at each, and its
//! writes.

pub mod admission;
pub mod deployed_settings;
mod fingerprint;
mod guard;
mod losses;
pub mod preflight;
pub mod proposed_change;
pub mod setting_risk;
pub mod setting_timing;
pub mod step;

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, EnsembleStatus, Member, QuorumBar, Timestamp, Uid,
    access::Scope,
    actions::{
        adoption::AdoptionStep, delete::DeleteFact, intent::Intent, restart::RestartFact,
        sharing::SharingFact,
    },
    ensemble::storage::StorageLocation,
    self_service::policy::{CheckResult, PolicyDecision},
};
pub use fingerprint::FingerprintInput;
pub use guard::{Guard, GuardFact, GuardOutcome};

pub use step::{DiffLine, PlannedStep, Step, Write};

/// A checked intent. The same value is displayed, returned by the API, confirmed by its fingerprint
/// and stored with the operation.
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
    /// The top-level object's UID. An object recreated with the same name is a different ensemble.
    /// Empty for a creation.
    pub uid: Uid,
    /// That object's resource version at planning time. Empty for a creation.
    #[serde(rename = "seen")]
    pub observed_version: String,
    /// The hex SHA-256 of [`Plan::fingerprint_input`], which the user confirms. Set by the service.
    pub fingerprint: String,
    pub planned_at: Timestamp,
    /// The last successful run of this action. Set by the service.
    #[serde(default)]
    pub last: Option<LastRun>,
    /// The decision of the covering policies, if there are any. Set by the service.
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

    /// Puts a step that changes no member before all others.
    pub fn prepend_step(&mut self, step: Step, estimate_s: u16) {
        self.steps.insert(0, PlannedStep { step, during: self.now.clone(), estimate_s });
        self.writes.iter_mut().for_each(|write| write.step += 1);
    }

    pub fn sharing_facts(&self) -> impl Iterator<Item = &SharingFact> {
        self.guards.iter().filter_map(|guard| {
            if let GuardFact::Sharing(fact) = &guard.fact { Some(fact) } else { None }
        })
    }

    /// Returns the scopes of the tenants' policies that ask for an approval. The approver needs the
    /// role there too.
    pub fn tenant_approval_scopes(&self) -> Vec<&Scope> {
        let checks = self
            .policy
            .iter()
            .flat_map(|decision| &decision.checks)
            .filter(|check| check.result == CheckResult::NeedsApproval);
        checks.map(|check| &check.scope).filter(|scope| !scope.covers(&self.ensemble)).collect()
    }

    /// Attaches the decision of the policies, and a blocking guard for each refusal.
    ///
    /// Unavailable policies add no guard, so that the plan keeps its fingerprint and can be
    /// confirmed once Postgres is back.
    pub fn set_policy(&mut self, decision: PolicyDecision) {
        if !decision.is_unavailable() {
            for check in decision.checks.iter().filter(|check| check.result == CheckResult::Refuses)
            {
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
        let step =
            self.steps.iter().position(|planned| planned.step.deployed_replicas().is_some())?;
        let lines = &self.writes.iter().find(|write| usize::from(write.step) == step)?.lines;
        Some(
            lines
                .iter()
                .flat_map(
                    |(DiffLine::Same(line) | DiffLine::Added(line) | DiffLine::Removed(line))| {
                        [line, "\n"]
                    },
                )
                .collect(),
        )
    }

    /// Returns the name that a form must confirm it with, if any: that of a replaced member's pod,
    /// or else the ensemble's.
    pub fn name_to_type(&self) -> Option<&str> {
        if !matches!(self.intent, Intent::Replace { .. }) {
            return self.intent.needs_typed_name(&self.now).then_some(&self.ensemble.name);
        }
        self.steps.iter().find_map(|planned| match &planned.step {
            Step::ReplaceMember { lost } => Some(lost.pod.as_str()),
            _ => None,
        })
    }

    /// Returns the typical duration of all steps.
    pub fn estimate_s(&self) -> u32 {
        self.steps.iter().map(|planned| u32::from(planned.estimate_s)).sum()
    }

    /// Returns the guards other than the refusals of policies.
    pub fn own_guards(&self) -> impl Iterator<Item = &Guard> {
        self.guards.iter().filter(|guard| !matches!(guard.fact, GuardFact::Policy(_)))
    }

    /// Returns the first permanent blocker, or else the first of any kind.
    pub fn blocker(&self) -> Option<&GuardFact> {
        self.guards
            .iter()
            .filter(|guard| guard.outcome == GuardOutcome::Blocks)
            .map(|guard| &guard.fact)
            .min_by_key(|fact| !fact.is_permanent())
    }

    /// Returns whether the plan warned that the quorum is lost while `member` restarts, so that the
    /// user has accepted it.
    pub fn expects_outage_for(&self, member: &Member) -> bool {
        let has_warning = self.guards.iter().any(|guard| match &guard.fact {
            GuardFact::Restart(RestartFact::QuorumStops { pods }) => pods.contains(&member.pod),
            GuardFact::Restart(RestartFact::SingleMemberOutage) => true,
            _ => false,
        });
        // For two voters, plans stored by an earlier release warn instead that writes pause while
        // either is down.
        has_warning || self.now.voters.len() == 2
    }

    /// Returns whether the operation may stop after the step at this index.
    ///
    /// It may not stop at two voters, because a crash of either stops all writes (within 1.2 s of a
    /// kill on ZooKeeper 3.9). Only plans stored by an earlier release pass through two voters.
    /// Their steps run uninterrupted up to the next size.
    pub fn can_pause_after(&self, step: usize) -> bool {
        // Once triggered, the owner continues the restart whether or not Menagerie watches it.
        if self
            .steps
            .get(step)
            .is_some_and(|planned| matches!(planned.step, Step::TriggerRestart { .. }))
        {
            return false;
        }
        // The outage would last as long as the pause.
        if self.steps.get(step).is_some_and(
            |planned| matches!(&planned.step, Step::Restore(step) if step.leaves_members_held()),
        ) {
            return false;
        }
        // With `OrderedReady`, Menagerie's template couldn't start after the loss of all pods: none
        // is Ready without a quorum.
        if self
            .steps
            .get(step + 1)
            .is_some_and(|next| matches!(next.step, Step::Adoption(AdoptionStep::Recreate { .. })))
            && self.intent == Intent::Adopt
        {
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

/// The last successful operation of the same kind on the same ensemble, which is the best estimate
/// of the duration.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastRun {
    pub ended_at: Timestamp,
    pub took_s: u32,
    /// The longest period without a leader during the run, if measured.
    pub longest_leaderless_ms: Option<u64>,
}

/// Returns whether deleting the volumes removes only data that goes with the ensemble anyway.
/// `keeping` is the plan that would keep them.
///
/// Spare volumes may outlive the ensemble whatever its policy.
pub fn loses_volumes_anyway(keeping: &Plan, status: &EnsembleStatus) -> bool {
    let is_only_in_pod = |Member { volume, storage, .. }: &Member| {
        volume.is_none()
            && storage.other_claims.is_empty()
            && storage.data == StorageLocation::Pod
            && storage.log == StorageLocation::Pod
    };
    let loses_all = |guard: &Guard| match &guard.fact {
        GuardFact::Delete(DeleteFact::VolumesNotRetained { .. }) => true,
        GuardFact::DataAtRisk(_) => status.members.iter().all(is_only_in_pod),
        _ => false,
    };
    status.spare_volumes.is_empty() && keeping.guards.iter().any(loses_all)
}
