//! Starts due requests, and ends those that can no longer start.

use std::{convert::Infallible, time::Duration};

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    Health,
    actions::intent::Intent,
    alerts::notice::NoticeKind,
    error::AppError,
    plan::{GuardFact, Plan},
    requests::{
        Cause, ChangeRequest, Subject,
        direct_change::{DirectChange, Effect},
    },
    self_service::request_state::RequestState,
    timestamp::MINUTE,
};
use menagerie_store::{BeginOptions, RequestError, StoredRequest};
use tokio::time::sleep;
use tracing::warn;
use uuid::Uuid;

use super::{
    RequestService,
    preconditions::{RetryDelays, ensure_no_new_warning, ensure_policies_allow},
    review::Review,
};
use crate::{
    admission::operation::Purpose,
    admission::{event, to_cause},
    boxed,
};

/// How long other replicas leave a claimed request alone.
const CLAIM_MS: i64 = 15_000;
const RETRY: RetryDelays = RetryDelays { blocked_ms: 5_000, window_ms: MINUTE };
/// How long after its last heartbeat a direct change counts as interrupted.
const HEARTBEAT_TIMEOUT_MS: i64 = 2 * MINUTE;
/// How long a decision counts as made on the current plan.
const RECENT_DECISION_MS: i64 = MINUTE;
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(15);

impl RequestService {
    /// Claims up to `limit` due requests for [`Self::advance_request`].
    #[boxed]
    pub async fn claim_due_requests(&self, limit: usize) -> Result<Vec<Uuid>> {
        let now = self.clock.now();
        Ok(self.store.claim_due_requests(now, now.plus_ms(CLAIM_MS), limit).await?)
    }

    /// Starts, ends or defers a request. Safe to call at any time, and on several replicas at once.
    #[boxed]
    pub async fn advance_request(&self, id: Uuid) -> Result<()> {
        let Some(mut stored) =
            self.store.find_request(id).await?.filter(|stored| !stored.request.is_final())
        else {
            return Ok(());
        };
        let now = self.clock.now();
        let request = &stored.request;
        let not_before = request.start.time().filter(|at| *at > now && request.emergency.is_none());
        match (request.state, not_before) {
            (RequestState::Started, _) | (RequestState::Approved, None)
                if request.subject.bulk().is_some() =>
            {
                Box::pin(self.advance_bulk(stored)).await
            }
            // A heartbeat sets a later time than a claim does.
            (RequestState::Started, _) if stored.due_at > Some(now.plus_ms(CLAIM_MS)) => Ok(()),
            (RequestState::Started, _) => {
                self.end_request(&mut stored, RequestState::Failed, Some(Cause::Interrupted)).await
            }
            (state, _) if now >= request.expires_at => {
                let default = if state == RequestState::Pending {
                    Cause::NotDecided
                } else {
                    Cause::StartMissed
                };
                let cause = request.cause.clone().unwrap_or(default);
                self.end_request(&mut stored, RequestState::Expired, Some(cause)).await
            }
            (RequestState::Approved, None) => self.start_or_defer(stored).await,
            (RequestState::Approved, Some(at)) => {
                Ok(self.store.defer_request(&stored, at, None).await?)
            }
            _ => Ok(self.store.defer_request(&stored, request.expires_at, None).await?),
        }
    }

    /// Ends a request on Menagerie's behalf, unless it has changed since it was read.
    pub(super) async fn end_request(
        &self,
        stored: &mut StoredRequest,
        state: RequestState,
        cause: Option<Cause>,
    ) -> Result<()> {
        let kind = match state {
            RequestState::Done => NoticeKind::Done,
            RequestState::Expired => NoticeKind::Expired,
            RequestState::Outdated => NoticeKind::Outdated,
            RequestState::Withdrawn => NoticeKind::Withdrawn,
            _ => NoticeKind::Failed,
        };
        let now = self.clock.now();
        stored.end(state, cause, now);
        let events = [event::by_server(&stored.request, kind, now)];
        match self.store.update_request(stored, None, &events).await {
            Ok(()) | Err(RequestError::Changed) => Ok(()),
            Err(error) => Err(self.admission.request_error(error).await),
        }
    }

    /// If another replica or a person was faster, the start fails, and the writes here find another
    /// revision and do nothing.
    async fn start_or_defer(&self, mut stored: StoredRequest) -> Result<()> {
        let started = match self.review_for_start(&stored).await {
            Ok(review) => self.start_request(stored.clone(), review).await.map_err(to_cause),
            Err(cause) => Err(cause),
        };
        match started {
            Ok(()) => Ok(()),
            Err(cause) if cause.is_temporary() => {
                let until =
                    RETRY.next_attempt(&cause, self.clock.now()).min(stored.request.expires_at);
                Ok(self.store.defer_request(&stored, until, Some(&cause)).await?)
            }
            Err(cause) => self.end_request(&mut stored, RequestState::Outdated, Some(cause)).await,
        }
    }

