//! Endpoints to read and change an ensemble's pod template.

use axum::{
    Json,
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use menagerie_core::error::{Error, Result};
use menagerie_model::{actions::pod_template::PodKey, error::AppError};
use menagerie_view::actions::pod_template::form::{PodFieldInput, PodForm};
use menagerie_wire::{ChangePodTemplate, FieldValue, Operation, Plan, PodTemplate};

use super::change_options::{ChangeParams, check_if_match};
use crate::{
    caller::{Caller, EnsemblePath},
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
    requests::respond_submitted,
};

fn to_form(body: &ChangePodTemplate) -> Result<PodForm> {
    let to_input = |(name, value): (&String, &FieldValue)| {
        let value = match value {
            FieldValue::Number(number) => number.to_string(),
            FieldValue::Text(text) => text.clone(),
            FieldValue::List(lines) => lines.join("\n"),
            FieldValue::Pairs(pairs) => pairs.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join("\n"),
            FieldValue::Nothing => String::new(),
        };
        PodKey::from_key(name).map(|key| PodFieldInput { key, value }).ok_or_else(|| unknown_field(name))
    };
    let inputs: Result<Vec<PodFieldInput>> = body.fields.iter().map(to_input).collect();
    Ok(PodForm { inputs: inputs?, review: "yes".into() })
}

fn unknown_field(name: &str) -> Error {
    let name: String = name.chars().take(100).collect();
    let message = format!("unknown pod template field `{name}`");
    Error::new(AppError::BadParameter { name, reason: "there is no such field".into() }, message)
}

/// Returns the current pod template, read directly from Kubernetes.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/pod-template", tag = "ensembles", operation_id = "getPodTemplate",
    params(EnsemblePath), responses((status = 200, body = PodTemplate)))]
pub(crate) async fn get(Caller(services, cx): Caller, EnsemblePath(name): EnsemblePath) -> Result<Json<PodTemplate>, ApiError> {
    Ok(Json(services.actions().read_pod_template(&cx, &name).await?.into()))
}

/// Changes the pod template and replaces every pod: one at a time with the leader last, or through the ensemble's operator.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/pod-template", tag = "ensembles", operation_id = "changePodTemplate",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = ChangePodTemplate,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(crate) async fn change(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(body): ApiJson<ChangePodTemplate>,
) -> Result<Response, ApiError> {
    let form = to_form(&body)?;
    check_if_match(&services, &cx, &name, &headers).await?;
    let cx = params.apply(cx)?;
    if params.dry_run {
        return Ok(Json(Plan::from(services.actions().plan_pod_template(&cx, &name, &form).await?)).into_response());
    }
    let submitted = services.actions().request_pod_template(&cx, &name, &form, &body.reason, body.plan.as_deref()).await?;
    respond_submitted(&services, &cx, submitted).await
}
