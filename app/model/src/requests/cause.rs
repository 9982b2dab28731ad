//! Why a request waits, or why it ended without its change.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::{
    Timestamp,
    actions::{
        replace::{AgreementFact, ReplaceFact},
        size::ScaleFact,
    },
    error::AppError,
    opensaola::PackageBlocker,
    plan::{Guard, GuardFact, GuardOutcome, preflight::PreflightFact},
    self_service::{capacity::CeilingResult, policy::PolicyFact},
};

/// The reason why a request doesn't or didn't start.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Cause {
    /// No approver decided in time.
    NotDecided,
    /// The time to start passed, for example because Menagerie wasn't running.
    StartMissed,
    /// No maintenance window is open, or a freeze applies. `until` is `None` if no opening is in
    /// sight.
    OutsideWindow {
        until: Option<Timestamp>,
    },
    /// The ensemble was deleted, and may have been created again.
    EnsembleGone,
    /// The same input now means another change, for example another image for the version.
    ChangeDiffers,
    /// The plan has a warning that neither person saw.
    NewWarning {
        fact: Box<GuardFact>,
    },
    /// The change needed no approval when it was scheduled, but needs one now.
    ApprovalRequired,
    /// The requester's role, account or token has ended.
    RequesterLostRights,
    /// The approver's role, account or token has ended.
    ApproverLostRights,
    /// The server stopped during a direct change, which may have been made in part or in full.
    Interrupted,
    /// A guard blocks the plan.
    Blocked {
        fact: Box<GuardFact>,
    },
    PackageBlocked {
        blocker: Box<PackageBlocker>,
    },
    /// Any other error.
    Refused {
        error: Box<AppError>,
    },
}

impl Cause {
    /// Returns what blocks a plan. A temporary blocker comes first, because the others may only be
    /// its symptoms.
    pub fn from_guards(guards: &[Guard]) -> Option<Self> {
        let blockers = guards.iter().filter(|guard| guard.outcome == GuardOutcome::Blocks);
        blockers
            .min_by_key(|guard| !is_temporary_blocker(&guard.fact))
            .map(|guard| Self::Blocked { fact: Box::new(guard.fact.clone()) })
    }

    /// Returns the stable key used in responses and audit rows.
    pub fn key(&self) -> &'static str {
        if let Self::Refused { error } = self { error.into_str() } else { self.into() }
    }

    /// Returns whether the cause may pass, so that the request should wait instead of ending.
    pub fn is_temporary(&self) -> bool {
        match self {
            Self::OutsideWindow { .. } => true,
            // A member that is rejoining after an election.
            Self::NewWarning { fact } => matches!(**fact, GuardFact::VoterRestartsFirst { .. }),
            Self::Blocked { fact } => is_temporary_blocker(fact),
            Self::Refused { error } => {
                matches!(**error, AppError::Busy { .. } | AppError::RateLimited { .. })
                    || error.status() >= 500
            }
            _ => false,
        }
    }
}

/// Unwraps the errors that the browser can't deserialize as an [`AppError`].
impl From<AppError> for Cause {
    fn from(error: AppError) -> Self {
        match error {
            AppError::Blocked { fact } => Self::Blocked { fact },
            AppError::PackageBlocked { blocker } => {
                Self::PackageBlocked { blocker: Box::new(blocker) }
            }
            AppError::OutsideWindow { until } => Self::OutsideWindow { until },
            AppError::NoEnsemble { .. } => Self::EnsembleGone,
            AppError::PlanOutdated => Self::ChangeDiffers,
            error => Self::Refused { error: Box::new(error) },
        }
    }
}

/// Returns whether a blocker describes a busy or unhealthy ensemble, and not a fault of the change.
fn is_temporary_blocker(fact: &GuardFact) -> bool {
    if let GuardFact::Policy(check) = fact {
        return match &check.fact {
            PolicyFact::Ceiling(ceiling) => ceiling.result == CeilingResult::Unknown,
            // That is a fault of the policy, not of the change.
            other => *other == PolicyFact::Unreadable,
        };
    }
    matches!(
        fact,
        GuardFact::AllVotersServe { .. }
            | GuardFact::VoterDown { .. }
            | GuardFact::StateUnknown
            | GuardFact::ListsDiffer
            | GuardFact::OneLeader { .. }
            | GuardFact::NoRollout { .. }
            | GuardFact::NoOtherOperation { .. }
            | GuardFact::LeaseHeldByOther { .. }
            | GuardFact::OperatorProblem { .. }
            | GuardFact::DataDiffers { .. }
            | GuardFact::Agreement(AgreementFact::Disputed { .. } | AgreementFact::Unproven)
            | GuardFact::DryRun { .. }
            | GuardFact::Preflight(PreflightFact::PodUnschedulable { .. })
            | GuardFact::Preflight(PreflightFact::LowerPodUnready { .. })
            | GuardFact::Scale(ScaleFact::MembersWithoutVote { .. })
            | GuardFact::Scale(ScaleFact::SizeUnsettled { .. })
            | GuardFact::Replace(ReplaceFact::MemberStarts { .. })
            | GuardFact::Replace(ReplaceFact::OthersServe { .. })
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        EnsembleName, OperationId,
        actions::{create::fact::CreateFact, repair::RepairFact},
    };

    #[test]
    fn only_busy_or_unhealthy_ensembles_are_waited_for() {
        let blocked = |fact| AppError::Blocked { fact: Box::new(fact) };
        for (error, is_temporary) in [
            (AppError::Busy { operation: OperationId("1".into()) }, true),
            (AppError::ClusterUnreachable { cluster: "alpha".into() }, true),
            (blocked(GuardFact::OneLeader { leader: None }), true),
            (blocked(GuardFact::Repair(RepairFact::NothingToRepair)), false),
            (
                blocked(GuardFact::Create(CreateFact::NameFree {
                    taken_by: Some("StatefulSet zk".into()),
                })),
                false,
            ),
            (AppError::NoEnsemble { name: EnsembleName::new("alpha", "orders", "zk") }, false),
            (AppError::PlanOutdated, false),
        ] {
            assert_eq!(Cause::from(error.clone()).is_temporary(), is_temporary, "{error:?}");
        }
    }
}
