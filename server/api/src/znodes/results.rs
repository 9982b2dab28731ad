//! Responds with the outcome of a change to znodes, and waits for one that runs as an operation.

use axum::{
    Json,
    http::Uri,
    response::{IntoResponse, Response},
};
use menagerie_core::{context::RequestContext, error::Error};
use menagerie_model::OperationId;
use menagerie_service::{Services, znodes::Outcome};
use menagerie_wire::{Operation, ZnodeChangeResult, ZnodesImported};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

use super::convert::{describe_change, describe_import};
use crate::{
    actions::change_options::{WaitParams, to_duration},
    caller::{Caller, EnsemblePath},
    extract::ApiQuery,
    operations::respond_accepted,
    problem::ApiError,
    requests::respond_requested,
};

/// The operation to wait for.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ResultParams {
    /// The operation's ID.
    #[serde(default)]
    #[param(nullable = false, example = "0199c0de-0000-7000-8000-000000000001")]
    operation: String,
    /// Wait for at most this many seconds. Without it, the response waits for the end.
    #[param(nullable = false)]
    wait: Option<u32>,
}

/// Waits for a change to znodes that runs as an operation, and returns its result or its problem.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/result",
    tag = "znodes",
    operation_id = "getZnodeChangeResult",
    params(EnsemblePath, ResultParams),
    responses(
        (status = 200, body = ZnodeChangeResult),
        (status = 202, body = Operation, description = "It has not ended within `wait`.")
    )
)]
pub(crate) async fn get_change(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ResultParams>,
) -> Result<Response, ApiError> {
    let (id, wait) = (OperationId(params.operation), to_duration(params.wait));
    let outcome = services.znodes().wait_for_change(&cx, &name, &id, wait).await?;
    respond(&services, &cx, outcome.map(describe_change)).await
}

/// Waits for an import that runs as an operation, and returns its result or its problem.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/import/result",
    tag = "znodes",
    operation_id = "getZnodeImportResult",
    params(EnsemblePath, ResultParams),
    responses(
        (status = 200, body = ZnodesImported),
        (status = 202, body = Operation, description = "It has not ended within `wait`.")
    )
)]
pub(crate) async fn get_import(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ResultParams>,
) -> Result<Response, ApiError> {
    let (id, wait) = (OperationId(params.operation), to_duration(params.wait));
    let outcome = services.znodes().wait_for_import(&cx, &name, &id, wait).await?;
    respond(&services, &cx, outcome.map(describe_import)).await
}

/// Returns whether a request path is that of a change to znodes.
pub(crate) fn is_znode_change(path: &str) -> bool {
    // `/api/v1/ensembles/{cluster}/{namespace}/{name}/znode/{action}`
    path.starts_with("/api/v1/ensembles/") && path.split('/').nth(7) == Some("znode")
}

/// Responds to a repeated request like the first one, which has started this operation.
pub(crate) async fn respond_repeated(
    services: &Services,
    cx: &RequestContext,
    uri: &Uri,
    id: &OperationId,
) -> Result<Response, ApiError> {
    let ApiQuery(params) = ApiQuery::<WaitParams>::from_uri(uri)
        .map_err(|kind| Error::new(kind, "could not read a repeated request"))?;
    let name = services.operations().get_operation(cx, id).await?.operation.row.ensemble;
    if uri.path().ends_with("/import") {
        let outcome = services.znodes().wait_for_import(cx, &name, id, params.wait()).await?;
        return respond(services, cx, outcome.map(describe_import)).await;
    }
    let outcome = services.znodes().wait_for_change(cx, &name, id, params.wait()).await?;
    respond(services, cx, outcome.map(describe_change)).await
}

pub(super) async fn respond<T: Serialize>(
    services: &Services,
    cx: &RequestContext,
    outcome: Outcome<T>,
) -> Result<Response, ApiError> {
    match outcome {
        Outcome::Done(result) => Ok(Json(result).into_response()),
        Outcome::Running(id) => respond_accepted(services, cx, &id).await,
        Outcome::Requested(id) => respond_requested(services, cx, &id).await,
    }
}
