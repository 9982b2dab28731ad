//! Describes a plan in the terms that policies check.

use super::{GuardFact, Plan, Step};
use crate::{
    actions::{adoption::AdoptionFact, intent::Intent},
    self_service::policy::{EnsembleSize, ProposedChange, TimeLimits, change::SizeChange},
};

impl<'a> ProposedChange<'a> {
    /// Like [`Self::from_intent`], with what only the steps tell.
    pub fn from_plan(plan: &'a Plan, current: EnsembleSize) -> Self {
        let mut change = Self::from_intent(&plan.intent, current);
        change.estimate_s = plan.estimate_s();
        for guard in &plan.guards {
            if let GuardFact::Adoption(AdoptionFact::VersionChanges { to, .. }) = &guard.fact {
                change.version = Some(to);
            }
        }
        // Promoted observers add no pod, but the ensemble gets more voters.
        if let Intent::ScaleWithObservers { to, observers } = plan.intent
            && usize::from(to) > plan.now.voters.len()
        {
            change.size = Some(SizeChange::GrowsTo(EnsembleSize {
                members: to.saturating_add(observers),
                ..current
            }));
        }
        if plan.intent.target_voters().is_some() || plan.intent == Intent::UndoAdoption {
            change.restarts_members =
                plan.steps.iter().any(|planned| matches!(planned.step, Step::RestartMember { .. }));
        }
        if plan.steps.iter().any(|planned| matches!(planned.step, Step::RecoverMembers { .. })) {
            change.time_limits = Some(TimeLimits::None);
        }
        change
    }
}
