//! Endpoints for znode backups, restores and ZooKeeper snapshots.

pub(crate) mod exact;
pub(crate) mod mode;
pub(crate) mod rehearsals;
pub(crate) mod schedule;
pub(crate) mod stored;

use axum::{
    Json,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use menagerie_view::requests::page::Submitted;
use menagerie_wire::{Backup, ChangeRequest, NewRestore, Page, Restore};
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    actions::change_options::SubmitParams,
    ensemble::single_page,
    extract::{ApiJson, ApiQuery},
    requests::respond_requested,
};
use crate::{
    caller::{Caller, EnsemblePath},
    download::attachment,
    problem::ApiError,
};

/// The backup to download.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct BackupParams {
    /// The backup's `at` value from `listBackups`. Defaults to the newest backup.
    #[serde(default)]
    #[param(nullable = false, example = "2026-12-22T02:00:04Z")]
    at: String,
}

/// Lists an ensemble's backups, newest first.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/backups",
    tag = "znodes",
    operation_id = "listBackups",
    params(EnsemblePath),
    responses((status = 200, body = Page<Backup>))
)]
pub(super) async fn list(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Page<Backup>>, ApiError> {
    Ok(single_page(services.backups().list_backups(&cx, &name).await?))
}

/// Downloads a backup, gzipped, in the format of `exportZnodes`.
///
/// Only for administrators of the ensemble, because it contains everything that any credential can
/// read. The editors of a tenant can download its own.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/backup",
    tag = "znodes",
    operation_id = "getBackup",
    params(EnsemblePath, BackupParams),
    responses((status = 200, content_type = "application/octet-stream", body = String))
)]
pub(super) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<BackupParams>,
) -> Result<Response, ApiError> {
    Ok(attachment(services.backups().download_backup(&cx, &name, &params.at).await?))
}

/// Starts a backup. Poll `listBackups` for the result.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/backups",
    tag = "znodes",
    operation_id = "createBackup",
    params(EnsemblePath),
    responses((status = 201, body = Backup))
)]
pub(super) async fn create(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<(StatusCode, Json<Backup>), ApiError> {
    Ok((StatusCode::CREATED, Json(services.backups().back_up(&cx, &name).await?.into())))
}

/// Lists the last 20 restores of this ensemble's backups, newest first.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/restores",
    tag = "znodes",
    operation_id = "listRestores",
    params(EnsemblePath),
    responses((status = 200, body = Page<Restore>))
)]
pub(super) async fn list_restores(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Page<Restore>>, ApiError> {
    Ok(single_page(services.backups().list_restores(&cx, &name).await?))
}

/// Starts restoring a backup into an empty ensemble, which is then compared with the backup.
///
/// It runs as an operation of the target. Poll `listRestores` for the result. Repeat a failed or
/// aborted restore to resume it.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/restores",
    tag = "znodes",
    operation_id = "restoreBackup",
    params(EnsemblePath, SubmitParams),
    request_body = NewRestore,
    responses(
        (status = 201, body = Restore),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(super) async fn restore(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    params: SubmitParams,
    ApiJson(body): ApiJson<NewRestore>,
) -> Result<Response, ApiError> {
    let cx = params.apply(cx)?;
    match services.backups().restore_backup(&cx, &name, &body.into()).await? {
        Submitted::Started(restore) => {
            Ok((StatusCode::CREATED, Json(Restore::from(restore))).into_response())
        }
        Submitted::Requested(id) => respond_requested(&services, &cx, &id).await,
    }
}

/// Takes a snapshot in ZooKeeper's native format, from a member running 3.9.4 or later.
///
/// It contains every znode regardless of ACLs, so the request is audited and only for
/// administrators.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/snapshot",
    tag = "znodes",
    operation_id = "takeSnapshot",
    params(EnsemblePath),
    responses((status = 200, content_type = "application/octet-stream", body = String))
)]
pub(super) async fn take_snapshot(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Response, ApiError> {
    Ok(attachment(services.backups().take_snapshot(&cx, &name).await?))
}
