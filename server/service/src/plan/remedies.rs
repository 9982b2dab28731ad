//! Decides which remedies a viewer can use now. Uses only in-memory state, so policies and dry runs are left to the plan.

use menagerie_model::{
    EnsembleName, Verb,
    access::Rights,
    ensemble::finding::Finding,
    plan::{
        Intent,
        remedy::{self, Remedy},
    },
};

use super::inputs::PlanInputs;
use crate::Services;

impl Services {
    /// Returns the remedies for a finding, or none if its ensemble has just disappeared.
    pub(crate) fn remedies(&self, rights: &Rights, name: &EnsembleName, finding: &Finding) -> Vec<Remedy> {
        let Ok((status, observed)) = self.ensemble_state(name) else { return Vec::new() };
        let can_plan = |intent: Intent| {
            rights.may(intent.action().descriptor().verb, name)
                && self.compute_plan(name, &intent, &PlanInputs::default()).is_ok_and(|plan| plan.blocker().is_none())
        };
        let is_available = |remedy: &Remedy| match remedy {
            Remedy::Action(action) => {
                rights.may(action.descriptor().verb, name)
                    && self.abilities(&status).iter().any(|ability| ability.action == *action && ability.blocked_by.is_none())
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
        remedy::for_finding(&self.plan_context(&status, &observed, running.as_ref(), &[]), finding, &self.config.versions, &is_available)
    }
}
