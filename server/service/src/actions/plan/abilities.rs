//! Lists the actions on an ensemble, each with its first blocker.

use menagerie_model::{
    EnsembleName, EnsembleStatus,
    actions::{ActionKind, AppliesTo},
    plan::GuardFact,
};
use menagerie_planner::{
    adopt, configure, context::PlanContext, delete, expand_volumes, outage, parent_blocker,
    pod_template, repair, replace, restart, restore, scale, security, upgrade,
};
use menagerie_view::ensemble::page::ActionAvailability;

use crate::actions::ActionService;

impl ActionService {
    /// Returns an ensemble's actions, with the reason for each blocked one. Uses only in-memory
    /// state.
    pub fn abilities(&self, status: &EnsembleStatus) -> Vec<ActionAvailability> {
        self.abilities_among(status, &ActionKind::MENU)
    }

    /// Returns one of [`Self::abilities`], without planning the others.
    pub(crate) fn ability(
        &self,
        status: &EnsembleStatus,
        action: ActionKind,
    ) -> Option<ActionAvailability> {
        self.abilities_among(status, &[action]).pop()
    }

    fn abilities_among(
        &self,
        status: &EnsembleStatus,
        actions: &[ActionKind],
    ) -> Vec<ActionAvailability> {
        let Some(observed) =
            self.state.observed(&status.name).filter(|observed| observed.name.kind().has_pods())
        else {
            return Vec::new();
        };
        let running = self.lookup.running_operation(&status.name);
        let stopped = observed.stopped.is_some();
        let context = self.plan_context(status, &observed, None, &[]);
        let is_changing = running.is_some();
        let ability = |action: ActionKind| {
            let is_applicable = match action.descriptor().applies_to {
                AppliesTo::Running => !stopped || outage::allows_while_stopped(&context, action),
                AppliesTo::Stopped => stopped,
                AppliesTo::Any => true,
            };
            if !is_applicable {
                return ActionAvailability {
                    action,
                    blocked_by: Some(GuardFact::IsStopped { stopped }),
                };
            }
            let missing = self.missing_permissions(&status.name, action, status.driver);
            let context = self.plan_context(status, &observed, running.as_ref(), &missing);
            let blocked_by =
                parent_blocker(&context, action).or_else(|| self.action_blocker(&context, action));
            ActionAvailability { action, blocked_by }
        };
        let listed = actions
            .iter()
            .copied()
            .filter(|action| self.is_action_listed(&context, *action, is_changing));
        listed.map(ability).collect()
    }

    /// Lists Repair and Replace only when needed, since they would otherwise alarm users.
    fn is_action_listed(
        &self,
        context: &PlanContext<'_>,
        action: ActionKind,
        is_changing: bool,
    ) -> bool {
        let status = context.status;
        match action {
            ActionKind::Repair => repair::is_needed(context),
            ActionKind::Adopt => adopt::is_adoptable(status),
            ActionKind::Security => security::is_offered(status),
            ActionKind::UndoAdoption => adopt::can_undo(context),
            ActionKind::Restore => self.backups.may_have_exact_backups() && status.is_native(),
            ActionKind::Recover => {
                self.backups.is_enabled() && !is_changing && restore::is_recovery_offered(context)
            }
            ActionKind::Replace => !is_changing && replace::candidate(context).is_some(),
            _ => ActionKind::MENU.contains(&action),
        }
    }

    /// Returns the reason to show in place of an action's form.
    pub(crate) fn form_blocker(
        &self,
        name: &EnsembleName,
        action: ActionKind,
    ) -> Option<GuardFact> {
        let (status, _) = self.lookup.ensemble_state(name).ok()?;
        self.ability(&status, action)?.blocked_by
    }

    /// Returns what blocks an action before the user has chosen its parameters.
    fn action_blocker(&self, context: &PlanContext<'_>, action: ActionKind) -> Option<GuardFact> {
        match action {
            ActionKind::Scale => scale::blocker(context),
            ActionKind::Restart => restart::blocker(context),
            ActionKind::Upgrade => upgrade::blocker(context),
            ActionKind::Configure => outage::blocker(context, configure::blocker(context)),
            ActionKind::PodTemplate => outage::blocker(context, pod_template::blocker(context)),
            ActionKind::Security => security::blocker(context),
            ActionKind::Delete => delete::blocker(context),
            ActionKind::Restore => restore::blocker(context, self.backups.is_enabled()),
            ActionKind::Recover => restore::recovery_blocker(context, self.backups.is_enabled()),
            ActionKind::Replace => replace::blocker(context, replace::candidate(context)?),
            ActionKind::ExpandVolumes => {
                expand_volumes::blocker(context, &self.member_claims(context.status))
            }
            _ => self.intent_blocker(context, action.descriptor().intent?),
        }
    }

    /// Returns the action that recovers from a failed change, if it is needed and not blocked.
    pub fn recovery_action(&self, status: &EnsembleStatus) -> Option<ActionKind> {
        let offered = self.abilities_among(status, &[ActionKind::Repair, ActionKind::UndoAdoption]);
        offered
            .into_iter()
            .find(|ability| ability.blocked_by.is_none())
            .map(|ability| ability.action)
    }
}
