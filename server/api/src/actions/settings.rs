//! Endpoints to read and change an ensemble's settings.

use std::collections::BTreeMap;

use axum::{
    Json,
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use menagerie_core::error::{Error, Result};
use menagerie_model::{actions::settings::SettingKey, error::AppError};
use menagerie_view::actions::settings::form::{ConfigureForm, SettingInput};
use menagerie_wire::{Configure, Operation, Plan, SettingValue, Settings};

use super::change_options::{ChangeParams, check_if_match};
use crate::{
    caller::{Caller, EnsemblePath},
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
    requests::respond_submitted,
};

pub(crate) fn to_inputs(settings: &BTreeMap<String, SettingValue>) -> Result<Vec<SettingInput>> {
    let to_input = |(name, value): (&String, &SettingValue)| {
        let value = match value {
            SettingValue::Number(number) => number.to_string(),
            SettingValue::Boolean(value) => value.to_string(),
            SettingValue::Text(text) => text.clone(),
            SettingValue::Default => String::new(),
        };
        SettingKey::from_key(name).map(|key| SettingInput { key, value }).ok_or_else(|| unknown_setting(name))
    };
    settings.iter().map(to_input).collect()
}

fn to_form(body: &Configure) -> Result<ConfigureForm> {
    let later = if body.later { "yes" } else { "" };
    Ok(ConfigureForm { inputs: to_inputs(&body.settings)?, later: later.into(), review: "yes".into() })
}

fn unknown_setting(name: &str) -> Error {
    let name: String = name.chars().take(100).collect();
    let message = format!("unknown setting `{name}`");
    Error::new(AppError::BadParameter { name, reason: "there is no such setting".into() }, message)
}

/// Returns the current settings with their defaults and bounds, read directly from Kubernetes.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/settings", tag = "ensembles", operation_id = "getSettings",
    params(EnsemblePath), responses((status = 200, body = Settings)))]
pub(crate) async fn get(Caller(services, cx): Caller, EnsemblePath(name): EnsemblePath) -> Result<Json<Settings>, ApiError> {
    Ok(Json(services.actions().get_settings(&cx, &name).await?.into()))
}

/// Changes settings and restarts the members one at a time to apply them.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/configure", tag = "ensembles", operation_id = "configureEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Configure,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(crate) async fn configure(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(body): ApiJson<Configure>,
) -> Result<Response, ApiError> {
    let form = to_form(&body)?;
    check_if_match(&services, &cx, &name, &headers).await?;
    let cx = params.apply(cx)?;
    if params.dry_run {
        return Ok(Json(Plan::from(services.actions().plan_configure(&cx, &name, &form).await?)).into_response());
    }
    let submitted = services.actions().request_configure(&cx, &name, &form, &body.reason, body.plan.as_deref()).await?;
    respond_submitted(&services, &cx, submitted).await
}
