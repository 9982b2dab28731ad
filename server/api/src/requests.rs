//! Endpoints to list, read and decide change requests. A request is filed through the endpoint of
//! its change.

pub(crate) mod bulk;

use axum::{
    Json,
    http::{StatusCode, header},
    response::{IntoResponse, Response},
};
use menagerie_core::context::RequestContext;
use menagerie_model::{OperationId, requests::RequestId};
use menagerie_service::Services;
use menagerie_view::requests::{
    page::{RequestQuery, Submitted},
    permissions::RequestAction,
};
use menagerie_wire::{ChangeRequest, Page, RequestDecision, RequestPreview};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::{
    cursor,
    ensemble::page_size,
    extract::{ApiJson, ApiPath, ApiQuery, NoParams},
    operations::respond_accepted,
};
use crate::{caller::Caller, problem::ApiError};

const CURSOR_KIND: &str = "requests";

/// Filters for the request list.
#[derive(Deserialize, Serialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Filters {
    /// `inbox` for those that wait for the caller's decision, `open`, `mine` or `all`. Defaults to
    /// `all`.
    #[param(nullable = false)]
    view: Option<String>,
    /// `pending`, `approved`, `started`, `done`, `failed`, `declined`, `withdrawn`, `expired` or
    /// `outdated`.
    #[param(nullable = false)]
    state: Option<String>,
    /// Only requests within this scope, such as `alpha/orders`.
    #[param(nullable = false)]
    scope: Option<String>,
    /// The page size, 1 to 200. Defaults to 50.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false, minimum = 1, maximum = 200)]
    limit: Option<u16>,
    /// The `next` value of the previous page.
    #[serde(skip_serializing_if = "cursor::no_filter")]
    #[param(nullable = false)]
    cursor: Option<String>,
}

/// Lists change requests, newest first.
#[utoipa::path(
    get,
    path = "/requests",
    tag = "requests",
    operation_id = "listRequests",
    params(Filters),
    responses((status = 200, body = Page<ChangeRequest>))
)]
pub(super) async fn list(
    Caller(services, cx): Caller,
    ApiQuery(filters): ApiQuery<Filters>,
) -> Result<Json<Page<ChangeRequest>>, ApiError> {
    let limit = page_size(filters.limit, 50, 200)?;
    let before: Option<String> = cursor::decode(CURSOR_KIND, &filters, filters.cursor.as_deref())?;
    let text = |value: &Option<String>| value.clone().unwrap_or_default();
    let query = RequestQuery {
        view: text(&filters.view),
        state: text(&filters.state),
        scope: text(&filters.scope),
        before: text(&before),
    };
    let list = services.requests().query_requests(&cx, &query, limit).await?;
    let next = list.next.map(|id| cursor::encode(CURSOR_KIND, &filters, &id));
    Ok(Json(Page { items: list.rows.into_iter().map(Into::into).collect(), next, total: None }))
}

/// The path parameter that identifies a request.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct RequestPath {
    /// The request's ID.
    #[param(example = "0199c0de-0000-7000-8000-000000000002")]
    pub(super) id: String,
}

/// Returns a change request. To follow one, poll it until `isFinal` is true.
#[utoipa::path(
    get,
    path = "/requests/{id}",
    tag = "requests",
    operation_id = "getRequest",
    params(RequestPath),
    responses((status = 200, body = ChangeRequest))
)]
pub(super) async fn get(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<RequestPath>,
) -> Result<Json<ChangeRequest>, ApiError> {
    Ok(Json(services.requests().find_request(&cx, &RequestId(path.id)).await?.into()))
}

/// Plans an open request's change as things stand now, without changing anything.
#[utoipa::path(
    get,
    path = "/requests/{id}/preview",
    tag = "requests",
    operation_id = "previewRequest",
    params(RequestPath),
    responses((status = 200, body = RequestPreview))
)]
pub(super) async fn preview(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<RequestPath>,
) -> Result<Json<RequestPreview>, ApiError> {
    Ok(Json(services.requests().get_request(&cx, &RequestId(path.id)).await?.into()))
}

