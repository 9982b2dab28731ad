//! Endpoints that show and change an ensemble's TLS and SASL.

use axum::Json;
use menagerie_wire::Security;

use crate::{
    caller::{Caller, EnsemblePath},
    problem::ApiError,
};

/// Returns the TLS and SASL that Menagerie has set up for one of its own ensembles. Passwords are
/// only in the Secrets that it names.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/security",
    tag = "ensembles",
    operation_id = "getSecurity",
    params(EnsemblePath),
    responses((status = 200, body = Security))
)]
pub(crate) async fn get_security(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Security>, ApiError> {
    Ok(Json(Security::new(&name, services.actions().security_overview(&cx, &name).await?)))
}
