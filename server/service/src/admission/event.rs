//! The audit rows and notices of requests and emergencies.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Timestamp,
    alerts::notice::{Notice, NoticeKind},
    audit::AuditAction,
    requests::{Cause, ChangeRequest, Subject},
};
use menagerie_store::{AuditIntent, AuditedNotice};
use serde_json::json;

use super::AdmissionService;
use crate::audit::Visitor;

impl AdmissionService {
    /// Audits and announces the emergency of a direct change that is about to run.
    pub(super) async fn record_emergency(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: AuditAction,
    ) -> Result<()> {
        Ok(self.store.record_audited_notices(&[self.emergency_event(cx, name, action)]).await?)
    }

    /// Describes the emergency of a change that starts without a request.
    pub(crate) fn emergency_event(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: AuditAction,
    ) -> AuditedNotice {
        let at = self.clock.now();
        let reason = cx.submit.emergency.as_deref().unwrap_or_default().trim();
        let audit = AuditIntent::new(cx, AuditAction::EmergencyOverride, at)
            .with_ensemble(name)
            .with_reason(reason);
        let notice =
            Notice::without_request(NoticeKind::Overridden, at, name, &cx.actor, action, reason);
        AuditedNotice {
            audit: audit.with_change(None, Some(json!({"action": action}))),
            notices: vec![notice],
        }
    }
}

/// Describes a step that a user took. `request` is in its new state.
pub(crate) fn by_user(
    cx: &RequestContext,
    request: &ChangeRequest,
    kind: NoticeKind,
    reason: &str,
    at: Timestamp,
) -> AuditedNotice {
    let audit = AuditIntent {
        ensemble: request.subject.ensemble().cloned(),
        after: Some(audited_state(request)),
        ..AuditIntent::new(cx, audit_action(kind), at).with_reason(reason)
    };
    AuditedNotice { audit, notices: vec![notice(request, kind, &cx.actor, reason, at)] }
}

/// Describes a step that Menagerie took. `request` is in its new state.
pub(crate) fn by_server(request: &ChangeRequest, kind: NoticeKind, at: Timestamp) -> AuditedNotice {
    let Visitor { origin, request_id, .. } = Visitor::internal();
    let audit = AuditIntent {
        at,
        actor: origin.clone(),
        action: audit_action(kind),
        ensemble: request.subject.ensemble().cloned(),
        reason: Some(request.reason.clone()),
        origin,
        request_id,
        operation: None,
        before: None,
        after: Some(audited_state(request)),
        token: None,
    };
    let notice = match &request.closure {
        // Only an aborted bulk change is withdrawn this way, once its running operations have
        // ended.
        Some(abort) if kind == NoticeKind::Withdrawn => {
            Notice { is_aborted: true, ..notice(request, kind, &abort.by, &request.reason, at) }
        }
        _ => notice(request, kind, &request.requested_by, &request.reason, at),
    };
    AuditedNotice { audit, notices: vec![notice] }
}

fn notice(
    request: &ChangeRequest,
    kind: NoticeKind,
    actor: &str,
    reason: &str,
    at: Timestamp,
) -> Notice {
    Notice {
        kind,
        at,
        scope: request.scope.clone(),
        request: Some(request.id.0.clone()),
        operation: None,
        actor: actor.to_owned(),
        action: request.subject.audit_action(),
        reason: reason.to_owned(),
        is_aborted: false,
    }
}

const fn audit_action(kind: NoticeKind) -> AuditAction {
    match kind {
        NoticeKind::Requested | NoticeKind::Scheduled => AuditAction::FileRequest,
        NoticeKind::Approved => AuditAction::ApproveRequest,
        NoticeKind::Declined => AuditAction::DeclineRequest,
        NoticeKind::Withdrawn => AuditAction::WithdrawRequest,
        NoticeKind::Started | NoticeKind::SharedEnsembleChanges => AuditAction::StartRequest,
        NoticeKind::Expired | NoticeKind::Outdated | NoticeKind::Done | NoticeKind::Failed => {
            AuditAction::EndRequest
        }
        NoticeKind::Overridden => AuditAction::EmergencyOverride,
    }
}

fn audited_state(request: &ChangeRequest) -> String {
    let mut state = json!({
        "request": request.id,
        "state": request.state,
        "action": request.subject.audit_action(),
        "scope": request.scope,
        "requested_by": request.requested_by,
        "approved_by": request.approval.as_ref().map(|approval| &approval.by),
        "start_at": request.start.time().map(Timestamp::rfc3339),
        "cause": request.cause.as_ref().map(Cause::key),
    });
    match &request.subject {
        Subject::Operation { intent, .. } => state["intent"] = json!(intent),
        Subject::Direct(_) => {}
        Subject::Bulk(bulk) => {
            state["ensembles"] = bulk.ensembles().map(ToString::to_string).collect()
        }
        Subject::Role(role) => {
            state["account"] = json!(request.requested_by);
            state["binding"] = json!(role);
        }
    }
    state.to_string()
}
