//! The endpoint for the file that goes with a ticket.

use axum::response::Response;
use menagerie_service::ensemble::report;

use crate::{
    caller::{Caller, EnsemblePath},
    download::attachment,
    problem::ApiError,
};

/// Exports a text file for a ticket: findings with their evidence, members, operations, events,
/// objects and recent logs.
///
/// Secrets are masked. A part that the caller may not read is left out, and the file says so.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/diagnosis",
    tag = "ensembles",
    operation_id = "exportDiagnosis",
    params(EnsemblePath),
    responses((status = 200, content_type = "application/octet-stream", body = String))
)]
pub(crate) async fn export(
    Caller(services, cx): Caller,
    EnsemblePath(ensemble): EnsemblePath,
) -> Result<Response, ApiError> {
    let content = services.ensembles().report(&cx, &ensemble).await?;
    let name = content.summary.status.name.clone();
    Ok(attachment(report::file(&name, &menagerie_wire::report_text(content))))
}
