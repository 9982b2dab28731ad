//! The options that changes share: `dryRun`, `request`, `startAt`, `emergency` and `If-Match`.

use axum::http::{HeaderMap, header};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, error::AppError, request::SubmitOptions};
use menagerie_service::{Services, request::parse_start};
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

/// The options of a change that policies apply to.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct SubmitParams {
    /// If a policy makes the change wait, file a request instead of failing with 409. The response is then 202 with a `ChangeRequest`.
    #[serde(default)]
    #[param(nullable = false)]
    request: bool,
    /// When to start: an RFC 3339 time within 90 days, or `window` for the next maintenance window. Implies `request=true`.
    #[param(nullable = false)]
    start_at: Option<String>,
    /// The reason to skip maintenance windows and freezes. It is audited and sent to the scope's receivers.
    #[param(nullable = false)]
    emergency: Option<String>,
}

impl SubmitParams {
    /// Adds the options to the context.
    pub(super) fn apply(&self, cx: RequestContext) -> Result<RequestContext> {
        let start = self.start_at.as_deref().map(parse_start).transpose()?.unwrap_or_default();
        Ok(RequestContext { submit: SubmitOptions { allow_request: self.request, start, emergency: self.emergency.clone() }, ..cx })
    }
}

/// [`DryRunParams`] and [`SubmitParams`] in one struct, because `serde(flatten)` would let a misspelled `dryRun` pass.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct ChangeParams {
    /// Return the plan without changing anything.
    #[serde(default)]
    #[param(nullable = false)]
    pub(super) dry_run: bool,
    /// If a policy makes the change wait, file a request instead of failing with 409. The response is then 202 with a `ChangeRequest`.
    #[serde(default)]
    #[param(nullable = false)]
    request: bool,
    /// When to start: an RFC 3339 time within 90 days, or `window` for the next maintenance window. Implies `request=true`.
    #[param(nullable = false)]
    start_at: Option<String>,
    /// The reason to skip maintenance windows and freezes. It is audited and sent to the scope's receivers.
    #[param(nullable = false)]
    emergency: Option<String>,
}

impl ChangeParams {
    /// Adds the options to the context.
    pub(super) fn apply(&self, cx: RequestContext) -> Result<RequestContext> {
        SubmitParams { request: self.request, start_at: self.start_at.clone(), emergency: self.emergency.clone() }.apply(cx)
    }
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
