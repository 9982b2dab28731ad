//! Endpoints that move an ensemble's znodes into another.

use axum::{
    Json,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use menagerie_model::moves::MoveControl;
use menagerie_view::{moves::MoveForm, requests::page::Submitted};
use menagerie_wire::{ChangeRequest, Move, MovePlan, NewMove, Page};

use crate::{
    actions::change_options::SubmitParams,
    caller::{Caller, EnsemblePath},
    ensemble::single_page,
    extract::{ApiJson, ApiQuery, NoParams},
    problem::ApiError,
    requests::respond_requested,
};

/// Lists the newest move out of an ensemble, if it has one.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/moves",
    tag = "znodes",
    operation_id = "listMoves",
    params(EnsemblePath),
    responses((status = 200, body = Page<Move>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    EnsemblePath(source): EnsemblePath,
) -> Result<Json<Page<Move>>, ApiError> {
    Ok(single_page(Vec::from_iter(services.moves().get_move(&cx, &source).await?)))
}

/// Compares a target with this ensemble, and tells how a move would copy. Changes nothing.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/moves/check",
    tag = "znodes",
    operation_id = "checkMove",
    params(EnsemblePath),
    request_body = NewMove,
    responses((status = 200, body = MovePlan))
)]
pub(crate) async fn check(
    Caller(services, cx): Caller,
    EnsemblePath(source): EnsemblePath,
    _: ApiQuery<NoParams>,
    ApiJson(body): ApiJson<NewMove>,
) -> Result<Json<MovePlan>, ApiError> {
    Ok(Json(services.moves().plan_move(&cx, &source, &to_form(&body)).await?.into()))
}

/// Begins to move this ensemble's znodes into an empty one, with a rehearsal. The caller must
/// administer both.
///
/// The target's policies treat it as a restore. This ensemble is only read.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/moves",
    tag = "znodes",
    operation_id = "beginMove",
    params(EnsemblePath, SubmitParams),
    request_body = NewMove,
    responses(
        (status = 201, body = Move),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn begin(
    Caller(services, cx): Caller,
    EnsemblePath(source): EnsemblePath,
    params: SubmitParams,
    ApiJson(body): ApiJson<NewMove>,
) -> Result<Response, ApiError> {
    let cx = params.apply(cx)?;
    match services.moves().begin_move(&cx, &source, &to_form(&body), &body.reason).await? {
        Submitted::Started(status) => {
            Ok((StatusCode::CREATED, Json(Move::from(status))).into_response())
        }
        Submitted::Requested(id) => respond_requested(&services, &cx, &id).await,
    }
}

/// Rehearses a waiting move again.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/moves/rehearse",
    tag = "znodes",
    operation_id = "rehearseMove",
    params(EnsemblePath),
    responses((status = 200, body = Move))
)]
pub(crate) async fn rehearse(
    caller: Caller,
    source: EnsemblePath,
    _: ApiQuery<NoParams>,
) -> Result<Json<Move>, ApiError> {
    control(caller, source, MoveControl::Rehearse).await
}

/// Starts the copy, for which the source's writers must have stopped.
///
/// The move then goes to the stage `switching` if both trees are equal, and otherwise back to
/// `waiting`, with a `failure`.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/moves/copy",
    tag = "znodes",
    operation_id = "copyMove",
    params(EnsemblePath),
    responses((status = 200, body = Move))
)]
pub(crate) async fn copy(
    caller: Caller,
    source: EnsemblePath,
    _: ApiQuery<NoParams>,
) -> Result<Json<Move>, ApiError> {
    control(caller, source, MoveControl::Copy).await
}

/// Ends a move whose clients have switched to the target.
///
/// It is refused if the source has a write that the target lacks, or can't be read.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/moves/finish",
    tag = "znodes",
    operation_id = "finishMove",
    params(EnsemblePath),
    responses((status = 200, body = Move))
)]
pub(crate) async fn finish(
    caller: Caller,
    source: EnsemblePath,
    _: ApiQuery<NoParams>,
) -> Result<Json<Move>, ApiError> {
    control(caller, source, MoveControl::Finish).await
}

/// Ends a move at any stage. The target keeps what was copied, and a restore that runs there is
/// aborted.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/moves/cancel",
    tag = "znodes",
    operation_id = "cancelMove",
    params(EnsemblePath),
    responses((status = 200, body = Move))
)]
pub(crate) async fn cancel(
    caller: Caller,
    source: EnsemblePath,
    _: ApiQuery<NoParams>,
) -> Result<Json<Move>, ApiError> {
    control(caller, source, MoveControl::Cancel).await
}

async fn control(
    Caller(services, cx): Caller,
    EnsemblePath(source): EnsemblePath,
    control: MoveControl,
) -> Result<Json<Move>, ApiError> {
    Ok(Json(services.moves().control_move(&cx, &source, control).await?.into()))
}

fn to_form(body: &NewMove) -> MoveForm {
    MoveForm { into: body.into.clone(), counters: body.with_counters }
}
