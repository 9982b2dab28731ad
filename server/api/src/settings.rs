//! Endpoints to read and change an ensemble's settings.

use std::{collections::BTreeMap, sync::Arc};

use axum::{
    Extension, Json,
    extract::State,
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    action::setting::{ConfigureForm, SettingInput, SettingKey},
    error::AppError,
};
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{
    change_options::{DryRunParams, check_if_match},
    ensembles::EnsemblePath,
    extract::{ApiJson, ApiPath, ApiQuery},
    operations::respond_accepted,
    wire::{Operation, Plan, Settings},
};
use crate::problem::ApiError;

/// A request to change settings.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"settings": {"syncLimit": "12", "maxClientCnxns": null}, "later": false, "reason": "CHG-1046: slow disks", "plan": "3f1c9a"}))]
pub struct Configure {
    /// New values by `zoo.cfg` key; `null` restores the default. Omitted settings are unchanged. Numbers may also be sent as JSON numbers.
    #[schema(value_type = BTreeMap<String, Option<String>>)]
    settings: BTreeMap<String, SettingValue>,
    /// Write the settings without restarting members.
    #[serde(default)]
    #[schema(example = false, nullable = false)]
    later: bool,
    #[serde(default)]
    #[schema(example = "CHG-1046: slow disks", nullable = false)]
    reason: String,
    plan: Option<String>,
}

/// The JSON types that a setting accepts.
#[derive(Deserialize)]
#[serde(untagged)]
enum SettingValue {
    Number(i64),
    /// A number as a string, or the value of `4lw.commands.whitelist`.
    Text(String),
    /// `null`.
    Default,
}

impl Configure {
    fn to_form(&self) -> Result<ConfigureForm> {
        let inputs = |(name, value): (&String, &SettingValue)| {
            let value = match value {
                SettingValue::Number(number) => number.to_string(),
                SettingValue::Text(text) => text.clone(),
                SettingValue::Default => String::new(),
            };
            SettingKey::from_key(name).map(|key| SettingInput { key, value }).ok_or_else(|| unknown_setting(name))
        };
        let inputs: Result<Vec<SettingInput>> = self.settings.iter().map(inputs).collect();
        let later = if self.later { "yes" } else { "" };
        Ok(ConfigureForm { inputs: inputs?, later: later.into(), review: "yes".into() })
    }
}

fn unknown_setting(name: &str) -> Error {
    let name: String = name.chars().take(100).collect();
    let message = format!("unknown setting `{name}`");
    Error::new(AppError::BadParameter { name, reason: "there is no such setting".into() }, message)
}

/// Returns the current settings with their defaults and bounds, read directly from Kubernetes.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/settings", tag = "ensembles", operation_id = "getSettings",
    params(EnsemblePath), responses((status = 200, body = Settings)))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    ApiPath(ensemble): ApiPath<EnsemblePath>,
) -> Result<Json<Settings>, ApiError> {
    Ok(Json(services.get_settings(&cx, &ensemble.into()).await?.into()))
}

/// Changes settings and restarts the members one at a time to apply them.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/configure", tag = "ensembles", operation_id = "configureEnsemble",
    params(EnsemblePath, DryRunParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Configure,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn configure(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    ApiPath(ensemble): ApiPath<EnsemblePath>,
    ApiQuery(params): ApiQuery<DryRunParams>,
    headers: HeaderMap,
    ApiJson(body): ApiJson<Configure>,
) -> Result<Response, ApiError> {
    let (name, form) = (ensemble.into(), body.to_form()?);
    check_if_match(&services, &cx, &name, &headers).await?;
    if params.dry_run {
        return Ok(Json(Plan::from(services.plan_configure(&cx, &name, &form).await?)).into_response());
    }
    let id = services.request_configure(&cx, &name, &form, &body.reason, body.plan.as_deref()).await?;
    respond_accepted(&services, &cx, &id).await
}
