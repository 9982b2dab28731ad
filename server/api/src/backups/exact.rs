//! Endpoints for exact backups, and for reading znodes from them.

use axum::{Json, http::StatusCode, response::Response};
use menagerie_view::backups::past::PastQuery;
use menagerie_wire::{ExactBackup, Page, PastComparison, PastZnode, RestoreRange};
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    caller::{Caller, EnsemblePath},
    download::attachment,
    ensemble::single_page,
    extract::ApiQuery,
    problem::ApiError,
};

/// The backup to download.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ExactBackupParams {
    /// The backup's `at` value from `listExactBackups`. Defaults to the newest backup.
    #[serde(default)]
    #[param(nullable = false, example = "2027-01-01T00:00:31Z")]
    at: String,
}

/// A znode and a time.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct PastParams {
    /// Defaults to the root.
    #[serde(default)]
    #[param(nullable = false, example = "/orders/config")]
    path: String,
    /// A backup's `at` value, or a time in a restore range. Defaults to the latest.
    #[serde(default)]
    #[param(nullable = false, example = "2027-01-01T09:13:58Z")]
    at: String,
}

/// A znode, a time, and the changes to list.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct HistoryParams {
    /// Defaults to the root.
    #[serde(default)]
    #[param(nullable = false, example = "/orders/config")]
    path: String,
    /// A backup's `at` value, or a time in a restore range. Defaults to the latest.
    #[serde(default)]
    #[param(nullable = false, example = "2027-01-01T09:13:58Z")]
    at: String,
    /// Lists only one kind of change: `delete`, `create`, `data` or `acl`.
    #[serde(default)]
    #[param(nullable = false, example = "delete")]
    kind: String,
}

impl From<PastParams> for PastQuery {
    fn from(PastParams { path, at }: PastParams) -> Self {
        Self { path, at, ..Self::default() }
    }
}

/// Lists an ensemble's exact backups, newest first.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/exact-backups",
    tag = "znodes",
    operation_id = "listExactBackups",
    params(EnsemblePath),
    responses((status = 200, body = Page<ExactBackup>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Page<ExactBackup>>, ApiError> {
    Ok(single_page(services.backups().get_exact_backups(&cx, &name).await?.backups))
}

/// Starts an exact backup. Poll `listExactBackups` for the result.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/exact-backups",
    tag = "znodes",
    operation_id = "createExactBackup",
    params(EnsemblePath),
    responses((status = 201, body = ExactBackup))
)]
pub(crate) async fn create(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<(StatusCode, Json<ExactBackup>), ApiError> {
    Ok((StatusCode::CREATED, Json(services.backups().back_up_exactly(&cx, &name).await?.into())))
}

/// Downloads an exact backup as it is stored: a gzipped tar archive, which may be encrypted.
///
/// Only for administrators of the ensemble, because it contains every znode regardless of ACLs.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/exact-backup",
    tag = "znodes",
    operation_id = "getExactBackup",
    params(EnsemblePath, ExactBackupParams),
    responses((status = 200, content_type = "application/octet-stream", body = String))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ExactBackupParams>,
) -> Result<Response, ApiError> {
    Ok(attachment(services.backups().download_exact_backup(&cx, &name, &params.at).await?))
}

/// Lists the periods that shipped transaction logs cover, newest first.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/restore-ranges",
    tag = "znodes",
    operation_id = "listRestoreRanges",
    params(EnsemblePath),
    responses((status = 200, body = Page<RestoreRange>))
)]
pub(crate) async fn list_ranges(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Page<RestoreRange>>, ApiError> {
    Ok(single_page(services.backups().get_exact_backups(&cx, &name).await?.ranges))
}

/// Exports a subtree as it was, in the format of `exportZnodes`. Only for administrators of the
/// ensemble.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/exact-backup/export",
    tag = "znodes",
    operation_id = "exportPastZnodes",
    params(EnsemblePath, PastParams),
    responses((status = 200, content_type = "application/octet-stream", body = String))
)]
pub(crate) async fn export(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<PastParams>,
) -> Result<Response, ApiError> {
    Ok(attachment(services.backups().export_past_znodes(&cx, &name, &params.into()).await?))
}

/// Reads a znode as it was, with the writes of any client before then. It reads a whole backup and
/// its logs, so it can take a while.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/exact-backup/znode",
    tag = "znodes",
    operation_id = "getPastZnode",
    params(EnsemblePath, HistoryParams),
    responses((status = 200, body = PastZnode))
)]
pub(crate) async fn get_past_znode(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(HistoryParams { path, at, kind }): ApiQuery<HistoryParams>,
) -> Result<Json<PastZnode>, ApiError> {
    let query = PastQuery { path, at, kind, compare: false };
    Ok(Json(services.backups().get_past_znode(&cx, &name, &query).await?.into()))
}

/// Compares a subtree as it was with the live one. Only for administrators of the ensemble. It
/// reads both, so it can take a while.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/exact-backup/compare",
    tag = "znodes",
    operation_id = "comparePastZnodes",
    params(EnsemblePath, PastParams),
    responses((status = 200, body = PastComparison))
)]
pub(crate) async fn compare(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<PastParams>,
) -> Result<Json<PastComparison>, ApiError> {
    Ok(Json(services.backups().compare_past_znodes(&cx, &name, &params.into()).await?.into()))
}
