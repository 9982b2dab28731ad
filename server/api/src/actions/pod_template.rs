//! Endpoints to read and change an ensemble's pod template.

use axum::Json;
use menagerie_core::error::{Error, Result};
use menagerie_model::{actions::pod_template::PodKey, error::AppError};
use menagerie_view::actions::pod_template::form::{PodFieldInput, PodForm};
use menagerie_wire::{ChangePodTemplate, FieldValue, PodTemplate};

use crate::{
    caller::{Caller, EnsemblePath},
    problem::ApiError,
};

pub(super) fn to_form(body: &ChangePodTemplate) -> Result<PodForm> {
    let to_input = |(name, value): (&String, &FieldValue)| {
        let value = match value {
            FieldValue::Number(number) => number.to_string(),
            FieldValue::Text(text) => text.clone(),
            FieldValue::List(lines) => lines.join("\n"),
            FieldValue::Pairs(pairs) => pairs
                .iter()
                .map(|(key, value)| format!("{key}={value}"))
                .collect::<Vec<_>>()
                .join("\n"),
            FieldValue::Nothing => String::new(),
        };
        name.parse::<PodKey>()
            .ok()
            .map(|key| PodFieldInput { key, value })
            .ok_or_else(|| unknown_field(name))
    };
    let inputs: Result<Vec<PodFieldInput>> = body.fields.iter().map(to_input).collect();
    Ok(PodForm { inputs: inputs?, review: true, ..PodForm::default() })
}

fn unknown_field(name: &str) -> Error {
    let name: String = name.chars().take(100).collect();
    let message = format!("unknown pod template field `{name}`");
    Error::new(AppError::BadParameter { name, reason: "there is no such field".into() }, message)
}

/// Returns the current pod template, read directly from Kubernetes.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/pod-template",
    tag = "ensembles",
    operation_id = "getPodTemplate",
    params(EnsemblePath),
    responses((status = 200, body = PodTemplate))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<PodTemplate>, ApiError> {
    Ok(Json(services.actions().read_pod_template(&cx, &name).await?.into()))
}
