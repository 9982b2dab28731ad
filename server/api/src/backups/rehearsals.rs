//! Endpoints for the rehearsals of restores.

use axum::{Json, http::StatusCode};
use menagerie_view::backups::rehearsal::RehearsalForm;
use menagerie_wire::{Page, Rehearsal, RehearsalSchedule, Rehearse, SetRehearsalSchedule};

use crate::{
    caller::{Caller, EnsemblePath},
    ensemble::single_page,
    extract::ApiJson,
    problem::ApiError,
};

/// Lists an ensemble's last ten rehearsals and its last proven one, newest first.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/rehearsals",
    tag = "znodes",
    operation_id = "listRehearsals",
    params(EnsemblePath),
    responses((status = 200, body = Page<Rehearsal>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Page<Rehearsal>>, ApiError> {
    Ok(single_page(services.rehearsals().get_rehearsals(&cx, &name).await?.all))
}

/// Starts a rehearsal. Poll `listRehearsals` for the result. The caller must also administer the
/// temporary ensemble's namespace.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/rehearsals",
    tag = "znodes",
    operation_id = "createRehearsal",
    params(EnsemblePath),
    request_body = Rehearse,
    responses((status = 201, body = Rehearsal))
)]
pub(crate) async fn create(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiJson(body): ApiJson<Rehearse>,
) -> Result<(StatusCode, Json<Rehearsal>), ApiError> {
    Ok((
        StatusCode::CREATED,
        Json(services.rehearsals().rehearse(&cx, &name, &body.namespace).await?.into()),
    ))
}

/// Returns the rehearsal schedule.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/rehearsal-schedule",
    tag = "znodes",
    operation_id = "getRehearsalSchedule",
    params(EnsemblePath),
    responses((status = 200, body = RehearsalSchedule))
)]
pub(crate) async fn get_schedule(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<RehearsalSchedule>, ApiError> {
    Ok(Json(services.rehearsals().get_rehearsals(&cx, &name).await?.schedule.into()))
}

/// Sets the rehearsal schedule. The rehearsals use the caller's permissions.
#[utoipa::path(
    put,
    path = "/ensembles/{cluster}/{namespace}/{name}/rehearsal-schedule",
    tag = "znodes",
    operation_id = "setRehearsalSchedule",
    params(EnsemblePath),
    request_body = SetRehearsalSchedule,
    responses((status = 200, body = RehearsalSchedule))
)]
pub(crate) async fn set_schedule(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiJson(body): ApiJson<SetRehearsalSchedule>,
) -> Result<Json<RehearsalSchedule>, ApiError> {
    let form = RehearsalForm { every_days: body.every_days.to_string(), namespace: body.namespace };
    Ok(Json(services.rehearsals().save_rehearsal_schedule(&cx, &name, &form).await?.into()))
}

/// Removes the rehearsal schedule. A rehearsal that has begun goes on.
#[utoipa::path(
    delete,
    path = "/ensembles/{cluster}/{namespace}/{name}/rehearsal-schedule",
    tag = "znodes",
    operation_id = "removeRehearsalSchedule",
    params(EnsemblePath),
    responses((status = 204, description = "There is no schedule any more."))
)]
pub(crate) async fn remove_schedule(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<StatusCode, ApiError> {
    services.rehearsals().save_rehearsal_schedule(&cx, &name, &RehearsalForm::default()).await?;
    Ok(StatusCode::NO_CONTENT)
}
