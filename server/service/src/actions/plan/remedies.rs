//! Decides which evidence a viewer gets, and which remedies they can use now. Uses only in-memory
//! state, so policies and dry runs are left to the plan.

use menagerie_model::{
    EnsembleName, EnsembleStatus, Verb,
    access::{Rights, Scope},
    actions::{
        intent::Intent,
        remedy::{Diagnosis, Purpose, Remedy},
    },
    alerts::Alert,
    ensemble::{
        explanation::{Clue, ClueSource},
        finding::Finding,
    },
    znodes::ZnodePath,
};
use menagerie_planner::{context::PlanContext, remedy, replace::MemberResources};

use super::inputs::PlanInputs;
use crate::actions::ActionService;

impl ActionService {
    /// Returns the remedies for a finding, or none if its ensemble has just disappeared.
    pub(crate) fn remedies(
        &self,
        rights: &Rights,
        name: &EnsembleName,
        finding: &Finding,
    ) -> Vec<Remedy> {
        self.finding_remedies(Some(rights), name, finding)
    }

    /// Returns a finding's explanation and remedies. Without `rights`, they are for a receiver,
    /// whose readers may have any role.
    pub(crate) fn diagnose_finding(
        &self,
        rights: Option<&Rights>,
        status: &EnsembleStatus,
        finding: &Finding,
    ) -> Diagnosis {
        let explanation = status.explanation_of(finding).cloned().unwrap_or_default();
        Diagnosis {
            explanation: explanation
                .redacted(|clue| rights.is_none_or(|rights| may_read(rights, &status.name, clue))),
            remedies: self.finding_remedies(rights, &status.name, finding),
        }
    }

    /// Adds the diagnosis of a firing alert's finding, if that is still current. `rights` is as in
    /// [`Self::diagnose_finding`].
    pub fn diagnose_alert(&self, rights: Option<&Rights>, alert: &Alert) -> Alert {
        let mut alert = alert.clone();
        if let (Scope::Ensemble(name), None) = (&alert.scope, alert.resolved_at)
            && let Ok(status) = self.lookup.status_of(name)
            && let Some(current) = status.findings.iter().find(|current| alert.reports(current))
        {
            alert.diagnosis = Some(Box::new(self.diagnose_finding(rights, &status, current)));
        }
        alert
    }

    /// Returns the remedies for a firing alert. One on a cluster or on Menagerie itself has none.
    pub(crate) fn alert_remedies(&self, rights: &Rights, alert: &Alert) -> Vec<Remedy> {
        let Scope::Ensemble(name) = &alert.scope else { return Vec::new() };
        self.choose_remedies(Some(rights), name, |context, is_available| {
            remedy::for_alert(context, alert, &self.config.versions, is_available)
        })
    }

    fn finding_remedies(
        &self,
        rights: Option<&Rights>,
        name: &EnsembleName,
        finding: &Finding,
    ) -> Vec<Remedy> {
        self.choose_remedies(rights, name, |context, is_available| {
            remedy::for_finding(context, finding, &self.config.versions, is_available)
        })
    }

    fn choose_remedies(
        &self,
        rights: Option<&Rights>,
        name: &EnsembleName,
        choose: impl FnOnce(&PlanContext<'_>, &dyn Fn(&Remedy) -> bool) -> Vec<Remedy>,
    ) -> Vec<Remedy> {
        let Ok((status, observed)) = self.lookup.ensemble_state(name) else { return Vec::new() };
        let may = |verb| rights.is_none_or(|rights| rights.may(verb, name));
        // Whether a volume is retained would have to be read, so only an export counts as a way to
        // keep data that differs.
        let resources = MemberResources {
            can_export: status.has_data_difference() && self.backups.is_enabled(),
            ..MemberResources::default()
        };
        let inputs = PlanInputs { resources, ..PlanInputs::default() };
        let can_plan = |intent: Intent| {
            may(intent.action().descriptor().verb)
                && self
                    .compute_plan(name, &intent, &inputs)
                    .is_ok_and(|plan| plan.blocker().is_none())
        };
        let is_available = |remedy: &Remedy| match remedy {
            _ if !name.kind().has_pods() && remedy.needs_kubernetes() => false,
            Remedy::Addresses => rights.is_none_or(|rights| rights.may_everywhere(Verb::Admin)),
            Remedy::Action(action) => {
                may(action.descriptor().verb)
                    && self
                        .ability(&status, *action)
                        .is_some_and(|ability| ability.blocked_by.is_none())
            }
            Remedy::RestartMember(myid) => can_plan(Intent::RestartMember { myid: *myid }),
            Remedy::ReplaceMember(myid) => can_plan(Intent::Replace { myid: *myid }),
            Remedy::ScaleTo(to) => can_plan(Intent::Scale { to: *to }),
            Remedy::UpgradeTo(_) => {
                rights.is_none_or(|rights| self.upgrade_blocker(&status, rights, name).is_none())
            }
            Remedy::IsolateTenants => may(Verb::Admin),
            Remedy::Logs(_) => may(Verb::LogRead),
            Remedy::Clients => may(Verb::ZnodeRead),
            Remedy::Znode(path) => {
                rights.is_none_or(|rights| rights.may_at(Verb::ZnodeRead, name, path))
            }
            Remedy::CleanUp(path) => {
                path.depth() > 0
                    && rights.is_none_or(|rights| rights.may_at(Verb::ZnodeDelete, name, path))
            }
            Remedy::CloseZnodes => rights
                .is_none_or(|rights| rights.may_at(Verb::ZnodeWrite, name, &ZnodePath::root())),
            Remedy::Backups => {
                rights.is_some_and(|rights| self.backups.backup_summary(rights, name).is_some())
            }
            Remedy::Restore { .. } => may(Verb::Admin) && self.backups.has_backups(&status),
            Remedy::AcceptLoss => rights.is_some() && may(Verb::Configure),
            Remedy::Credentials => may(Verb::Admin),
            Remedy::Command(Purpose::ExpandVolume, _) => self
                .member_claims(&status)
                .iter()
                .all(|claim| claim.allows_expansion != Some(false)),
            Remedy::Command(..) => true,
        };
        let running = self.lookup.running_operation(name);
        let mut remedies =
            choose(&self.plan_context(&status, &observed, running.as_ref(), &[]), &is_available);
        remedies.retain(|remedy| name.kind().has_pods() || !remedy.needs_kubernetes());
        remedies
    }
}

fn may_read(rights: &Rights, name: &EnsembleName, clue: &Clue) -> bool {
    match clue.source {
        ClueSource::Log => rights.may(Verb::LogRead, name),
        ClueSource::Znode => {
            clue.path().is_some_and(|path| rights.may_at(Verb::ZnodeRead, name, &path))
        }
        ClueSource::Client => rights.may(Verb::ZnodeRead, name),
        ClueSource::Event
        | ClueSource::Pod
        | ClueSource::File
        | ClueSource::Poll
        | ClueSource::Comparison => true,
    }
}
