//! Decides which remedies a viewer can use now. Uses only in-memory state, so policies and dry runs are left to the plan.

use menagerie_model::{
    EnsembleName, Verb,
    access::{Rights, Scope},
    alert::Alert,
    ensemble::finding::Finding,
    plan::{
        Intent, PlanContext,
        remedy::{self, Remedy},
    },
};

use super::inputs::PlanInputs;
use crate::Services;

impl Services {
    /// Returns the remedies for a finding, or none if its ensemble has just disappeared.
    pub(crate) fn remedies(&self, rights: &Rights, name: &EnsembleName, finding: &Finding) -> Vec<Remedy> {
        self.choose_remedies(rights, name, |context, is_available| {
            remedy::for_finding(context, finding, &self.config.versions, is_available)
        })
    }

    /// Returns the remedies for a firing alert. One on a cluster or on Menagerie itself has none.
    pub(crate) fn alert_remedies(&self, rights: &Rights, alert: &Alert) -> Vec<Remedy> {
        let Scope::Ensemble(name) = &alert.scope else { return Vec::new() };
        self.choose_remedies(rights, name, |context, is_available| remedy::for_alert(context, alert, &self.config.versions, is_available))
    }

    fn choose_remedies(
        &self,
        rights: &Rights,
        name: &EnsembleName,
        choose: impl FnOnce(&PlanContext<'_>, &dyn Fn(&Remedy) -> bool) -> Vec<Remedy>,
    ) -> Vec<Remedy> {
        let Ok((status, observed)) = self.ensemble_state(name) else { return Vec::new() };
        let can_plan = |intent: Intent| {
            rights.may(intent.action().descriptor().verb, name)
                && self.compute_plan(name, &intent, &PlanInputs::default()).is_ok_and(|plan| plan.blocker().is_none())
        };
        let is_available = |remedy: &Remedy| match remedy {
            Remedy::Action(action) => {
                rights.may(action.descriptor().verb, name)
                    && self.ability(&status, *action).is_some_and(|ability| ability.blocked_by.is_none())
            }
            Remedy::RestartMember(myid) => can_plan(Intent::RestartMember { myid: *myid }),
            Remedy::ReplaceMember(myid) => can_plan(Intent::Replace { myid: *myid }),
            Remedy::ScaleTo(to) => can_plan(Intent::Scale { to: *to }),
            Remedy::UpgradeTo(_) => self.upgrade_blocker(&status, rights, name).is_none(),
            Remedy::Logs(_) => rights.may(Verb::LogRead, name),
            Remedy::Clients => rights.may(Verb::ZnodeRead, name),
            Remedy::Backups => self.backup_summary(rights, name).is_some(),
            Remedy::Credentials => rights.may(Verb::Admin, name),
            Remedy::Command(..) => true,
        };
        let running = self.running_operation(name);
        choose(&self.plan_context(&status, &observed, running.as_ref(), &[]), &is_available)
    }
}
