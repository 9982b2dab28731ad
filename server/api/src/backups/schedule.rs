//! Endpoints for an ensemble's backup schedule.

use axum::Json;
use menagerie_core::context::RequestContext;
use menagerie_model::EnsembleName;
use menagerie_service::Services;
use menagerie_view::backups::schedule::{ScheduleForm, SchedulePlan};
use menagerie_wire::BackupSchedule;
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    caller::{Caller, EnsemblePath},
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
};

type ScheduleResponse = Result<Json<BackupSchedule>, ApiError>;

/// The options of a change to a schedule.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct ScheduleParams {
    /// Return the result without changing anything.
    #[serde(default)]
    #[param(nullable = false)]
    dry_run: bool,
    /// With `dryRun`, check the schedule even if the ensemble doesn't exist yet.
    #[serde(default)]
    #[param(nullable = false)]
    allow_missing: bool,
    /// The number of stored backups that a lower retention may remove. A dry run lists them.
    #[serde(default)]
    #[param(nullable = false)]
    delete_backups: u32,
    /// The reason for the audit log; at most 500 characters.
    #[serde(default)]
    #[param(nullable = false)]
    reason: String,
}

/// Returns the backup schedule in force.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/backup-schedule",
    tag = "znodes",
    operation_id = "getBackupSchedule",
    params(EnsemblePath),
    responses((status = 200, body = BackupSchedule))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> ScheduleResponse {
    let settings = services.backups().get_backup_schedule(&cx, &name).await?;
    Ok(Json(SchedulePlan { settings, deletes: Vec::new() }.into()))
}

/// Sets an ensemble's own backup schedule. Repeating the request changes nothing.
#[utoipa::path(
    put,
    path = "/ensembles/{cluster}/{namespace}/{name}/backup-schedule",
    tag = "znodes",
    operation_id = "setBackupSchedule",
    params(EnsemblePath, ScheduleParams),
    request_body = BackupSchedule,
    responses((status = 200, body = BackupSchedule))
)]
pub(crate) async fn set(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ScheduleParams>,
    ApiJson(body): ApiJson<BackupSchedule>,
) -> ScheduleResponse {
    change(&services, &cx, &name, &body.into(), &params).await
}

/// Returns an ensemble to the backup schedule of the configuration file.
#[utoipa::path(
    delete,
    path = "/ensembles/{cluster}/{namespace}/{name}/backup-schedule",
    tag = "znodes",
    operation_id = "resetBackupSchedule",
    params(EnsemblePath, ScheduleParams),
    responses((status = 200, body = BackupSchedule))
)]
pub(crate) async fn reset(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ScheduleParams>,
) -> ScheduleResponse {
    change(&services, &cx, &name, &ScheduleForm::reset(), &params).await
}

async fn change(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    form: &ScheduleForm,
    params: &ScheduleParams,
) -> ScheduleResponse {
    let plan = if params.dry_run && params.allow_missing {
        services.backups().plan_future_backup_schedule(cx, name, form).await?
    } else if params.dry_run {
        services.backups().plan_backup_schedule(cx, name, form).await?
    } else {
        services
            .backups()
            .save_backup_schedule(cx, name, form, params.delete_backups, &params.reason)
            .await?
    };
    Ok(Json(plan.into()))
}
