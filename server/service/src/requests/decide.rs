//! Approves, declines, withdraws and overrides requests.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    Verb,
    access::Scope,
    alerts::notice::NoticeKind,
    audit::AuditAction,
    error::AppError,
    requests::{Cause, ChangeRequest, Decision, RequestId, Subject},
    self_service::{policy::Timing, request_state::RequestState},
};
use menagerie_store::{AuditIntent, RequestEffect, RequestError, StoredRequest};
use menagerie_view::requests::permissions::RequestAction;
use tracing::error;

use super::{
    RequestService,
    review::{self, Review},
};
use crate::{
    admission::{
        event,
        file::{ensure_schedulable, principal, schedule},
    },
    boxed,
    input::validate_reason,
};

impl RequestService {
    /// Acts on an open request. Refusals are audited too.
    ///
    /// An approval accepts the warnings that the requester saw. If there are more now, it needs the
    /// `fingerprint` of the request's page.
    #[boxed]
    pub async fn decide_request(
        &self,
        cx: &RequestContext,
        id: &RequestId,
        action: RequestAction,
        comment: &str,
        fingerprint: Option<&str>,
    ) -> Result<()> {
        let stored = self.visible_request(cx, id).await?;
        let attempt =
            event::by_user(cx, &stored.request, notice_kind(action), comment, self.clock.now())
                .audit;
        let result = self.apply_decision(cx, stored, action, comment, fingerprint).await;
        if let Err(refusal) = &result
            && let Err(error) = self.store.record_refused(&attempt, refusal.kind.into_str()).await
        {
            error!(
                request_id = cx.request_id,
                error = %error,
                "could not record that a decision was refused ({})",
                refusal.kind.into_str()
            );
        }
        result
    }

    async fn apply_decision(
        &self,
        cx: &RequestContext,
        mut stored: StoredRequest,
        action: RequestAction,
        comment: &str,
        fingerprint: Option<&str>,
    ) -> Result<()> {
        self.request_caller(cx, &stored).await?.check(action, &stored.request).map_err(refused)?;
        let now = self.clock.now();
        if now >= stored.request.expires_at {
            return Err(refused(AppError::WrongRequestState { state: RequestState::Expired }));
        }
        let comment = if action.needs_reason() || !comment.trim().is_empty() {
            validate_reason(comment)?
        } else {
            ""
        };
        let decision =
            Some(Decision { by: cx.actor.clone(), at: now, comment: comment.to_owned() });
        let mut effect = None;
        match action {
            RequestAction::Approve => {
                effect = self.prepare_approval(cx, &mut stored, fingerprint).await?;
                stored.approver = Some(principal(cx)?);
                stored.request.approval = decision;
            }
            RequestAction::Decline | RequestAction::Withdraw => {
                stored.end(
                    if action == RequestAction::Decline {
                        RequestState::Declined
                    } else {
                        RequestState::Withdrawn
                    },
                    None,
                    now,
                );
                stored.request.closure = decision;
            }
            RequestAction::Override => {
                if let Subject::Operation { ensemble, intent, .. } = &stored.request.subject {
                    self.tenants.authorize_override(cx, ensemble, intent).await?;
                }
                stored.request.emergency = decision;
                schedule(&mut stored, None, now);
            }
        }
        let events = [event::by_user(cx, &stored.request, notice_kind(action), comment, now)];
        match self.store.update_request(&mut stored, effect.as_ref(), &events).await {
            Ok(()) => {}
            Err(RequestError::Changed) => {
                let state = self.find_request(cx, &stored.request.id).await?.state;
                return Err(refused(AppError::WrongRequestState { state }));
            }
            Err(error) => return Err(self.admission.request_error(error).await),
        }
        if matches!(effect, Some(RequestEffect::Grant(..))) {
            self.accounts.refresh_after_commit().await;
        }
        self.operations_wake.notify_waiters();
        Ok(())
    }

