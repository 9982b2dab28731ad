//! Advances a bulk change by at most one ensemble at a time.
//!
//! # Invariants
//!
//! - Nothing is kept in memory between two calls, so any replica can take over from a killed one.
//! - An item and its operation are committed together, over the revision that was read. No ensemble
//!   starts twice, or after a pause.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    Timestamp,
    access::Scope,
    alerts::notice::{Notice, NoticeKind},
    plan::Plan,
    requests::{
        Cause, ChangeRequest, Subject,
        bulk::{BulkChange, ItemPlan, ItemState},
    },
    self_service::{policy::Timing, request_state::RequestState},
    timestamp::{DAY, MINUTE},
};
use menagerie_store::{AuditIntent, AuditedNotice, BeginOptions, RequestError, StoredRequest};
use serde_json::json;

use super::not_bulk;
use crate::{
    admission::{event, to_cause},
    requests::{
        RequestService,
        preconditions::{RetryDelays, ensure_no_new_warning, ensure_policies_allow},
    },
};

/// How often running operations are read.
const POLL_MS: i64 = 1_000;
/// Longer than for a single request, because a hundred ensembles may be waiting.
const RETRY: RetryDelays = RetryDelays { blocked_ms: 10_000, window_ms: 5 * MINUTE };
/// How long after one start the next may follow. That allows for a missed weekly window.
const MAX_IDLE_MS: i64 = 15 * DAY;

/// How an item's turn ended, unless something stood in its way.
enum Turn {
    Started,
    Unchanged,
    /// Another operation failed or paused while the item was planned.
    HeldBack,
}

impl RequestService {
    /// Follows the running operations, tries the next ensemble if there is room, and ends the
    /// request after the last.
    pub(in crate::requests) async fn advance_bulk(&self, stored: StoredRequest) -> Result<()> {
        let mut bulk = stored.request.subject.bulk().ok_or_else(not_bulk)?.clone();
        self.observe_bulk(&mut bulk).await?;
        let now = self.clock.now();
        if now >= stored.request.expires_at {
            bulk.expire();
        }
        if let Some(index) = bulk.next_item(now) {
            let turn = self.take_turn(&stored, &mut bulk, index, now).await;
            let item = &mut bulk.items[index];
            match turn {
                Ok(Turn::Started) => return Ok(()),
                Ok(Turn::HeldBack) => {}
                Ok(Turn::Unchanged) => item.settle(ItemState::Unchanged, None),
                Err(cause) if !cause.is_temporary() => {
                    item.settle(ItemState::Outdated, Some(cause))
                }
                // Until its canary starts, the request waits as any other does, and an override
                // ends the wait at once.
                Err(cause) if stored.request.state == RequestState::Approved => {
                    let until = RETRY.next_attempt(&cause, now).min(stored.request.expires_at);
                    return Ok(self.store.defer_request(&stored, until, Some(&cause)).await?);
                }
                Err(cause) => {
                    item.retry_at = Some(RETRY.next_attempt(&cause, now));
                    item.cause = Some(cause);
                }
            }
        }
        if bulk.failure().is_some() {
            bulk.cancel_waiting();
        }
        self.save_progress(stored, bulk).await
    }

    async fn take_turn(
        &self,
        stored: &StoredRequest,
        bulk: &mut BulkChange,
        index: usize,
        now: Timestamp,
    ) -> Result<Turn, Cause> {
        let item = &bulk.items[index];
        let requester = self.bulk_requester(stored).await?;
        self.ensure_approver_rights(stored, &Scope::Ensemble(item.ensemble.clone())).await?;
        let plan = match self.review_item(&requester, item).await {
            ItemPlan::Planned(plan) => *plan,
            ItemPlan::Unchanged => return Ok(Turn::Unchanged),
            ItemPlan::Unavailable(cause) => return Err(cause),
        };
        ensure_policies_allow(&stored.request, plan.policy.as_ref(), now)?;
        if let Some(cause) = Cause::from_guards(&plan.guards) {
            return Err(cause);
        }
        ensure_no_new_warning(item.new_warnings(&plan))?;
        self.observe_bulk(bulk).await.map_err(to_cause)?;
        if bulk.next_item(now).is_none() {
            return Ok(Turn::HeldBack);
        }
        self.start_item(&requester, stored.clone(), bulk.clone(), plan).await.map_err(to_cause)?;
        Ok(Turn::Started)
    }