/// Approves another person's pending request. The change starts as soon as its time and the
/// policies allow.
#[utoipa::path(
    post,
    path = "/requests/{id}/approve",
    tag = "requests",
    operation_id = "approveRequest",
    params(RequestPath),
    request_body = RequestDecision,
    responses((status = 200, body = ChangeRequest))
)]
pub(super) async fn approve(
    caller: Caller,
    path: ApiPath<RequestPath>,
    _: ApiQuery<NoParams>,
    body: ApiJson<RequestDecision>,
) -> Result<Json<ChangeRequest>, ApiError> {
    decide(caller, path, body, RequestAction::Approve).await
}

/// Declines a request that hasn't started.
#[utoipa::path(
    post,
    path = "/requests/{id}/decline",
    tag = "requests",
    operation_id = "declineRequest",
    params(RequestPath),
    request_body = RequestDecision,
    responses((status = 200, body = ChangeRequest))
)]
pub(super) async fn decline(
    caller: Caller,
    path: ApiPath<RequestPath>,
    _: ApiQuery<NoParams>,
    body: ApiJson<RequestDecision>,
) -> Result<Json<ChangeRequest>, ApiError> {
    decide(caller, path, body, RequestAction::Decline).await
}

/// Withdraws the caller's own request, unless it has started.
#[utoipa::path(
    post,
    path = "/requests/{id}/withdraw",
    tag = "requests",
    operation_id = "withdrawRequest",
    params(RequestPath),
    request_body = RequestDecision,
    responses((status = 200, body = ChangeRequest))
)]
pub(super) async fn withdraw(
    caller: Caller,
    path: ApiPath<RequestPath>,
    _: ApiQuery<NoParams>,
    body: ApiJson<RequestDecision>,
) -> Result<Json<ChangeRequest>, ApiError> {
    decide(caller, path, body, RequestAction::Withdraw).await
}

/// Starts an approved request in an emergency, regardless of its time, windows and freezes. The
/// scope's receivers are notified.
#[utoipa::path(
    post,
    path = "/requests/{id}/override",
    tag = "requests",
    operation_id = "overrideRequest",
    params(RequestPath),
    request_body = RequestDecision,
    responses((status = 200, body = ChangeRequest))
)]
pub(super) async fn override_schedule(
    caller: Caller,
    path: ApiPath<RequestPath>,
    _: ApiQuery<NoParams>,
    body: ApiJson<RequestDecision>,
) -> Result<Json<ChangeRequest>, ApiError> {
    decide(caller, path, body, RequestAction::Override).await
}

async fn decide(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<RequestPath>,
    ApiJson(body): ApiJson<RequestDecision>,
    action: RequestAction,
) -> Result<Json<ChangeRequest>, ApiError> {
    let id = RequestId(path.id);
    services
        .requests()
        .decide_request(&cx, &id, action, &body.reason, body.fingerprint.as_deref())
        .await?;
    Ok(Json(services.requests().find_request(&cx, &id).await?.into()))
}

/// Builds the 202 response with the started operation or the filed request.
pub(super) async fn respond_submitted(
    services: &Services,
    cx: &RequestContext,
    submitted: Submitted<OperationId>,
) -> Result<Response, ApiError> {
    match submitted {
        Submitted::Started(id) => respond_accepted(services, cx, &id).await,
        Submitted::Requested(id) => respond_requested(services, cx, &id).await,
    }
}

/// Builds a 202 response with the request's current state, and its URL in `Location`.
pub(super) async fn respond_requested(
    services: &Services,
    cx: &RequestContext,
    id: &RequestId,
) -> Result<Response, ApiError> {
    let request = ChangeRequest::from(services.requests().find_request(cx, id).await?);
    let location = format!("{}{}/requests/{id}", menagerie_routes::base(), super::ROOT);
    Ok((StatusCode::ACCEPTED, [(header::LOCATION, location)], Json(request)).into_response())
}
