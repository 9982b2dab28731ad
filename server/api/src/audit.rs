//! Endpoints for the audit log, limited to what the caller's roles cover.

pub(crate) mod export;

use axum::Json;
use menagerie_core::error::{Error, Result};
use menagerie_model::{audit::AuditQuery, error::AppError};
use menagerie_service::audit::invalid_audit_field;
use menagerie_wire::{AuditChain, AuditEvent, Page};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::{cursor, extract::ApiQuery};
use crate::{caller::Caller, problem::ApiError};

const CURSOR_KIND: &str = "audit";

/// Filters for audit events.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Filters {
    /// Part of the actor's name.
    #[param(nullable = false)]
    actor: Option<String>,
    /// `cluster/namespace/name`, or a part of it.
    #[param(nullable = false)]
    ensemble: Option<String>,
    /// The action, such as `restart`.
    #[param(nullable = false)]
    action: Option<String>,
    /// `started`, `done`, `refused` or `failed`.
    #[param(nullable = false)]
    result: Option<String>,
    /// The earliest time to include, as an RFC 3339 timestamp or a date.
    #[param(nullable = false)]
    since: Option<String>,
    /// The latest time to include, as an RFC 3339 timestamp or a date.
    #[param(nullable = false)]
    until: Option<String>,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Lists audit events, newest first, 50 per page.
#[utoipa::path(
    get,
    path = "/audit",
    tag = "audit",
    operation_id = "listAudit",
    params(Filters),
    responses((status = 200, body = Page<AuditEvent>))
)]
pub(super) async fn list(
    Caller(services, cx): Caller,
    ApiQuery(filters): ApiQuery<Filters>,
) -> Result<Json<Page<AuditEvent>>, ApiError> {
    let page = services.audit().list_audit(&cx, &parse_filters(&filters)?).await?;
    let next = page.next_before.map(|number| cursor::encode(CURSOR_KIND, &filters, &number));
    Ok(Json(Page {
        items: page.events.into_iter().map(AuditEvent::from).collect(),
        next,
        total: Some(page.matched.into()),
    }))
}

/// Converts the filters to a query. Fails if a filter or the cursor is invalid.
pub(super) fn parse_filters(filters: &Filters) -> Result<AuditQuery> {
    let before: Option<i64> = cursor::decode(CURSOR_KIND, filters, filters.cursor.as_deref())?;
    let text = |value: &Option<String>| value.clone().unwrap_or_default();
    let query = AuditQuery {
        actor: text(&filters.actor),
        ensemble: text(&filters.ensemble),
        action: text(&filters.action),
        result: text(&filters.result),
        since: text(&filters.since),
        until: text(&filters.until),
        before: before.map(|number| number.to_string()).unwrap_or_default(),
        ..AuditQuery::default()
    };
    match invalid_audit_field(&query) {
        Some(name) => {
            let detail = "The value is not valid for this filter.".into();
            Err(Error::new(
                AppError::BadParameter { name, reason: detail },
                "could not parse an audit filter",
            ))
        }
        None => Ok(query),
    }
}

/// Verifies the hash chain from the first record to the last. Requires permission to read the whole
/// audit log.
#[utoipa::path(
    get,
    path = "/audit/chain",
    tag = "audit",
    operation_id = "verifyAudit",
    responses((status = 200, body = AuditChain))
)]
pub(super) async fn verify(Caller(services, cx): Caller) -> Result<Json<AuditChain>, ApiError> {
    Ok(Json(services.audit().verify_audit(&cx).await?.into()))
}
