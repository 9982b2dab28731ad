//! Applies policies to the changes that aren't operations.
//!
//! Each such change is validated first, and then passes [`AdmissionService::admit_change`]. A
//! change whose policies can't be read doesn't run.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    error::AppError,
    requests::direct_change::{DirectChange, Effect},
    self_service::{
        capacity::Ceilings,
        policy::{
            CheckResult, PolicyAction, PolicyCheck, PolicyDecision, PolicyFact, ProposedChange,
            Timing,
        },
    },
    tenants::TenantChange,
};
use menagerie_view::{fleet::object_action::ObjectAction, requests::page::Submitted};

use super::{Admission, AdmissionService};
use crate::audit::audited::Change;

/// The time that an operator is assumed to take for each member after a package update, which has
/// no plan to estimate it.
const MEMBER_RESTART_S: u32 = 60;

/// The next step for a change that the policies don't refuse.
#[must_use]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Handling {
    Run,
    Request,
}

impl AdmissionService {
    /// Decides whether a change runs now. Audits a refusal or an emergency override.
    pub(crate) async fn admit_change(
        &self,
        cx: &RequestContext,
        change: &Change<'_>,
        decision: Option<&PolicyDecision>,
    ) -> Result<Handling> {
        match self.admit(cx, decision) {
            Ok(Admission::Now) => Ok(Handling::Run),
            Ok(Admission::Request) => Ok(Handling::Request),
            Ok(Admission::Emergency) => {
                let name = change.ensemble.ok_or_else(|| {
                    Error::internal("could not record an emergency without an ensemble")
                })?;
                self.record_emergency(cx, name, change.action).await?;
                Ok(Handling::Run)
            }
            Err(error) if error.kind == AppError::CannotRecord => Err(error),
            Err(refusal) => self.audit.audit_refused_change(cx, change, Err(refusal)).await,
        }
    }

    /// Files a request that is bound to the ensemble which has this name now.
    pub(crate) async fn request_effect<T>(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        effect: Effect,
        decision: Option<&PolicyDecision>,
        reason: &str,
        payload: Option<String>,
    ) -> Result<Submitted<T>> {
        let ensemble_uid = match effect {
            Effect::RemoveVolumes { .. } | Effect::Tenant(TenantChange::Create { .. }) => None,
            _ => Some(self.lookup.status_of(name)?.uid.clone()),
        };
        let change = DirectChange { ensemble: name.clone(), ensemble_uid, effect };
        self.file_direct(cx, change, decision, reason, payload).await.map(Submitted::Requested)
    }

    /// Returns what the policies say about a requested change now.
    pub(crate) async fn direct_decision(
        &self,
        change: &DirectChange,
    ) -> Result<Option<PolicyDecision>> {
        let name = &change.ensemble;
        match &change.effect {
            Effect::Znodes(znodes) => {
                let verbs: Vec<Verb> = znodes.verbs.iter().map(|(verb, _)| *verb).collect();
                self.znode_decision(name, &verbs).await
            }
            Effect::Restore { .. } | Effect::Move { .. } => self.restore_decision(name).await,
            Effect::Tenant(change) => self.policies.decide_tenant(name, change).await,
            Effect::RemoveVolumes { .. } => self.object_decision(name, ObjectAction::Remove).await,
            Effect::Hide { .. } => self.object_decision(name, ObjectAction::Hide).await,
            Effect::UpdatePackage { .. } => self.package_decision(name).await,
        }
    }

    /// Returns when a change could start, from `at` on.
    pub(crate) async fn direct_timing(
        &self,
        change: &DirectChange,
        at: Timestamp,
    ) -> Result<Timing> {
        let name = &change.ensemble;
        let estimate_s = if matches!(change.effect, Effect::UpdatePackage { .. }) {
            self.package_estimate_s(name)?
        } else {
            0
        };
        let proposed = ProposedChange::from_effect(&change.effect);
        self.policies.policy_timing(name, &proposed.actions, estimate_s, at).await
    }

    /// Decides on writes that need these verbs.
    pub(crate) async fn znode_decision(
        &self,
        name: &EnsembleName,
        verbs: &[Verb],
    ) -> Result<Option<PolicyDecision>> {
        let actions: &[PolicyAction] =
            match (verbs.contains(&Verb::ZnodeWrite), verbs.contains(&Verb::ZnodeDelete)) {
                (true, true) => &[PolicyAction::ZnodeWrite, PolicyAction::ZnodeDelete],
                (false, true) => &[PolicyAction::ZnodeDelete],
                (_, false) => &[PolicyAction::ZnodeWrite],
            };
        self.policies.policy_decision(name, actions, None).await
    }

    pub(crate) async fn restore_decision(
        &self,
        target: &EnsembleName,
    ) -> Result<Option<PolicyDecision>> {
        self.policies.policy_decision(target, &[PolicyAction::Restore], None).await
    }

    /// Decides on an object. Hiding counts as deleting, because it ends the ensemble's alerts and
    /// backups, and frees its share of ceilings.
    async fn object_decision(
        &self,
        name: &EnsembleName,
        action: ObjectAction,
    ) -> Result<Option<PolicyDecision>> {
        match action {
            ObjectAction::Remove | ObjectAction::Hide => {
                self.policies.policy_decision(name, &[PolicyAction::Delete], None).await
            }
            ObjectAction::Show => Ok(None),
        }
    }

    /// Like [`Self::object_decision`], but also refuses to hide an ensemble from ceilings that the
    /// caller couldn't raise.
    pub(crate) async fn object_decision_for(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: ObjectAction,
    ) -> Result<Option<PolicyDecision>> {
        match self.object_decision(name, action).await? {
            Some(decision) if action == ObjectAction::Hide && decision.blocker().is_none() => {
                let timing = decision.timing();
                let mut checks = decision.checks;
                checks.extend(self.hiding_refusals(cx, name).await?);
                Ok(Some(PolicyDecision::new(checks, timing)))
            }
            decision => Ok(decision),
        }
    }

    pub(crate) async fn hiding_refusals(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Vec<PolicyCheck>> {
        let mut policies = self.policies.covering_policies(name).await?;
        policies.retain(|policy| {
            policy.ceilings != Ceilings::default()
                && !self.policies.may_change_policy(cx, &policy.scope)
        });
        Ok(policies
            .iter()
            .map(|policy| policy.check(CheckResult::Refuses, PolicyFact::HidesUsage))
            .collect())
    }

    /// Decides on a package update. The new package installs its image for the ensemble's current
    /// ZooKeeper version.
    pub(crate) async fn package_decision(
        &self,
        name: &EnsembleName,
    ) -> Result<Option<PolicyDecision>> {
        let version = self.lookup.status_of(name)?.version.clone().unwrap_or_default();
        let mut change = ProposedChange::new(&[PolicyAction::Upgrade], Some(&version));
        change.estimate_s = self.package_estimate_s(name)?;
        self.policies.decide_change(name, &change).await
    }

    fn package_estimate_s(&self, name: &EnsembleName) -> Result<u32> {
        Ok(u32::from(self.lookup.status_of(name)?.replicas) * MEMBER_RESTART_S)
    }
}

/// Builds the error for a start time on a change that no policy restricts, and that therefore has
/// no request.
pub(crate) fn not_schedulable(change: &str) -> Error {
    let reason = format!("{change} always runs at once; omit this parameter");
    Error::new(
        AppError::BadParameter { name: "startAt".into(), reason },
        "could not schedule a change",
    )
}
