//! Confirms a plan. The plan is recomputed, must match the confirmed one and must not be blocked.
//! It is stored with its audit record before anything is changed.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, OperationId,
    actions::intent::Intent,
    error::AppError,
    plan::{GuardFact, Plan},
    self_service::policy::{PolicyDecision, PolicyFact},
};
use menagerie_store::{AuditedNotice, BeginOptions};
use menagerie_view::requests::page::Submitted;
use serde_json::json;

use super::OperationService;
use crate::{
    admission::{
        Admission,
        operation::{busy, outdated},
    },
    input::validate_reason,
};

impl OperationService {
    pub(super) async fn confirm_plan(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: &Intent,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<Submitted<OperationId>> {
        let planned = self.actions.plan(cx, name, intent).await;
        // The user saw the ensemble when planning, so its disappearance is a conflict, not a wrong
        // URL.
        let map_not_found = |error: Error| match error.kind {
            AppError::NoEnsemble { .. }
                if fingerprint.is_some_and(|expected| !expected.is_empty()) =>
            {
                outdated(name)
            }
            _ => error,
        };
        self.begin_operation(cx, planned.map_err(map_not_found)?, reason, fingerprint).await
    }

    /// Runs the checks that every confirmed plan must pass, most informative first, then stores the
    /// operation or files a request.
    pub(crate) async fn begin_operation(
        &self,
        cx: &RequestContext,
        plan: Plan,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<Submitted<OperationId>> {
        self.begin_operation_for(cx, plan, reason, fingerprint, None).await
    }

    /// Like [`Self::begin_operation`], for a step of the data operation `parent`, which it doesn't
    /// end.
    pub(crate) async fn begin_operation_for(
        &self,
        cx: &RequestContext,
        plan: Plan,
        reason: &str,
        fingerprint: Option<&str>,
        parent: Option<OperationId>,
    ) -> Result<Submitted<OperationId>> {
        let name = plan.ensemble.clone();
        if let Some(operation) = self.lookup.running_operation(&name) {
            return Err(busy(&name, operation));
        }
        // A ban outlasts the other blockers, so fixing one of those wouldn't help.
        if let Some(check) = plan.policy.as_ref().and_then(PolicyDecision::blocker)
            && matches!(check.fact, PolicyFact::Action { .. })
        {
            return Err(Error::new(
                check.clone().into_error(),
                format!("could not change ensemble `{name}`: a policy forbids it"),
            ));
        }
        if let Some(fact) = plan.blocker() {
            return Err(Error::new(
                AppError::Blocked { fact: Box::new(fact.clone()) },
                format!("could not change ensemble `{name}`: blocked"),
            ));
        }
        // Without Postgres the policies are unknown, so the fingerprint may differ for no other
        // reason.
        if let Some(Err(kind)) = plan.policy.as_ref().map(PolicyDecision::ensure_allowed) {
            return Err(Error::new(
                kind,
                format!("could not check the policies of ensemble `{name}`"),
            ));
        }
        if fingerprint.is_some_and(|expected| expected != plan.fingerprint) {
            return Err(outdated(&name));
        }
        ensure_losses_confirmed(&plan, fingerprint)?;
        ensure_emergency_declared(&plan, cx.submit.emergency.as_deref())?;
        let reason = validate_reason(reason)?;
        let events = match self.admission.admit(cx, plan.policy.as_ref())? {
            Admission::Request => {
                return self
                    .admission
                    .file_operation(cx, &plan, reason)
                    .await
                    .map(Submitted::Requested);
            }
            Admission::Emergency => vec![self.admission.emergency_event(
                cx,
                &name,
                plan.intent.action().descriptor().audit_action,
            )],
            Admission::Now => Vec::new(),
        };
        let options = BeginOptions {
            claim: self.policies.capacity_claim(&plan).await?,
            events,
            parent,
            ..BeginOptions::default()
        };
        self.record_operation(cx, plan, reason, &options).await.map(Submitted::Started)
    }

    /// Stores the operation of a plan that has passed all checks, and wakes the engine.
    pub(crate) async fn record_operation(
        &self,
        cx: &RequestContext,
        plan: Plan,
        reason: &str,
        options: &BeginOptions,
    ) -> Result<OperationId> {
        let name = plan.ensemble.clone();
        let intent =
            self.operation_audit_intent(cx, plan.intent.action(), &name, reason, Some(&plan));
        let requested_emergency =
            options.request.as_ref().and_then(|stored| stored.request.emergency.as_ref());
        let emergency = requested_emergency
            .map(|decision| decision.comment.as_str())
            .or(cx.submit.emergency.as_deref());
        // A request may have been filed when it needed none.
        ensure_emergency_declared(&plan, emergency)?;
        let mut options = options.clone();
        options.events.extend(self.tenants.tenant_events(cx, &plan, reason, emergency));
        // The other ensemble's administrators get every znode of the source.
        if let Intent::Restore { source, at, zxid } = &plan.intent
            && *source != name
        {
            let audit = self
                .backups
                .backup_read_intent(
                    cx,
                    source,
                    json!({
                        "backup": at.rfc3339(),
                        "zxid": zxid.map(|zxid| zxid.to_string()),
                        "into": name.to_string(),
                    }),
                )
                .with_reason(reason);
            options.events.push(AuditedNotice { audit, notices: Vec::new() });
        }
        self.admission.record_operation(plan, &intent, &options).await
    }
}

/// Fails with the plan's first loss, unless a fingerprint shows that the user has read the plan.
/// The caller has compared the fingerprint.
pub(crate) fn ensure_losses_confirmed(plan: &Plan, fingerprint: Option<&str>) -> Result<()> {
    match (plan.losses().next(), fingerprint) {
        (Some(loss), None) => Err(unconfirmed(plan, loss.clone())),
        _ => Ok(()),
    }
}

/// Fails if the plan overrides the protection of tenants without an emergency.
fn ensure_emergency_declared(plan: &Plan, emergency: Option<&str>) -> Result<()> {
    match (plan.sharing_facts().find(|fact| fact.needs_emergency()), emergency) {
        (Some(fact), None) => Err(unconfirmed(plan, fact.clone().into())),
        _ => Ok(()),
    }
}

fn unconfirmed(plan: &Plan, fact: GuardFact) -> Error {
    let message =
        format!("could not change ensemble `{}`: a warning is unconfirmed", plan.ensemble);
    Error::new(AppError::Blocked { fact: Box::new(fact) }, message)
}
