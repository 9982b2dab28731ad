//! Endpoints that show and change an ensemble's TLS and SASL.

use axum::{
    Json,
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use menagerie_wire::{ChangeSecurity, Operation, Plan, Security};

use super::change_options::{ChangeParams, check_if_match};
use crate::{
    caller::{Caller, EnsemblePath},
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
    requests::respond_submitted,
};

/// Returns the TLS and SASL that Menagerie has set up for one of its own ensembles. Passwords are only in the Secrets that it names.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/security", tag = "ensembles", operation_id = "getSecurity",
    params(EnsemblePath), responses((status = 200, body = Security)))]
pub(crate) async fn get_security(Caller(services, cx): Caller, EnsemblePath(name): EnsemblePath) -> Result<Json<Security>, ApiError> {
    Ok(Json(Security::new(&name, services.actions().security_overview(&cx, &name).await?)))
}

/// Changes TLS, SASL users or passwords, in rounds of restarts that keep the quorum.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/security", tag = "ensembles", operation_id = "changeSecurity",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = ChangeSecurity,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(crate) async fn change_security(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(body): ApiJson<ChangeSecurity>,
) -> Result<Response, ApiError> {
    check_if_match(&services, &cx, &name, &headers).await?;
    let cx = params.apply(cx)?;
    let form = body.to_form();
    if params.dry_run {
        return Ok(Json(Plan::from(services.actions().plan_security(&cx, &name, &form).await?)).into_response());
    }
    let submitted = services.actions().request_security(&cx, &name, &form, &body.reason, body.plan.as_deref()).await?;
    respond_submitted(&services, &cx, submitted).await
}
