//! Lists the actions on an ensemble, each with its first blocker.

use menagerie_model::{
    EnsembleStatus,
    action::ActionKind,
    ensemble::page::ActionAvailability,
    plan,
    plan::{GuardFact, Plan, PlanContext},
};

use crate::Services;

impl Services {
    /// Returns an ensemble's actions, with the reason for each blocked one. Uses only in-memory state.
    pub fn abilities(&self, status: &EnsembleStatus) -> Vec<ActionAvailability> {
        let Some(observed) = self.state.observed(&status.name) else { return Vec::new() };
        let running = self.running_operation(&status.name);
        let ability = |action, blocker: fn(&PlanContext<'_>) -> Option<GuardFact>| {
            let missing = self.missing_permissions(&status.name, action, status.driver);
            let stopped = observed.stopped.is_some();
            let is_applicable = match action {
                ActionKind::Delete => true,
                ActionKind::Start => stopped,
                _ => !stopped,
            };
            let blocker = || {
                let context = self.plan_context(status, &observed, running.as_ref(), &missing);
                Plan::parent_blocker(&context, action).or_else(|| blocker(&context))
            };
            ActionAvailability { action, blocked_by: if is_applicable { blocker() } else { Some(GuardFact::IsStopped { stopped }) } }
        };
        let mut all = vec![
            ability(ActionKind::Scale, plan::scale::blocker),
            ability(ActionKind::Restart, plan::restart::blocker),
            ability(ActionKind::Upgrade, plan::upgrade::blocker),
            ability(ActionKind::Configure, plan::configure::blocker),
            ability(ActionKind::PodTemplate, plan::pod_template::blocker),
            ability(ActionKind::Stop, plan::stop::blocker),
            ability(ActionKind::Start, plan::start::blocker),
            ability(ActionKind::Delete, plan::delete::blocker),
        ];
        // Offer Repair and Replace only when needed, since they would otherwise alarm users.
        let context = self.plan_context(status, &observed, None, &[]);
        if running.is_none() && plan::replace::candidate(&context).is_some() {
            all.insert(0, ability(ActionKind::Replace, |s| plan::replace::blocker(s, plan::replace::candidate(s)?)));
        }
        if plan::repair::is_needed(&context) {
            all.insert(0, ability(ActionKind::Repair, plan::repair::blocker));
        }
        all
    }

    /// Returns the action that recovers from a failed change, if it is needed and not blocked.
    pub fn recovery_action(&self, status: &EnsembleStatus) -> Option<ActionKind> {
        let repair = self.abilities(status).into_iter().find(|ability| ability.action == ActionKind::Repair);
        repair.filter(|repair| repair.blocked_by.is_none()).map(|repair| repair.action)
    }
}
