//! Change requests and the decisions about them.

pub mod bulk;
pub(crate) mod direct_change;

use std::borrow::Cow;

use menagerie_model::{
    VariantArray,
    audit::AuditAction,
    plan::Guard,
    requests::{self as model, RequestState},
};
use menagerie_view::requests::{
    page::{Preview, RequestPage},
    permissions::RequestAction,
};
use serde::{Deserialize, Serialize};
use utoipa::{
    PartialSchema, ToSchema,
    openapi::{ObjectBuilder, RefOr, Schema, Type},
};

use super::{
    DirectPreview, GuardResult, Plan,
    requests::bulk::{BulkChange, BulkPlan},
};
use crate::{Time, language::messages};

/// A change that waits for an approval or for its time, or did so.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "kind": "request",
        "id": "0199c0de-0000-7000-8000-000000000002",
        "state": "pending",
        "isFinal": false,
        "scope": "alpha/orders/zk-orders",
        "action": "restart",
        "title": "Restart",
        "reason": "CHG-1042: new certificates",
        "requestedBy": "mei",
        "requestedAt": "2026-11-25T14:02:17Z",
        "startAt": null,
        "expiresAt": "2026-12-02T14:02:17Z",
        "approval": null,
        "emergency": null,
        "closure": null,
        "cause": null,
        "operation": null,
        "bulk": null,
        "endedAt": null
    })
)]
pub struct ChangeRequest {
    /// Always `request`, which tells this 202 response from that of a started change.
    pub kind: String,
    pub id: String,
    #[schema(value_type = RequestStateSchema)]
    pub state: RequestState,
    /// Whether the request will never change again. If it has an `operation`, follow that.
    pub is_final: bool,
    /// The ensemble or the znodes that would change, or the scope of the requested role.
    pub scope: String,
    /// The change's action in the audit log, such as `restart`, `write_znode` or `bind_role`.
    #[schema(value_type = String)]
    pub action: AuditAction,
    /// A human-readable summary of the change.
    pub title: String,
    pub reason: String,
    pub requested_by: String,
    #[schema(value_type = String, format = DateTime)]
    pub requested_at: Time,
    /// The chosen start; null for as soon as the policies allow.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub start_at: Option<Time>,
    /// The end of the wait for an approval or a start.
    #[schema(value_type = String, format = DateTime)]
    pub expires_at: Time,
    pub approval: Option<RecordedDecision>,
    /// The override of windows and freezes.
    pub emergency: Option<RecordedDecision>,
    /// Who declined or withdrew the request.
    pub closure: Option<RecordedDecision>,
    pub cause: Option<RequestCause>,
    /// The ID of the operation that the request started.
    pub operation: Option<String>,
    /// The ensembles of a bulk change, with their progress.
    pub bulk: Option<BulkChange>,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
}

impl From<model::ChangeRequest> for ChangeRequest {
    fn from(request: model::ChangeRequest) -> Self {
        Self {
            kind: "request".into(),
            is_final: request.is_final(),
            id: request.id.0,
            state: request.state,
            scope: request.scope.to_string(),
            action: request.subject.audit_action(),
            title: (messages().request.subject)(&request.subject),
            reason: request.reason,
            requested_by: request.requested_by,
            requested_at: request.requested_at.into(),
            start_at: request.start.time().map(Time::from),
            expires_at: request.expires_at.into(),
            approval: request.approval.map(Into::into),
            emergency: request.emergency.map(Into::into),
            closure: request.closure.map(Into::into),
            cause: request.cause.map(Into::into),
            operation: request.operation.map(|id| id.0),
            bulk: request.subject.bulk().cloned().map(Into::into),
            ended_at: request.ended_at.map(Time::from),
        }
    }
}

/// The schema of [`RequestState`], which lists its values.
struct RequestStateSchema;

