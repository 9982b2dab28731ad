//! Files, approves and controls bulk changes. Each is a request, even if it needs no approval and
//! starts at once.

mod plan;
mod run;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    audit::AuditAction,
    error::AppError,
    form_field::InvalidField,
    operations::{ControlRequest, OperationRow},
    requests::{Cause, Decision, RequestId, Subject, SubmitOptions, bulk::BulkChange},
    self_service::{policy::PolicyDecision, request_state::RequestState},
};
use menagerie_store::{AuditIntent, StoredRequest};
use menagerie_view::requests::bulk::{
    form::{BulkForm, BulkSpec},
    page::BulkProgress,
};
use serde_json::json;
use tracing::error;

use super::RequestService;
use crate::{
    admission::file::{ensure_schedulable, schedule},
    boxed,
    input::invalid,
    operations::ensure_losses_confirmed,
};

pub(super) use self::plan::warnings_fingerprint;

/// How often a control is tried again if the bulk change advanced meanwhile.
const MAX_CONTROL_ATTEMPTS: usize = 20;

impl RequestService {
    /// Files the bulk change that was reviewed with this fingerprint. Refusals are audited too.
    #[boxed]
    pub async fn request_bulk(
        &self,
        cx: &RequestContext,
        form: &BulkForm,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<RequestId> {
        let spec = authorize_form(cx, form)?;
        let cx = cx.with_submit(SubmitOptions { allow_request: true, ..cx.submit.clone() });
        let result = self.file_bulk(&cx, &spec, reason, fingerprint).await;
        if let Err(refusal) = &result {
            let ensembles: Vec<String> = spec.ensembles.iter().map(ToString::to_string).collect();
            let attempt = AuditIntent::new(
                &cx,
                spec.action.kind().descriptor().audit_action,
                self.clock.now(),
            );
            let attempt = attempt
                .with_reason(reason)
                .with_change(None, Some(json!({"ensembles": ensembles})));
            if let Err(error) = self.store.record_refused(&attempt, refusal.kind.into_str()).await {
                error!(
                    request_id = cx.request_id,
                    error = %error,
                    "could not record that a bulk change was refused"
                );
            }
        }
        result
    }

    /// Returns a bulk change with its running operations, and how the caller can control it.
    #[boxed]
    pub async fn bulk_progress(&self, cx: &RequestContext, id: &RequestId) -> Result<BulkProgress> {
        let mut request = self.visible_request(cx, id).await?.request;
        let bulk = request.subject.bulk_mut().ok_or_else(not_bulk)?;
        let operations = self.observe_bulk(bulk).await?;
        let mut controls = bulk.controls();
        controls.retain(|control| {
            request.state == RequestState::Started && bulk.may_control(&cx.rights(), *control)
        });
        Ok(BulkProgress { request, operations, controls, now: self.clock.now() })
    }

    /// Holds back, releases or cancels the ensembles that haven't started. Running operations have
    /// their own controls.
    #[boxed]
    pub async fn control_bulk(
        &self,
        cx: &RequestContext,
        id: &RequestId,
        control: ControlRequest,
    ) -> Result<()> {
        for _ in 0..MAX_CONTROL_ATTEMPTS {
            let mut stored = self.visible_request(cx, id).await?;
            let intent = self.apply_control(cx, &mut stored, control)?;
            if self.store.control_bulk(&stored, &intent).await? {
                self.operations_wake.notify_waiters();
                return Ok(());
            }
        }
        Err(refused(AppError::InvalidState))
    }

    fn apply_control(
        &self,
        cx: &RequestContext,
        stored: &mut StoredRequest,
        control: ControlRequest,
    ) -> Result<AuditIntent> {
        let request = &mut stored.request;
        let rights = cx.rights();
        let may_control =
            request.subject.bulk().is_some_and(|bulk| bulk.may_control(&rights, control));
        if !may_control && let Some(verb) = request.subject.missing_verb(&rights) {
            // This fails too, and audits the denial.
            cx.authorize_within(verb, &request.scope)?;
        }
        let bulk = request.subject.bulk_mut().ok_or_else(not_bulk)?;
        if request.state != RequestState::Started {
            return Err(refused(AppError::WrongRequestState { state: request.state }));
        }
        if !bulk.controls().contains(&control) {
            return Err(refused(AppError::InvalidState));
        }
        let now = self.clock.now();
        let decision = Decision { by: cx.actor.clone(), at: now, comment: String::new() };
        bulk.paused = None;
        let action = match control {
            ControlRequest::Continue => AuditAction::Continue,
            ControlRequest::Pause => {
                bulk.paused = Some(decision);
                AuditAction::Pause
            }
            ControlRequest::Abort => {
                bulk.cancel_waiting();
                request.closure = Some(decision);
                AuditAction::Abort
            }
        };
        stored.due_at = Some(now);
        Ok(AuditIntent::new(cx, action, now)
            .with_change(None, Some(json!({"request": request.id, "scope": request.scope}))))
    }

    async fn file_bulk(
        &self,
        cx: &RequestContext,
        spec: &BulkSpec,
        reason: &str,
        fingerprint: Option<&str>,
    ) -> Result<RequestId> {
        let plan = self.plan_spec(cx, spec).await?;
        if let Some(blocker) = plan.blocker() {
            return Err(invalid_field(blocker.into()));
        }
        let decision = plan.policy();
        self.admission.admit(cx, decision.as_ref())?;
        if fingerprint.is_some_and(|expected| expected != plan.fingerprint) {
            return Err(refused(AppError::PlanOutdated));
        }
        for item in plan.plans() {
            ensure_losses_confirmed(item, fingerprint)?;
        }
        let canary = plan.plans().next();
        if let (Some(at), Some(canary)) = (cx.submit.start.time(), canary) {
            ensure_schedulable(
                self.policies
                    .policy_timing(&canary.ensemble, &[plan.action.into()], canary.estimate_s(), at)
                    .await?,
            )?;
        }
        let mut stored =
            self.admission.pending_request(cx, Subject::Bulk(plan.to_change()), reason).await?;
        if !decision.as_ref().is_some_and(PolicyDecision::needs_approval) {
            schedule(&mut stored, decision.as_ref(), self.clock.now());
        }
        let id = self.admission.insert_request(cx, &stored, None, None).await?;
        self.operations_wake.notify_waiters();
        Ok(id)
    }

    /// Moves a pending bulk change to its state after an approval, or ends it if one of its changes
    /// is no longer possible.
    pub(super) async fn approve_bulk(
        &self,
        stored: &mut StoredRequest,
        fingerprint: Option<&str>,
    ) -> Result<()> {
        let mut bulk = stored.request.subject.bulk().ok_or_else(not_bulk)?.clone();
        let plan = match self.review_bulk(stored, &bulk).await {
            Ok(plan) => plan,
            Err(cause) => return self.refuse_approval(stored, cause).await,
        };
        let decision = plan.policy();
        if let Some(decision) = &decision {
            decision.ensure_allowed().map_err(refused)?;
        }
        let lasting = plan
            .items
            .iter()
            .filter_map(|(_, item)| item.blocker())
            .find(|cause| !cause.is_temporary());
        if let Some(cause) = lasting {
            return self.refuse_approval(stored, cause).await;
        }
        let new_warnings = bulk.new_warnings(&plan);
        if !new_warnings.is_empty()
            && fingerprint != Some(warnings_fingerprint(stored.id, &new_warnings).as_str())
        {
            return Err(refused(AppError::PlanOutdated));
        }
        bulk.accept_warnings(&new_warnings);
        stored.request.subject = Subject::Bulk(bulk);
        schedule(stored, decision.as_ref(), self.clock.now());
        Ok(())
    }

    /// Fails, and ends the request unless the cause may pass.
    async fn refuse_approval(&self, stored: &mut StoredRequest, cause: Cause) -> Result<()> {
        if cause.is_temporary()
            && let Cause::Refused { error } = cause
        {
            return Err(refused(*error));
        }
        self.end_request(stored, RequestState::Outdated, Some(cause)).await?;
        Err(refused(AppError::WrongRequestState { state: RequestState::Outdated }))
    }

    /// Updates the active items from their operations, and returns those.
    async fn observe_bulk(&self, bulk: &mut BulkChange) -> Result<Vec<OperationRow>> {
        let mut rows = Vec::new();
        for item in &bulk.items {
            if let Some(id) = &item.operation
                && item.state.is_active()
            {
                rows.extend(self.store.find_operation(id).await?.map(|operation| operation.row));
            }
        }
        bulk.observe(&rows);
        Ok(rows)
    }
}

/// Validates a form, and authorises its action on every ensemble.
fn authorize_form(cx: &RequestContext, form: &BulkForm) -> Result<BulkSpec> {
    let spec = form.check().map_err(invalid_field)?;
    for name in &spec.ensembles {
        cx.authorize(spec.action.kind().descriptor().verb, name)?;
    }
    Ok(spec)
}

fn invalid_field(InvalidField { field, error }: InvalidField) -> Error {
    invalid(field, error)
}

fn not_bulk() -> Error {
    Error::new(AppError::InvalidState, "could not treat a request for one change as a bulk change")
}

fn refused(kind: AppError) -> Error {
    let message = format!("could not proceed with a bulk change: {}", kind.into_str());
    Error::new(kind, message)
}
