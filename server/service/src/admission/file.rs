//! Files requests. The caller has authorized the change, and [`AdmissionService::admit`] has found
//! that it must wait.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    Timestamp,
    access::RoleRequest,
    alerts::notice::NoticeKind,
    error::AppError,
    plan::Plan,
    requests::{
        Cause, ChangeRequest, Decision, MAX_OPEN_PER_ACCOUNT, RequestId, StartTime, Subject,
        SubmitOptions, direct_change::DirectChange,
    },
    self_service::{
        policy::{PolicyDecision, Timing},
        request_state::RequestState,
    },
};
use menagerie_store::{NewRequest, Principal, RequestEffect, RequestError, StoredRequest};
use uuid::Uuid;

use super::{AdmissionService, ensure_open, event};
use crate::input::validate_reason;

impl AdmissionService {
    pub(crate) async fn file_operation(
        &self,
        cx: &RequestContext,
        plan: &Plan,
        reason: &str,
    ) -> Result<RequestId> {
        if let Some(at) = cx.submit.start.time() {
            ensure_schedulable(self.policies.plan_timing(plan, at).await?)?;
        }
        let mut stored = self.pending_request(cx, Subject::from_plan(plan), reason).await?;
        let mut effect = None;
        if !plan.policy.as_ref().is_some_and(PolicyDecision::needs_approval) {
            schedule(&mut stored, plan.policy.as_ref(), self.clock.now());
            effect = self.reservation_for(plan).await?;
        }
        self.insert_request(cx, &stored, None, effect).await
    }

    /// Files a direct change. `payload` is its data, which is kept only until the request ends.
    pub(super) async fn file_direct(
        &self,
        cx: &RequestContext,
        change: DirectChange,
        decision: Option<&PolicyDecision>,
        reason: &str,
        payload: Option<String>,
    ) -> Result<RequestId> {
        if let Some(at) = cx.submit.start.time() {
            ensure_schedulable(self.direct_timing(&change, at).await?)?;
        }
        let mut stored = self.pending_request(cx, Subject::Direct(change), reason).await?;
        if !decision.is_some_and(PolicyDecision::needs_approval) {
            schedule(&mut stored, decision, self.clock.now());
        }
        self.insert_request(cx, &stored, payload.as_deref(), None).await
    }

    /// Files a request for a role. It always needs an approval, and has no start time.
    pub(crate) async fn file_role_request(
        &self,
        cx: &RequestContext,
        role: RoleRequest,
        reason: &str,
    ) -> Result<RequestId> {
        let stored = self
            .pending_request(&cx.with_submit(SubmitOptions::default()), Subject::Role(role), reason)
            .await?;
        self.insert_request(cx, &stored, None, None).await
    }

    pub(crate) async fn reservation_for(&self, plan: &Plan) -> Result<Option<RequestEffect>> {
        Ok(self
            .policies
            .capacity_claim(plan)
            .await?
            .map(|claim| RequestEffect::Reserve(Box::new(claim))))
    }

    pub(crate) async fn pending_request(
        &self,
        cx: &RequestContext,
        subject: Subject,
        reason: &str,
    ) -> Result<StoredRequest> {
        let id = Uuid::now_v7();
        let now = self.clock.now();
        let expires_at = cx.submit.approval_deadline(now);
        let emergency = cx.submit.emergency.as_ref().map(|reason| Decision {
            by: cx.actor.clone(),
            at: now,
            comment: reason.trim().into(),
        });
        let request = ChangeRequest {
            id: RequestId(id.to_string()),
            scope: subject.scope(),
            subject,
            state: RequestState::Pending,
            reason: validate_reason(reason)?.to_owned(),
            requested_by: cx.actor.clone(),
            requested_at: now,
            start: cx.submit.start,
            expires_at,
            approval: None,
            emergency,
            closure: None,
            cause: None,
            operation: None,
            ended_at: None,
        };
        let controllers = self.access.controllers(cx.account()).await?;
        Ok(StoredRequest {
            id,
            revision: 0,
            request,
            requester: principal(cx)?,
            controllers,
            approver: None,
            due_at: Some(expires_at),
        })
    }

    pub(crate) async fn insert_request(
        &self,
        cx: &RequestContext,
        stored: &StoredRequest,
        payload: Option<&str>,
        effect: Option<RequestEffect>,
    ) -> Result<RequestId> {
        let request = &stored.request;
        let kind = if request.state == RequestState::Pending {
            NoticeKind::Requested
        } else {
            NoticeKind::Scheduled
        };
        let mut events =
            vec![event::by_user(cx, request, kind, &request.reason, request.requested_at)];
        if let Some(emergency) = &request.emergency {
            events.push(event::by_user(
                cx,
                request,
                NoticeKind::Overridden,
                &emergency.comment,
                emergency.at,
            ));
        }
        let new = NewRequest { stored, request_id: &cx.request_id, payload };
        match self.store.file_request(&new, effect.as_ref(), &events).await {
            Ok(id) => Ok(RequestId(id.to_string())),
            Err(error) => Err(self.request_error(error).await),
        }
    }

    pub(crate) async fn request_error(&self, error: RequestError) -> Error {
        match error {
            RequestError::Changed => {
                Error::new(AppError::InvalidState, "could not update a request that has changed")
            }
            RequestError::TooMany => Error::new(
                AppError::TooManyRequests { max: MAX_OPEN_PER_ACCOUNT },
                "could not file another request",
            ),
            RequestError::Ceiling(exceeded) => self.policies.ceiling_error(*exceeded).await,
            RequestError::Database(error) => error.into(),
        }
    }
}

/// Identifies the caller for the checks at the start. A token that was just revoked must not pass
/// for a session, which has no limit.
pub(crate) fn principal(cx: &RequestContext) -> Result<Principal> {
    let token = cx.access.token_id();
    if token.is_none() && cx.access.token().is_some() {
        return Err(Error::new(AppError::TokenRefused, "could not act through a revoked token"));
    }
    Ok(Principal { account: cx.account(), token })
}

/// Marks a request as approved, and sets when it is due and when it expires.
pub(crate) fn schedule(
    stored: &mut StoredRequest,
    decision: Option<&PolicyDecision>,
    now: Timestamp,
) {
    let request = &mut stored.request;
    // An emergency is for now. It must not let the change run at any hour of the next week.
    let start = if request.emergency.is_some() { StartTime::At(now) } else { request.start };
    let opening = match decision.map(PolicyDecision::timing) {
        Some(Timing::WaitsUntil(at)) if start.time().is_none() => Some(at),
        _ => None,
    };
    request.state = RequestState::Approved;
    request.expires_at = start.start_deadline(opening.unwrap_or(now));
    request.cause = opening.map(|at| Cause::OutsideWindow { until: Some(at) });
    stored.due_at = Some(start.time().unwrap_or(now));
}

pub(crate) fn ensure_schedulable(timing: Timing) -> Result<()> {
    ensure_open(timing)
        .map_err(|kind| Error::new(kind, "could not schedule a change outside of its windows"))
}