    /// Moves `stored` to its state after an approval, and returns what takes effect with it.
    async fn prepare_approval(
        &self,
        cx: &RequestContext,
        stored: &mut StoredRequest,
        fingerprint: Option<&str>,
    ) -> Result<Option<RequestEffect>> {
        if stored.request.subject.bulk().is_some() {
            return self.approve_bulk(stored, fingerprint).await.map(|()| None);
        }
        let review = self.review_for_approval(stored).await?;
        let now = self.clock.now();
        if let Subject::Role(role) = stored.request.subject.clone() {
            cx.authorize_grant(&role.scope)?;
            stored.end(RequestState::Done, None, now);
            let audit = AuditIntent::new(cx, AuditAction::BindRole, now)
                .with_reason(&stored.request.reason);
            return Ok(Some(RequestEffect::Grant(role, Box::new(audit))));
        }
        self.ensure_opening(&stored.request, &review).await?;
        schedule(stored, review.decision.as_ref(), now);
        let Some(plan) = &review.plan else { return Ok(None) };
        for scope in plan.tenant_approval_scopes() {
            cx.authorize_within(stored.request.subject.approve_verb(), scope)?;
        }
        let new_warnings = stored.request.subject.new_warnings(plan);
        if !new_warnings.is_empty()
            && fingerprint != Some(review::fingerprint(stored.id, &new_warnings).as_str())
        {
            return Err(refused(AppError::PlanOutdated));
        }
        // The request's emergency was confirmed for the tenants that its plan named then.
        if !new_warnings.is_empty() && plan.sharing_facts().any(|fact| fact.needs_emergency()) {
            cx.authorize_within(Verb::Admin, &Scope::Cluster(plan.ensemble.cluster.clone()))?;
        }
        stored.request.subject.accept_warnings(new_warnings);
        self.admission.reservation_for(plan).await
    }

    /// Fails if windows or freezes have changed so that the approved request could only expire.
    async fn ensure_opening(&self, request: &ChangeRequest, review: &Review) -> Result<()> {
        if request.emergency.is_some() {
            return Ok(());
        }
        let Some(decision) = review.decision.as_ref() else { return Ok(()) };
        let start = request.start.time().map(|at| at.max(self.clock.now()));
        ensure_schedulable(match (start, &review.plan, &request.subject) {
            (Some(at), Some(plan), _) => self.policies.plan_timing(plan, at).await?,
            (Some(at), _, Subject::Direct(change)) => {
                self.admission.direct_timing(change, at).await?
            }
            _ if decision.timing() == Timing::NoOpening => Timing::NoOpening,
            _ => Timing::Open,
        })
    }

    /// Reviews a pending request, and ends it if it no longer describes a possible change.
    ///
    /// A busy or unhealthy ensemble doesn't prevent the approval. A policy or ceiling does, but the
    /// request stays, because they can be changed.
    async fn review_for_approval(&self, stored: &mut StoredRequest) -> Result<Review> {
        let cause = match self.review_request(stored).await {
            Ok(review) => {
                if let Some(decision) = &review.decision {
                    decision.ensure_allowed().map_err(refused)?;
                }
                match self.ensure_unblocked(stored, &review).await {
                    Err(cause) if !cause.is_temporary() => cause,
                    _ => return Ok(review),
                }
            }
            Err(cause) => cause,
        };
        if cause.is_temporary()
            && let Cause::Refused { error } = cause
        {
            return Err(refused(*error));
        }
        self.end_request(stored, RequestState::Outdated, Some(cause)).await?;
        Err(refused(AppError::WrongRequestState { state: RequestState::Outdated }))
    }
}

const fn notice_kind(action: RequestAction) -> NoticeKind {
    match action {
        RequestAction::Approve => NoticeKind::Approved,
        RequestAction::Decline => NoticeKind::Declined,
        RequestAction::Withdraw => NoticeKind::Withdrawn,
        RequestAction::Override => NoticeKind::Overridden,
    }
}

fn refused(kind: AppError) -> Error {
    let message = format!("could not decide a request: {}", kind.into_str());
    Error::new(kind, message)
}
