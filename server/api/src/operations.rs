//! Endpoints to list, read, pause, resume and abort operations.

use axum::{
    Json,
    http::{StatusCode, header},
    response::{IntoResponse, Response},
};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    OperationId,
    operations::{ControlRequest, OperationState, query::OperationQuery},
};
use menagerie_service::Services;
use menagerie_wire::{Operation, OperationRow, Page};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::{
    cursor,
    ensemble::{check_allowed, page_size},
    extract::{ApiPath, ApiQuery},
};
use crate::{caller::Caller, problem::ApiError};

const CURSOR_KIND: &str = "operations";

/// Filters for the operation list.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Filters {
    /// `queued`, `running`, `paused`, `succeeded`, `failed` or `aborted`.
    #[param(nullable = false)]
    state: Option<String>,
    /// `cluster/namespace/name`, or a part of it.
    #[param(nullable = false)]
    ensemble: Option<String>,
    /// The page size, 1 to 200. Defaults to 50.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false, minimum = 1, maximum = 200)]
    limit: Option<u16>,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Lists operations, newest first.
#[utoipa::path(
    get,
    path = "/operations",
    tag = "operations",
    operation_id = "listOperations",
    params(Filters),
    responses((status = 200, body = Page<OperationRow>))
)]
pub(super) async fn list(
    Caller(services, cx): Caller,
    ApiQuery(filters): ApiQuery<Filters>,
) -> Result<Json<Page<OperationRow>>, ApiError> {
    let limit = page_size(filters.limit, 50, 200)?;
    check_allowed("state", &filters.state, |key| key.parse::<OperationState>().is_ok())?;
    let before: Option<OperationId> =
        cursor::decode(CURSOR_KIND, &filters, filters.cursor.as_deref())?;
    let text = |value: &Option<String>| value.clone().unwrap_or_default();
    let query = OperationQuery {
        state: text(&filters.state),
        ensemble: text(&filters.ensemble),
        page: String::new(),
    };
    let rows = services
        .operations()
        .operations_before(&cx, &query, before.as_ref(), limit as u32 + 1)
        .await?;
    Ok(Json(Page::from_rows(rows, limit, |row| cursor::encode(CURSOR_KIND, &filters, &row.id))))
}

/// The path parameter that identifies an operation.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct OperationPath {
    /// The operation's ID.
    #[param(example = "0199c0de-0000-7000-8000-000000000001")]
    pub(super) id: String,
}

/// Returns an operation: what it is waiting for or where it stopped, and every step with its
/// evidence.
#[utoipa::path(
    get,
    path = "/operations/{id}",
    tag = "operations",
    operation_id = "getOperation",
    params(OperationPath),
    responses((status = 200, body = Operation))
)]
pub(super) async fn get(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<OperationPath>,
) -> Result<Json<Operation>, ApiError> {
    Ok(Json(services.operations().get_operation(&cx, &OperationId(path.id)).await?.into()))
}

/// Pauses an operation after its current step, or a data operation within it.
#[utoipa::path(
    post,
    path = "/operations/{id}/pause",
    tag = "operations",
    operation_id = "pauseOperation",
    params(OperationPath),
    responses(
        (
            status = 202,
            body = Operation,
            description = "The request was recorded and takes effect as soon as that is safe."
        )
    )
)]
pub(super) async fn pause(
    caller: Caller,
    path: ApiPath<OperationPath>,
) -> Result<Response, ApiError> {
    control(caller, path, ControlRequest::Pause).await
}

/// Resumes a paused operation.
#[utoipa::path(
    post,
    path = "/operations/{id}/continue",
    tag = "operations",
    operation_id = "continueOperation",
    params(OperationPath),
    responses(
        (
            status = 202,
            body = Operation,
            description = "The request was recorded and takes effect as soon as that is safe."
        )
    )
)]
pub(super) async fn resume(
    caller: Caller,
    path: ApiPath<OperationPath>,
) -> Result<Response, ApiError> {
    control(caller, path, ControlRequest::Continue).await
}

/// Aborts an operation after its current step, or a data operation within it.
#[utoipa::path(
    post,
    path = "/operations/{id}/abort",
    tag = "operations",
    operation_id = "abortOperation",
    params(OperationPath),
    responses(
        (
            status = 202,
            body = Operation,
            description = "The request was recorded and takes effect as soon as that is safe."
        )
    )
)]
pub(super) async fn abort(
    caller: Caller,
    path: ApiPath<OperationPath>,
) -> Result<Response, ApiError> {
    control(caller, path, ControlRequest::Abort).await
}

async fn control(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<OperationPath>,
    request: ControlRequest,
) -> Result<Response, ApiError> {
    let id = OperationId(path.id);
    services.operations().control_operation(&cx, &id, request).await?;
    respond_accepted(&services, &cx, &id).await
}

/// Builds a 202 response with the operation's current state, and its URL in `Location`.
pub(super) async fn respond_accepted(
    services: &Services,
    cx: &RequestContext,
    id: &OperationId,
) -> Result<Response, ApiError> {
    let operation = Operation::from(services.operations().get_operation(cx, id).await?);
    let location = format!("{}{}/operations/{id}", menagerie_routes::base(), super::ROOT);
    Ok((StatusCode::ACCEPTED, [(header::LOCATION, location)], Json(operation)).into_response())
}
