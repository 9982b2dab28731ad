//! Endpoints to read and change an ensemble's settings.

use std::collections::BTreeMap;

use axum::Json;
use menagerie_core::error::{Error, Result};
use menagerie_model::{actions::settings::SettingKey, error::AppError};
use menagerie_view::actions::settings::form::{ConfigureForm, SettingInput};
use menagerie_wire::{Configure, SettingValue, Settings};

use crate::{
    caller::{Caller, EnsemblePath},
    problem::ApiError,
};

pub(crate) fn to_inputs(settings: &BTreeMap<String, SettingValue>) -> Result<Vec<SettingInput>> {
    let to_input = |(name, value): (&String, &SettingValue)| {
        let value = match value {
            SettingValue::Number(number) => number.to_string(),
            SettingValue::Boolean(value) => value.to_string(),
            SettingValue::Text(text) => text.clone(),
            SettingValue::Default => String::new(),
        };
        SettingKey::from_key(name)
            .map(|key| SettingInput { key, value })
            .ok_or_else(|| unknown_setting(name))
    };
    settings.iter().map(to_input).collect()
}

pub(super) fn to_form(body: &Configure) -> Result<ConfigureForm> {
    Ok(ConfigureForm { inputs: to_inputs(&body.settings)?, later: body.later, review: true })
}

fn unknown_setting(name: &str) -> Error {
    let name: String = name.chars().take(100).collect();
    let message = format!("unknown setting `{name}`");
    Error::new(AppError::BadParameter { name, reason: "there is no such setting".into() }, message)
}

/// Returns the current settings with their defaults and bounds, read directly from Kubernetes.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/settings",
    tag = "ensembles",
    operation_id = "getSettings",
    params(EnsemblePath),
    responses((status = 200, body = Settings))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Settings>, ApiError> {
    Ok(Json(services.actions().get_settings(&cx, &name).await?.into()))
}
