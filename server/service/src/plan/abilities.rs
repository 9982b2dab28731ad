//! Lists the actions on an ensemble, each with its first blocker.

use menagerie_model::{
    EnsembleStatus,
    action::ActionKind,
    ensemble::page::Ability,
    plan,
    plan::{GuardFact, Plan, Situation},
};

use crate::Services;

impl Services {
    /// Returns an ensemble's actions, with the reason for each blocked one. Uses only in-memory state.
    pub fn abilities(&self, status: &EnsembleStatus) -> Vec<Ability> {
        let Some(observed) = self.present.observed(&status.name) else { return Vec::new() };
        let running = self.running_on(&status.name);
        let ability = |action, obstacle: fn(&Situation<'_>) -> Option<GuardFact>| {
            let missing = self.missing(&status.name, action, status.driver);
            let stopped = observed.stopped.is_some();
            let is_of_now = match action {
                ActionKind::Delete => true,
                ActionKind::Start => stopped,
                _ => !stopped,
            };
            let obstacle = || {
                let now = self.situation(status, &observed, running.as_ref(), &missing);
                Plan::written_back(&now, action).or_else(|| obstacle(&now))
            };
            Ability { action, blocked_by: if is_of_now { obstacle() } else { Some(GuardFact::IsStopped { stopped }) } }
        };
        let mut all = vec![
            ability(ActionKind::Scale, plan::scale::obstacle),
            ability(ActionKind::Restart, plan::restart::obstacle),
            ability(ActionKind::Upgrade, plan::upgrade::obstacle),
            ability(ActionKind::Configure, plan::configure::obstacle),
            ability(ActionKind::PodTemplate, plan::pod_template::obstacle),
            ability(ActionKind::Stop, plan::stop::obstacle),
            ability(ActionKind::Start, plan::start::obstacle),
            ability(ActionKind::Delete, plan::delete::obstacle),
        ];
        // Offer Repair and Replace only when needed, since they would otherwise alarm users.
        let now = self.situation(status, &observed, None, &[]);
        if running.is_none() && plan::replace::candidate(&now).is_some() {
            all.insert(0, ability(ActionKind::Replace, |s| plan::replace::obstacle(s, plan::replace::candidate(s)?)));
        }
        if plan::repair::is_needed(&now) {
            all.insert(0, ability(ActionKind::Repair, plan::repair::obstacle));
        }
        all
    }

    /// Returns the action that recovers from a failed change, if it is needed and not blocked.
    pub fn way_out(&self, status: &EnsembleStatus) -> Option<ActionKind> {
        let repair = self.abilities(status).into_iter().find(|ability| ability.action == ActionKind::Repair);
        repair.filter(|repair| repair.blocked_by.is_none()).map(|repair| repair.action)
    }
}
