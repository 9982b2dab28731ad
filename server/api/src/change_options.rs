//! The options that change requests share: `dryRun` and `If-Match`.

use axum::http::{HeaderMap, header};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, error::AppError};
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::IntoParams;

use super::ensembles::etag;

/// The dry run option.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct DryRunParams {
    /// Return the plan without changing anything.
    #[serde(default)]
    #[param(nullable = false)]
    pub(super) dry_run: bool,
}

/// Fails if the request has an `If-Match` header that doesn't match the ensemble's `ETag`.
pub(super) async fn check_if_match(services: &Services, cx: &RequestContext, name: &EnsembleName, headers: &HeaderMap) -> Result<()> {
    let Some(if_match) = headers.get(header::IF_MATCH) else { return Ok(()) };
    let status = services.get_ensemble(cx, name).await?.status;
    let is_match =
        if_match.to_str().is_ok_and(|if_match| if_match == "*" || if_match.split(',').any(|candidate| candidate.trim() == etag(&status)));
    if is_match {
        return Ok(());
    }
    Err(Error::new(AppError::Changed, format!("could not change ensemble `{name}`: If-Match does not match")))
}
