//! Endpoints to plan, request and control bulk changes. They are listed, read and approved as
//! change requests.

use axum::{
    Json,
    response::{IntoResponse, Response},
};
use menagerie_core::error::{Error, Result};
use menagerie_model::{
    actions::ActionKind, error::AppError, operations::ControlRequest, requests::RequestId,
};
use menagerie_view::requests::bulk::form::BulkForm;
use menagerie_wire::{
    ChangeRequest,
    requests::bulk::{BulkPlan, NewBulkChange},
};

use super::{RequestPath, respond_requested};
use crate::{
    actions::{change_options::ChangeParams, settings::to_inputs},
    caller::Caller,
    extract::{ApiJson, ApiPath, ApiQuery, NoParams},
    problem::ApiError,
};

/// Restarts, upgrades or configures many ensembles: a canary first, then several at a time, until
/// the first failure.
///
/// It always files a change request, which starts by itself if it needs no approval. Its `bulk`
/// field shows the progress.
#[utoipa::path(
    post,
    path = "/bulk-changes",
    tag = "requests",
    operation_id = "requestBulkChange",
    params(ChangeParams),
    request_body = NewBulkChange,
    responses(
        (status = 200, body = BulkPlan, description = "The plan, with `dryRun=true`."),
        (status = 202, body = ChangeRequest)
    )
)]
pub(crate) async fn request(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(body): ApiJson<NewBulkChange>,
) -> Result<Response, ApiError> {
    let form = to_form(&body)?;
    let cx = params.apply(cx)?;
    if params.dry_run {
        return Ok(
            Json(BulkPlan::from(services.requests().plan_bulk(&cx, &form).await?)).into_response()
        );
    }
    let id =
        services.requests().request_bulk(&cx, &form, &body.reason, body.plan.as_deref()).await?;
    respond_requested(&services, &cx, &id).await
}

/// Starts no further ensemble of a bulk change until it is continued. Running operations go on.
#[utoipa::path(
    post,
    path = "/requests/{id}/pause",
    tag = "requests",
    operation_id = "pauseBulkChange",
    params(RequestPath),
    responses((status = 200, body = ChangeRequest))
)]
pub(crate) async fn pause(
    caller: Caller,
    path: ApiPath<RequestPath>,
    _: ApiQuery<NoParams>,
) -> Result<Json<ChangeRequest>, ApiError> {
    control(caller, path, ControlRequest::Pause).await
}

/// Resumes a paused bulk change.
#[utoipa::path(
    post,
    path = "/requests/{id}/continue",
    tag = "requests",
    operation_id = "continueBulkChange",
    params(RequestPath),
    responses((status = 200, body = ChangeRequest))
)]
pub(crate) async fn resume(
    caller: Caller,
    path: ApiPath<RequestPath>,
    _: ApiQuery<NoParams>,
) -> Result<Json<ChangeRequest>, ApiError> {
    control(caller, path, ControlRequest::Continue).await
}

/// Cancels the ensembles of a bulk change that haven't started. Running operations go on.
#[utoipa::path(
    post,
    path = "/requests/{id}/abort",
    tag = "requests",
    operation_id = "abortBulkChange",
    params(RequestPath),
    responses((status = 200, body = ChangeRequest))
)]
pub(crate) async fn abort(
    caller: Caller,
    path: ApiPath<RequestPath>,
    _: ApiQuery<NoParams>,
) -> Result<Json<ChangeRequest>, ApiError> {
    control(caller, path, ControlRequest::Abort).await
}

async fn control(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<RequestPath>,
    control: ControlRequest,
) -> Result<Json<ChangeRequest>, ApiError> {
    let id = RequestId(path.id);
    services.requests().control_bulk(&cx, &id, control).await?;
    Ok(Json(services.requests().find_request(&cx, &id).await?.into()))
}

/// Rejects the parameters of another action, which would otherwise be dropped silently.
fn to_form(body: &NewBulkChange) -> Result<BulkForm> {
    let parameters = [
        ("version", body.version.is_some(), ActionKind::Upgrade),
        ("settings", !body.settings.is_empty(), ActionKind::Configure),
    ];
    for (name, is_given, action) in parameters {
        if is_given && body.action != action.into_str() {
            let reason = format!("Only the action `{}` takes it.", action.into_str());
            return Err(Error::new(
                AppError::BadParameter { name: name.into(), reason },
                "could not accept a bulk change",
            ));
        }
    }
    Ok(BulkForm {
        ensembles: body.ensembles.clone(),
        action: body.action.clone(),
        version: body.version.clone().unwrap_or_default(),
        settings: to_inputs(&body.settings)?,
        canary: body.canary.clone().unwrap_or_default(),
        concurrency: body
            .concurrency
            .map(|concurrency| concurrency.to_string())
            .unwrap_or_default(),
    })
}
