//! Endpoints for the backups that no present ensemble has made: those of deleted ensembles, found
//! ones and uploaded ones.

use std::io;

use axum::{Json, body::Body, http::StatusCode};
use futures::{StreamExt, TryStreamExt};
use menagerie_wire::{
    DeleteEarlierBackups, EarlierBackups, ExactBackup, NewStoreScan, Page, StoreScan,
};
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    caller::{Caller, EnsemblePath},
    ensemble::single_page,
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
};

/// The options of an upload.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct UploadParams {
    /// Accepts files without transaction logs, which lack the writes after the snapshot.
    #[serde(default)]
    #[param(nullable = false)]
    without_logs: bool,
}

/// The deleted ensemble whose backups are assigned.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct AssignParams {
    /// The `at` of any of its backups. Needed only if several deleted ensembles have left some.
    #[serde(default)]
    #[param(nullable = false, example = "2027-01-01T00:00:31Z")]
    backup: String,
}

/// An uploaded backup.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct UploadedParams {
    /// The backup's `at` value from `listExactBackups`.
    #[serde(default)]
    #[param(nullable = false, example = "2027-01-01T00:00:31Z")]
    at: String,
}

/// Lists the names under which deleted ensembles have left backups, in the clusters that the caller
/// administers.
#[utoipa::path(
    get,
    path = "/backup-store/earlier-backups",
    tag = "znodes",
    operation_id = "listEarlierBackups",
    responses((status = 200, body = Page<EarlierBackups>))
)]
pub(crate) async fn list_earlier(
    Caller(services, cx): Caller,
) -> Result<Json<Page<EarlierBackups>>, ApiError> {
    Ok(single_page(services.backups().list_earlier_backups(&cx).await?))
}

/// Lets an ensemble use the exact backups of a deleted ensemble of its name. Only for permanent
/// administrators of the cluster.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/earlier-backups/assign",
    tag = "znodes",
    operation_id = "assignEarlierBackups",
    params(EnsemblePath, AssignParams),
    responses((status = 204, description = "They are assigned."))
)]
pub(crate) async fn assign_earlier(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<AssignParams>,
) -> Result<StatusCode, ApiError> {
    services.backups().assign_earlier_backups(&cx, &name, &params.backup).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Deletes the backups and shipped logs of the deleted ensembles of a name. Only for administrators
/// of the cluster.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/earlier-backups/delete",
    tag = "znodes",
    operation_id = "deleteEarlierBackups",
    params(EnsemblePath),
    request_body = DeleteEarlierBackups,
    responses((status = 204, description = "They are deleted."))
)]
pub(crate) async fn delete_earlier(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiJson(body): ApiJson<DeleteEarlierBackups>,
) -> Result<StatusCode, ApiError> {
    services
        .backups()
        .delete_earlier_backups(&cx, &name, body.assigned, body.count, &body.reason)
        .await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lists the last scan of the store for each scope, newest first.
#[utoipa::path(
    get,
    path = "/backup-store/scans",
    tag = "znodes",
    operation_id = "listStoreScans",
    responses((status = 200, body = Page<StoreScan>))
)]
pub(crate) async fn list_scans(
    Caller(services, cx): Caller,
) -> Result<Json<Page<StoreScan>>, ApiError> {
    Ok(single_page(services.backups().list_store_scans(&cx).await?))
}

/// Starts to verify and add the exact backups that only the store has. Poll `listStoreScans` for
/// the result.
#[utoipa::path(
    post,
    path = "/backup-store/scans",
    tag = "znodes",
    operation_id = "createStoreScan",
    request_body = NewStoreScan,
    responses((status = 201, body = StoreScan))
)]
pub(crate) async fn scan(
    Caller(services, cx): Caller,
    ApiJson(body): ApiJson<NewStoreScan>,
) -> Result<(StatusCode, Json<StoreScan>), ApiError> {
    Ok((StatusCode::CREATED, Json(services.backups().scan_store(&cx, &body.scope).await?.into())))
}

/// Makes an exact backup of a server's `version-2` folders. Poll `listExactBackups` for the result.
///
/// The body is a tar archive, which may be gzipped, of up to `backup.max_mib` when unpacked. The
/// request can't have an idempotency key.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/exact-backups/upload",
    tag = "znodes",
    operation_id = "uploadExactBackup",
    params(EnsemblePath, UploadParams),
    request_body(content = String, content_type = "application/octet-stream"),
    responses((status = 201, body = ExactBackup))
)]
pub(crate) async fn upload(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<UploadParams>,
    body: Body,
) -> Result<(StatusCode, Json<ExactBackup>), ApiError> {
    let mut upload = services.backups().begin_upload(&cx, &name).await?;
    upload.add_archive(body.into_data_stream().map_err(io::Error::other).boxed()).await?;
    Ok((
        StatusCode::CREATED,
        Json(services.backups().finish_upload(&cx, upload, params.without_logs).await?.into()),
    ))
}

/// Deletes an uploaded backup.
#[utoipa::path(
    delete,
    path = "/ensembles/{cluster}/{namespace}/{name}/exact-backups/upload",
    tag = "znodes",
    operation_id = "deleteUploadedBackup",
    params(EnsemblePath, UploadedParams),
    responses((status = 204, description = "It is deleted."))
)]
pub(crate) async fn delete_uploaded(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<UploadedParams>,
) -> Result<StatusCode, ApiError> {
    services.backups().delete_uploaded_backup(&cx, &name, &params.at).await?;
    Ok(StatusCode::NO_CONTENT)
}
