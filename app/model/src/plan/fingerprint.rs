//! The part of a plan that a user confirms.

use serde::Serialize;

use super::{GuardFact, GuardOutcome, Plan, Step};
use crate::{
    EnsembleName, Uid,
    actions::{create::fact::CreateFact, intent::Intent},
    self_service::policy::PolicyDecision,
};

/// The part of a plan that is hashed into its fingerprint.
///
/// Counters, ages and Kubernetes messages are left out, so a confirmation is only refused if the
/// steps, warnings or blockers have changed.
#[derive(Serialize)]
pub struct FingerprintInput<'a> {
    ensemble: &'a EnsembleName,
    uid: &'a Uid,
    intent: &'a Intent,
    against: Vec<(GuardOutcome, GuardFact)>,
    steps: Vec<&'a Step>,
    /// A user who asked for an approval must not start the change because the rule was lifted
    /// meanwhile.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    needs_approval: bool,
}

impl Plan {
    pub fn fingerprint_input(&self) -> FingerprintInput<'_> {
        let against = self.guards.iter().filter(|guard| {
            guard.outcome != GuardOutcome::Passes && guard.fact.affects_fingerprint()
        });
        FingerprintInput {
            ensemble: &self.ensemble,
            uid: &self.uid,
            intent: &self.intent,
            against: against
                .map(|guard| (guard.outcome, guard.fact.without_volatile_parts()))
                .collect(),
            steps: self.steps.iter().map(|planned| &planned.step).collect(),
            needs_approval: self.policy.as_ref().is_some_and(PolicyDecision::needs_approval),
        }
    }
}

impl GuardFact {
    /// Returns whether the fact could change the user's decision. An image that a node has pulled
    /// meanwhile only saves time.
    const fn affects_fingerprint(&self) -> bool {
        !matches!(self, GuardFact::Create(CreateFact::ImagePull { .. }))
    }

    /// Clears the parts that change on their own, such as the restart count and message of a
    /// crashing pod.
    fn without_volatile_parts(&self) -> GuardFact {
        match self {
            GuardFact::VoterDown { myid, .. } => GuardFact::VoterDown { myid: *myid, cause: None },
            // The number of clients changes constantly. Only their presence matters.
            GuardFact::ClientsConnected { .. } => GuardFact::ClientsConnected { clients: 0 },
            GuardFact::DryRun { refused: Some(_) } => {
                GuardFact::DryRun { refused: Some(String::new()) }
            }
            other => other.clone(),
        }
    }
}
