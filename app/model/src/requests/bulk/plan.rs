//! The plan of a bulk change: one plan per ensemble.

use serde::{Deserialize, Serialize};

use super::{BulkChange, BulkItem};
use crate::{
    EnsembleName,
    actions::{
        ActionKind,
        bulk::BulkError,
        settings::SettingsFact,
        upgrade::{UpgradeFact, VersionChange},
    },
    plan::{GuardFact, GuardOutcome, Plan},
    requests::Cause,
    self_service::policy::{CheckResult, PolicyDecision, Timing},
};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BulkPlan {
    pub action: ActionKind,
    pub concurrency: u16,
    /// In the order in which they start.
    pub items: Vec<(EnsembleName, ItemPlan)>,
    /// Covers the fingerprints of all plans, their order and the concurrency. Set by the service.
    pub fingerprint: String,
}

/// A bulk change's plan for one ensemble.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum ItemPlan {
    /// The plan may be blocked.
    Planned(Box<Plan>),
    /// It has the version or the settings already, and is left out.
    Unchanged,
    Unavailable(Cause),
}

impl ItemPlan {
    pub fn blocker(&self) -> Option<Cause> {
        match self {
            Self::Planned(plan) => Cause::from_guards(&plan.guards),
            Self::Unchanged => None,
            Self::Unavailable(cause) => Some(cause.clone()),
        }
    }
}

/// An ensemble only counts as unchanged if nothing else is wrong with it. A failed upgrade also
/// leaves the new image in the template.
impl From<Plan> for ItemPlan {
    fn from(plan: Plan) -> Self {
        let blockers = plan
            .guards
            .iter()
            .filter(|guard| guard.outcome == GuardOutcome::Blocks)
            .map(|guard| &guard.fact);
        let blockers: Vec<&GuardFact> =
            blockers.filter(|fact| !matches!(fact, GuardFact::Policy(_))).collect();
        match blockers[..] {
            [
                GuardFact::Settings(SettingsFact::SettingsChanged { count: 0 })
                | GuardFact::Upgrade(UpgradeFact::TargetVersion {
                    change: VersionChange::SameImage,
                    ..
                }),
            ] => Self::Unchanged,
            _ => Self::Planned(Box::new(plan)),
        }
    }
}

impl BulkPlan {
    /// Returns the plans of the ensembles that would change, with the canary's first.
    pub fn plans(&self) -> impl Iterator<Item = &Plan> {
        self.items.iter().filter_map(|(_, item)| {
            if let ItemPlan::Planned(plan) = item { Some(&**plan) } else { None }
        })
    }

    /// Returns why it can't be confirmed. A blocked ensemble is never left out silently.
    pub fn blocker(&self) -> Option<BulkError> {
        match self.items.iter().find(|(_, item)| item.blocker().is_some()) {
            Some((name, _)) => Some(BulkError::Blocked { ensemble: Box::new(name.clone()) }),
            None => self.plans().next().is_none().then_some(BulkError::NothingToChange),
        }
    }

    pub fn to_change(&self) -> BulkChange {
        BulkChange {
            action: self.action,
            concurrency: self.concurrency,
            items: self.plans().map(BulkItem::from_plan).collect(),
            paused: None,
        }
    }

    /// Combines the checks that don't pass, or returns `None` if no policy applies.
    ///
    /// The timing is the canary's, unless some ensemble has no opening at all.
    pub fn policy(&self) -> Option<PolicyDecision> {
        let decisions: Vec<&PolicyDecision> =
            self.plans().filter_map(|plan| plan.policy.as_ref()).collect();
        let mut checks = Vec::new();
        for check in decisions.iter().flat_map(|decision| &decision.checks) {
            if check.result != CheckResult::Passes && !checks.contains(check) {
                checks.push(check.clone());
            }
        }
        let timing = if decisions.iter().any(|decision| decision.timing() == Timing::NoOpening) {
            Timing::NoOpening
        } else {
            self.plans().next()?.policy.as_ref().map_or(Timing::Open, PolicyDecision::timing)
        };
        (!decisions.is_empty()).then(|| PolicyDecision::new(checks, timing))
    }

    /// Returns the typical duration if no ensemble has to wait.
    pub fn estimate_s(&self) -> u32 {
        let mut estimates = self.plans().map(Plan::estimate_s);
        let mut slots = vec![estimates.next().unwrap_or_default(); usize::from(self.concurrency)];
        for estimate in estimates {
            if let Some(earliest) = slots.iter_mut().min() {
                *earliest += estimate;
            }
        }
        slots.into_iter().max().unwrap_or_default()
    }
}
