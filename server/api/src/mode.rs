//! The options that change requests share: `dryRun` and `If-Match`.

use axum::http::{HeaderMap, header};
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, error::AppError};
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::IntoParams;

use super::ensembles::tag;

/// The dry run option.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct Mode {
    /// Return the plan without changing anything.
    #[serde(default)]
    #[param(nullable = false)]
    pub(super) dry_run: bool,
}

/// Fails if the request has an `If-Match` header that doesn't match the ensemble's `ETag`.
pub(super) async fn unchanged(services: &Services, cx: &OpContext, name: &EnsembleName, headers: &HeaderMap) -> Result<()> {
    let Some(wanted) = headers.get(header::IF_MATCH) else { return Ok(()) };
    let status = services.get_ensemble(cx, name).await?.status;
    let is_same = wanted.to_str().is_ok_and(|wanted| wanted == "*" || wanted.split(',').any(|one| one.trim() == tag(&status)));
    if is_same {
        return Ok(());
    }
    Err(Error::new(AppError::Changed, format!("could not change ensemble `{name}`: If-Match does not match")))
}
