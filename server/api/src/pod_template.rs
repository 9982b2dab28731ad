//! Endpoints to read and change an ensemble's pod template.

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
    action::pod_template::{PodFieldInput, PodForm, PodKey},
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
    wire::{Operation, Plan, PodTemplate},
};
use crate::problem::ApiError;

/// A request to change the pod template.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"fields": {"cpu": "500m", "heapMb": "512", "labels": "team=orders\ntier=1", "tolerations": "dedicated=zk:NoSchedule"},
    "reason": "CHG-1051: more heap", "plan": "3f1c9a"}))]
pub struct ChangePodTemplate {
    /// New values by field key. Omitted fields are unchanged.
    ///
    /// A multi-line field is replaced as a whole, and `null` clears it. Lines may also be sent as an array, key-value pairs as an object,
    /// and numbers as JSON numbers.
    #[schema(value_type = BTreeMap<String, Option<String>>)]
    fields: BTreeMap<String, FieldValue>,
    #[serde(default)]
    #[schema(example = "CHG-1051: more heap", nullable = false)]
    reason: String,
    plan: Option<String>,
}

/// The JSON types that a field accepts.
#[derive(Deserialize)]
#[serde(untagged)]
enum FieldValue {
    Number(i64),
    Text(String),
    List(Vec<String>),
    Pairs(BTreeMap<String, String>),
    Nothing,
}

impl ChangePodTemplate {
    fn to_form(&self) -> Result<PodForm> {
        let inputs = |(name, value): (&String, &FieldValue)| {
            let value = match value {
                FieldValue::Number(number) => number.to_string(),
                FieldValue::Text(text) => text.clone(),
                FieldValue::List(lines) => lines.join("\n"),
                FieldValue::Pairs(pairs) => pairs.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join("\n"),
                FieldValue::Nothing => String::new(),
            };
            PodKey::from_key(name).map(|key| PodFieldInput { key, value }).ok_or_else(|| unknown_field(name))
        };
        let inputs: Result<Vec<PodFieldInput>> = self.fields.iter().map(inputs).collect();
        Ok(PodForm { inputs: inputs?, review: "yes".into() })
    }
}

fn unknown_field(name: &str) -> Error {
    let name: String = name.chars().take(100).collect();
    let message = format!("unknown pod template field `{name}`");
    Error::new(AppError::BadParameter { name, reason: "there is no such field".into() }, message)
}

/// Returns the current pod template, read directly from Kubernetes.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/pod-template", tag = "ensembles", operation_id = "getPodTemplate",
    params(EnsemblePath), responses((status = 200, body = PodTemplate)))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    ApiPath(ensemble): ApiPath<EnsemblePath>,
) -> Result<Json<PodTemplate>, ApiError> {
    Ok(Json(services.read_pod_template(&cx, &ensemble.into()).await?.into()))
}

/// Changes the pod template and replaces every pod: one at a time with the leader last, or through the ensemble's operator.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/pod-template", tag = "ensembles", operation_id = "changePodTemplate",
    params(EnsemblePath, DryRunParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = ChangePodTemplate,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn change(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    ApiPath(ensemble): ApiPath<EnsemblePath>,
    ApiQuery(params): ApiQuery<DryRunParams>,
    headers: HeaderMap,
    ApiJson(body): ApiJson<ChangePodTemplate>,
) -> Result<Response, ApiError> {
    let (name, form) = (ensemble.into(), body.to_form()?);
    check_if_match(&services, &cx, &name, &headers).await?;
    if params.dry_run {
        return Ok(Json(Plan::from(services.plan_pod_template(&cx, &name, &form).await?)).into_response());
    }
    let id = services.request_pod_template(&cx, &name, &form, &body.reason, body.plan.as_deref()).await?;
    respond_accepted(&services, &cx, &id).await
}
