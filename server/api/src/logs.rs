//! Endpoints for the logs of an ensemble's members.

use std::sync::Arc;

use axum::{Extension, Json, extract::State, response::Response};
use menagerie_core::context::OpContext;
use menagerie_model::ensemble::log_page::LogQuery;
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    ensembles::Address,
    extract::{Asked, Named},
    wire::Logs,
};
use crate::{download::attachment, problem::Refusal};

/// Filters for log entries.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Which {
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

impl From<Which> for LogQuery {
    fn from(Which { pod, level, text, probes, since, before }: Which) -> Self {
        Self { pod, level, text, probes: probes.to_string(), since, before }
    }
}

/// Returns the newest 200 matching log entries, merged by time, with secrets masked.
///
/// Includes each container's log from before its last restart.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/logs", tag = "ensembles", operation_id = "getLogs", params(Address, Which),
    responses((status = 200, body = Logs)))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(which): Asked<Which>,
) -> Result<Json<Logs>, Refusal> {
    Ok(Json(services.read_logs(&cx, &address.into(), &which.into()).await?.into()))
}

/// Exports all matching log entries as a text file, oldest first, from the last 100,000 lines of each container.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/logs/export", tag = "ensembles", operation_id = "exportLogs", params(Address, Which),
    responses((status = 200, content_type = "application/octet-stream", body = String)))]
pub(super) async fn export(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(which): Asked<Which>,
) -> Result<Response, Refusal> {
    Ok(attachment(services.export_logs(&cx, &address.into(), &which.into()).await?))
}
