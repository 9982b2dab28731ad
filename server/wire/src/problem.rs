//! The body of every error response. Every field has a default, because a proxy may send a JSON
//! error of its own.

use menagerie_model::{error::AppError, form_field::Field, znodes::change::ZnodeBlocker};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::language::messages;

/// An error response (RFC 9457).
#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "type": "urn:menagerie:busy",
        "title": "Not started: another operation holds this ensemble or the same znodes.",
        "status": 409,
        "detail": "Wait until it has finished. If it is paused, continue or abort it. If you can't \
            open it, it belongs to a tenant or to the shared ensemble: pass its ID or link to \
            their administrator.",
        "kind": "busy",
        "operation": "0199c0de-0000-7000-8000-000000000001"
    })
)]
pub struct Problem {
    /// `urn:menagerie:` followed by the kind.
    #[serde(default)]
    #[schema(required = true)]
    pub r#type: String,
    /// A human-readable summary.
    #[serde(default)]
    #[schema(required = true)]
    pub title: String,
    /// The HTTP status.
    #[serde(default)]
    #[schema(required = true)]
    pub status: u16,
    /// A human-readable explanation, with the recommended action.
    #[serde(default)]
    #[schema(required = true)]
    pub detail: String,
    /// A stable identifier.
    #[serde(default)]
    #[schema(schema_with = kind_schema, required = true)]
    pub kind: String,
    /// The invalid field or parameter.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub field: Option<String>,
    /// The ID of the conflicting operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub operation: Option<String>,
    /// The request ID, as it appears in the server log.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub request_id: Option<String>,
    /// The number of skipped children. Present only if `clearZnode` found no child to delete.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub skipped: Option<u64>,
    /// Whether a change to znodes was refused only for its loss: it would have no undo, or may lock
    /// Menagerie out. `detail` says how to accept that.
    #[serde(default, skip_serializing_if = "crate::is_default")]
    pub confirmable: bool,
}

impl Problem {
    /// Describes an error kind in the caller's language.
    pub fn new(kind: &AppError) -> Self {
        let message = (messages().problem.describe)(kind);
        let field = match kind {
            AppError::Invalid { field: Field::Policy(field), .. } => {
                Some(crate::Policy::path_of(*field).to_owned())
            }
            AppError::Invalid { field: Field::Grantees(role), .. } => {
                Some(format!("roles.{}", role.into_str()))
            }
            AppError::Invalid { field, .. } => Some(field.key().to_owned()),
            AppError::BadParameter { name, .. } => Some(name.clone()),
            _ => None,
        };
        let operation = kind.operation().map(|id| id.0.clone());
        let request_id = match kind {
            AppError::Internal { request_id } if !request_id.is_empty() => Some(request_id.clone()),
            _ => None,
        };
        let skipped = match kind {
            AppError::ZnodeBlocked {
                blocker: ZnodeBlocker::NothingToClear { skipped }, ..
            } => Some(*skipped),
            _ => None,
        };
        let key = kind.into_str();
        Self {
            r#type: format!("urn:menagerie:{key}"),
            title: message.message,
            status: kind.status(),
            detail: message.advice,
            kind: key.into(),
            field,
            operation,
            request_id,
            skipped,
            confirmable: matches!(
                kind,
                AppError::ZnodeBlocked {
                    blocker: ZnodeBlocker::NoUndo(_) | ZnodeBlocker::LocksOut,
                    ..
                }
            ),
        }
    }
}

fn kind_schema() -> utoipa::openapi::schema::Object {
    utoipa::openapi::schema::ObjectBuilder::new()
        .schema_type(utoipa::openapi::schema::Type::String)
        .enum_values(Some(AppError::KINDS.iter().copied()))
        .build()
}
