//! Endpoints for the logs of an ensemble's members.

use axum::{Json, response::Response};
use menagerie_view::ensemble::logs::LogQuery;
use menagerie_wire::Logs;
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    caller::{Caller, EnsemblePath},
    download::attachment,
    extract::ApiQuery,
    problem::ApiError,
};

/// Filters for log entries.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct LogParams {
    /// Only entries from this pod.
    pod: String,
    /// The minimum level: `debug`, `info`, `warn` or `error`.
    level: String,
    /// Text that entries contain, ignoring case.
    text: String,
    /// Include the lines that health checks cause.
    probes: bool,
    /// Only entries at or after this time.
    #[param(example = "2026-12-25T03:00:00Z")]
    since: String,
    /// Only entries before this time.
    #[param(example = "2026-12-25T03:10:00Z")]
    before: String,
}

impl From<LogParams> for LogQuery {
    fn from(LogParams { pod, level, text, probes, since, before }: LogParams) -> Self {
        Self { pod, level, text, probes: probes.to_string(), since, before }
    }
}

/// Returns the newest 200 matching log entries, merged by time, with secrets masked.
///
/// Includes each container's log from before its last restart.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/logs",
    tag = "ensembles",
    operation_id = "getLogs",
    params(EnsemblePath, LogParams),
    responses((status = 200, body = Logs))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<LogParams>,
) -> Result<Json<Logs>, ApiError> {
    Ok(Json(services.ensembles().read_logs(&cx, &name, &params.into()).await?.into()))
}

/// Exports all matching log entries as a text file, oldest first, from the last 100,000 lines of
/// each container.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/logs/export",
    tag = "ensembles",
    operation_id = "exportLogs",
    params(EnsemblePath, LogParams),
    responses((status = 200, content_type = "application/octet-stream", body = String))
)]
pub(crate) async fn export(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<LogParams>,
) -> Result<Response, ApiError> {
    Ok(attachment(services.ensembles().export_logs(&cx, &name, &params.into()).await?))
}
