//! The audit, as far as the roles reach.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{audit::AuditQuery, error::AppError};
use menagerie_service::{Services, audit::unreadable};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::{
    cursor,
    extract::Asked,
    wire::{AuditChain, AuditEvent, Page},
};
use crate::problem::Refusal;

const LIST: &str = "audit";

/// Filters of the list.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Filters {
    /// Part of a name.
    #[param(nullable = false)]
    actor: Option<String>,
    /// `cluster/namespace/name`, or a part of it.
    #[param(nullable = false)]
    ensemble: Option<String>,
    /// An action's word.
    #[param(nullable = false)]
    action: Option<String>,
    /// `started`, `done`, `refused` or `failed`.
    #[param(nullable = false)]
    result: Option<String>,
    /// Not before: RFC 3339, or a day.
    #[param(nullable = false)]
    since: Option<String>,
    /// Not after: RFC 3339, or a day.
    #[param(nullable = false)]
    until: Option<String>,
    /// `next` of the piece before.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Events, newest first, 50 at a time.
#[utoipa::path(get, path = "/audit", tag = "audit", operation_id = "listAudit", params(Filters), responses((status = 200, body = Page<AuditEvent>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(filters): Asked<Filters>,
) -> Result<Json<Page<AuditEvent>>, Refusal> {
    let page = services.list_audit(&cx, &query(&filters)?).await?;
    let next = page.next_before.map(|number| cursor::to(LIST, &filters, &number));
    Ok(Json(Page { items: page.events.into_iter().map(AuditEvent::from).collect(), next, total: Some(page.matched.into()) }))
}

/// What the filters ask for; one that means nothing is refused.
pub(super) fn query(filters: &Filters) -> Result<AuditQuery> {
    let before: Option<i64> = cursor::read(LIST, filters, filters.cursor.as_deref())?;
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
    match unreadable(&query) {
        Some(name) => {
            let why = "It means nothing there.".into();
            Err(Error::new(AppError::BadParameter { name, why }, "could not read a filter of the audit"))
        }
        None => Ok(query),
    }
}

/// Checks every record's hash against the one before, from the first to the last. Needs the right to read the whole audit.
#[utoipa::path(get, path = "/audit/chain", tag = "audit", operation_id = "verifyAudit", responses((status = 200, body = AuditChain)))]
pub(super) async fn chain(State(services): State<Arc<Services>>, Extension(cx): Extension<OpContext>) -> Result<Json<AuditChain>, Refusal> {
    Ok(Json(services.check_audit(&cx).await?.into()))
}