    /// Checks all that must hold at the start.
    async fn review_for_start(&self, stored: &StoredRequest) -> Result<Review, Cause> {
        let request = &stored.request;
        self.ensure_approver_rights(stored, &request.scope).await?;
        let review = self.review_request(stored).await?;
        ensure_policies_allow(request, review.decision.as_ref(), self.clock.now())?;
        self.ensure_unblocked(stored, &review).await?;
        if let Some(plan) = &review.plan {
            for scope in plan.tenant_approval_scopes() {
                self.ensure_approver_rights(stored, scope).await?;
            }
            if self.risks_unseen_clients(request, plan) {
                return Err(Cause::Blocked { fact: Box::new(GuardFact::StateUnknown) });
            }
            ensure_no_new_warning(request.subject.new_warnings(plan))?;
        }
        Ok(review)
    }

    /// Returns whether a deletion or stop lacks its warning about clients only because they haven't
    /// been counted, as on a new replica.
    ///
    /// A person may go ahead without the count, as they can without a request. An unattended start
    /// may not.
    fn risks_unseen_clients(&self, request: &ChangeRequest, plan: &Plan) -> bool {
        let Ok(status) = self.lookup.status_of(&plan.ensemble) else { return false };
        // The plan's total leaves out members that haven't responded.
        let is_idle = status.members.iter().all(|member| member.clients() == Some(0));
        let is_counted = plan.guards.iter().any(|guard| {
            matches!(
                guard.fact,
                GuardFact::ClientsConnected { clients } if clients > 0 || is_idle
            )
        });
        let is_stopped = status.health == Health::Stopped;
        let mut decisions = request.approval.iter().chain(&request.emergency);
        let is_attended =
            decisions.any(|decision| plan.planned_at < decision.at.plus_ms(RECENT_DECISION_MS));
        matches!(plan.intent, Intent::Delete { .. } | Intent::Stop | Intent::Restore { .. })
            && !is_counted
            && !is_stopped
            && !is_attended
    }

    async fn start_request(&self, mut stored: StoredRequest, review: Review) -> Result<()> {
        let now = self.clock.now();
        stored.end(RequestState::Started, None, now);
        let mut events = vec![event::by_server(&stored.request, NoticeKind::Started, now)];
        if let Some(plan) = review.plan {
            let reason = stored.request.reason.clone();
            let options = BeginOptions {
                claim: self.policies.capacity_claim(&plan).await?,
                request: Some(stored),
                events,
                ..BeginOptions::default()
            };
            self.operations.record_operation(&review.requester, plan, &reason, &options).await?;
        } else if let Subject::Direct(change) = stored.request.subject.clone() {
            let planned =
                self.plan_direct_change(&review.requester, stored.id, &change, Purpose::Start);
            if let Some(mut planned) = Box::pin(planned).await? {
                let reason = stored.request.reason.clone();
                // A restore's request is done once the restore has begun. That also erases its
                // substitute ACL.
                if matches!(change.effect, Effect::Restore { .. }) {
                    stored.end(RequestState::Done, None, now);
                    events.push(event::by_server(&stored.request, NoticeKind::Done, now));
                }
                planned.options.request = Some(stored);
                planned.options.events.extend(events);
                let started =
                    self.admission.start_data_operation(&review.requester, planned, &reason);
                return started.await.map(drop);
            }
            // The start is committed first, so a crash can cut the change short but never repeat
            // it.
            stored.due_at = Some(now.plus_ms(HEARTBEAT_TIMEOUT_MS));
            if let Err(error) = self.store.update_request(&mut stored, None, &events).await {
                return Err(self.admission.request_error(error).await);
            }
            self.run_started_change(&review.requester, stored, &change).await?;
        }
        Ok(())
    }

    async fn run_started_change(
        &self,
        cx: &RequestContext,
        mut stored: StoredRequest,
        change: &DirectChange,
    ) -> Result<()> {
        let result = tokio::select! {
            result = Box::pin(self.run_direct_change(cx, stored.id, change, &stored.request.reason)) => result,
            never = self.send_heartbeats(&stored) => match never {},
        };
        match result {
            Ok(()) => self.end_request(&mut stored, RequestState::Done, None).await,
            // This error says that nothing was changed, but Postgres may have failed after the
            // writes.
            Err(error) if error.kind == AppError::CannotRecord => {
                self.end_request(&mut stored, RequestState::Failed, Some(Cause::Interrupted)).await
            }
            Err(error) => {
                self.end_request(&mut stored, RequestState::Failed, Some(to_cause(error))).await
            }
        }
    }

    async fn send_heartbeats(&self, stored: &StoredRequest) -> Infallible {
        loop {
            sleep(HEARTBEAT_INTERVAL).await;
            if let Err(error) = self
                .store
                .defer_request(stored, self.clock.now().plus_ms(HEARTBEAT_TIMEOUT_MS), None)
                .await
            {
                warn!(
                    request = %stored.id,
                    error = %error,
                    "could not record that a requested change still runs"
                );
            }
        }
    }
}
