//! Endpoints that show and turn on an ensemble's backups.

use axum::Json;
use menagerie_wire::BackupMode;
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    caller::{Caller, EnsemblePath},
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
};

/// The options of a change to a backup mode.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct ModeParams {
    /// Return the result without changing anything.
    #[serde(default)]
    #[param(nullable = false)]
    dry_run: bool,
    /// The reason for the audit log; at most 500 characters.
    #[serde(default)]
    #[param(nullable = false)]
    reason: String,
}

/// Returns which backups an ensemble gets, and why.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/backup-mode",
    tag = "znodes",
    operation_id = "getBackupMode",
    params(EnsemblePath),
    responses((status = 200, body = BackupMode))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<BackupMode>, ApiError> {
    Ok(Json(services.backups().get_backup_coverage(&cx, &name).await?.into()))
}

/// Turns an ensemble's backups and shipped logs on or off. Stored backups stay. Repeating the
/// request changes nothing.
#[utoipa::path(
    put,
    path = "/ensembles/{cluster}/{namespace}/{name}/backup-mode",
    tag = "znodes",
    operation_id = "setBackupMode",
    params(EnsemblePath, ModeParams),
    request_body = BackupMode,
    responses((status = 200, body = BackupMode))
)]
pub(crate) async fn set(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ModeParams>,
    ApiJson(body): ApiJson<BackupMode>,
) -> Result<Json<BackupMode>, ApiError> {
    let coverage = if params.dry_run {
        services.backups().plan_backup_mode(&cx, &name, &body.mode).await?
    } else {
        services.backups().save_backup_mode(&cx, &name, &body.mode, &params.reason).await?
    };
    Ok(Json(coverage.into()))
}