impl PartialSchema for RequestStateSchema {
    fn schema() -> RefOr<Schema> {
        let description = "The state of a request. One for an operation ends at `started`; others \
            go on to `done` or `failed`.";
        let mut schema = ObjectBuilder::new()
            .schema_type(Type::String)
            .description(Some(description))
            .enum_values(Some(RequestState::VARIANTS.iter().map(|state| state.into_str())))
            .build();
        schema.example = Some(RequestState::Pending.into_str().into());
        schema.into()
    }
}

impl ToSchema for RequestStateSchema {
    fn name() -> Cow<'static, str> {
        "RequestState".into()
    }
}

/// A decision that a person has made about a request.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "by": "lin",
        "at": "2026-11-25T14:10:03Z",
        "comment": "Checked with the on-call engineer."
    })
)]
pub struct RecordedDecision {
    pub by: String,
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    pub comment: String,
}

impl From<model::Decision> for RecordedDecision {
    fn from(decision: model::Decision) -> Self {
        Self { by: decision.by, at: decision.at.into(), comment: decision.comment }
    }
}

/// Why a request waits, or why it expired, became outdated or failed.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"kind": "not_decided", "message": "No approver decided in time."}))]
pub struct RequestCause {
    /// `not_decided`, `start_missed`, `ensemble_gone`, `change_differs`, `new_warning`,
    /// `requester_lost_rights`, `approver_lost_rights`, `interrupted`, or the `kind` of a problem.
    pub kind: String,
    pub message: String,
}

impl From<model::Cause> for RequestCause {
    fn from(cause: model::Cause) -> Self {
        Self { kind: cause.key().into(), message: (messages().request.cause)(&cause) }
    }
}

/// What an open request would do now.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "plan": null,
        "change": null,
        "bulk": null,
        "unavailable": null,
        "newWarnings": [],
        "actions": ["approve", "decline"],
        "fingerprint": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
    })
)]
pub struct RequestPreview {
    /// The fresh plan of an operation. A change of znodes that runs as one has it too.
    pub plan: Option<Plan>,
    /// The writes of a change that isn't an operation. A portable restore, a move and a tenant's
    /// change have it beside their plan.
    pub change: Option<DirectPreview>,
    /// The fresh plans of a bulk change.
    pub bulk: Option<BulkPlan>,
    /// Why the change can't be planned.
    pub unavailable: Option<RequestCause>,
    /// The plan's warnings that neither the requester nor an approver has accepted.
    pub new_warnings: Vec<GuardResult>,
    /// Send it with the approval to accept `newWarnings`.
    pub fingerprint: String,
    /// Which of `approve`, `decline`, `withdraw` and `override` the caller can do now.
    #[schema(value_type = Vec<String>)]
    pub actions: Vec<RequestAction>,
}

impl From<RequestPage> for RequestPreview {
    fn from(page: RequestPage) -> Self {
        let mut preview = Self {
            plan: None,
            change: None,
            bulk: None,
            unavailable: None,
            new_warnings: page
                .new_warnings
                .into_iter()
                .map(|fact| Guard::warns(fact).into())
                .collect(),
            fingerprint: page.fingerprint,
            actions: page.abilities.actions,
        };
        match page.preview {
            Some(Preview::Plan(plan)) => {
                if let model::Subject::Direct(change) = page.request.subject {
                    preview.change = DirectPreview::from_plan(change, &plan);
                }
                preview.plan = Some((*plan).into());
            }
            Some(Preview::Direct(change)) => preview.change = Some((*change).into()),
            Some(Preview::Unavailable(cause)) => preview.unavailable = Some(cause.into()),
            Some(Preview::Bulk(plan)) => preview.bulk = Some((*plan).into()),
            None => {}
        }
        preview
    }
}

/// A decision about a request.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"reason": "Checked with the on-call engineer."}))]
pub struct RequestDecision {
    /// At most 500 characters. Required to decline or to override.
    #[serde(default)]
    pub reason: String,
    /// The preview's `fingerprint`. Required to approve a plan that has new warnings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fingerprint: Option<String>,
}