    async fn start_item(
        &self,
        requester: &RequestContext,
        mut stored: StoredRequest,
        bulk: BulkChange,
        plan: Plan,
    ) -> Result<()> {
        let now = self.clock.now();
        stored.request.subject = Subject::Bulk(bulk);
        let mut events = Vec::new();
        if stored.request.state == RequestState::Approved {
            stored.end(RequestState::Started, None, now);
            events.push(event::by_server(&stored.request, NoticeKind::Started, now));
        }
        events.push(item_event(&stored.request, &plan, now));
        stored.due_at = Some(now);
        stored.request.expires_at = now.plus_ms(MAX_IDLE_MS);
        let reason = stored.request.reason.clone();
        let options = BeginOptions {
            claim: self.policies.capacity_claim(&plan).await?,
            request: Some(stored),
            events,
            ..BeginOptions::default()
        };
        self.operations.record_operation(requester, plan, &reason, &options).await.map(drop)
    }

    /// If another replica or a person was faster, the writes here find another revision and do
    /// nothing.
    async fn save_progress(&self, mut stored: StoredRequest, bulk: BulkChange) -> Result<()> {
        let due_at = next_visit(&bulk, self.clock.now());
        let outcome = bulk.is_finished().then(|| outcome(&stored.request, &bulk));
        let is_unchanged = stored.request.subject.bulk() == Some(&bulk);
        stored.request.subject = Subject::Bulk(bulk);
        if let Some((state, cause)) = outcome {
            return self.end_request(&mut stored, state, cause).await;
        }
        if is_unchanged {
            return Ok(self.store.defer_request(&stored, due_at, None).await?);
        }
        stored.due_at = Some(due_at);
        match self.store.update_request(&mut stored, None, &[]).await {
            Ok(()) | Err(RequestError::Changed) => Ok(()),
            Err(error) => Err(self.admission.request_error(error).await),
        }
    }
}

/// Records in an ensemble's own audit who approved its change, and tells its receivers if an
/// emergency skipped its window.
///
/// It names no other ensemble, because its readers may not see those.
fn item_event(request: &ChangeRequest, plan: &Plan, at: Timestamp) -> AuditedNotice {
    let is_outside_window =
        plan.policy.as_ref().is_some_and(|decision| decision.timing() != Timing::Open);
    let emergency = if is_outside_window { request.emergency.as_ref() } else { None };
    let action = request.subject.audit_action();
    let state = json!({
        "request": request.id,
        "action": action,
        "requested_by": request.requested_by,
        "approved_by": request.approval.as_ref().map(|approval| &approval.by),
        "emergency": emergency,
    });
    let audit = AuditIntent {
        after: Some(state.to_string()),
        ..event::by_server(request, NoticeKind::Started, at).audit
    };
    let notice = emergency.map(|emergency| Notice {
        kind: NoticeKind::Overridden,
        at,
        scope: Scope::Ensemble(plan.ensemble.clone()),
        request: None,
        operation: None,
        actor: emergency.by.clone(),
        action,
        reason: emergency.comment.clone(),
        is_aborted: false,
    });
    AuditedNotice {
        audit: audit.with_ensemble(&plan.ensemble),
        notices: notice.into_iter().collect(),
    }
}

fn next_visit(bulk: &BulkChange, now: Timestamp) -> Timestamp {
    if bulk.next_item(now).is_some() {
        now
    } else if bulk.count(ItemState::Running) > 0 {
        now.plus_ms(POLL_MS)
    } else {
        let retries = bulk.items.iter().filter_map(|item| item.retry_at).filter(|at| *at > now);
        retries.fold(now.plus_ms(RETRY.blocked_ms), Timestamp::min)
    }
}

/// Returns the final state of a finished bulk change.
fn outcome(request: &ChangeRequest, bulk: &BulkChange) -> (RequestState, Option<Cause>) {
    match bulk.failure() {
        Some(item) if request.state == RequestState::Approved => {
            (RequestState::Outdated, item.cause.clone())
        }
        Some(item) => (RequestState::Failed, item.cause.clone()),
        None if request.closure.is_some() => (RequestState::Withdrawn, None),
        None if bulk.count(ItemState::Cancelled) > 0 => {
            let cause = request
                .cause
                .clone()
                .or_else(|| bulk.items.iter().find_map(|item| item.cause.clone()));
            (RequestState::Expired, Some(cause.unwrap_or(Cause::StartMissed)))
        }
        None => (RequestState::Done, None),
    }
}
