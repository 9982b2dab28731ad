//! Form handlers that start and control operations, and that decide requests.
//!
//! Success redirects to the page of the operation or request. A failure redirects back to the form
//! with the error and the user's input, so nothing is lost. Forms work the same with and without
//! scripts.

pub mod submit;

use axum::{
    Extension, Form,
    extract::Path,
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{
    caller::{Caller, EnsemblePath},
    problem::{self, problem},
};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    OperationId,
    actions::{ActionKind, intent::Intent},
    error::AppError,
    operations::ControlRequest,
    requests::RequestId,
};
use menagerie_routes as routes;
use menagerie_routes::{Href, SubmitForm};
use menagerie_service::operations::Confirmation;
use menagerie_view::checkbox;
use menagerie_view::{
    actions::{
        create::CreateForm,
        expand_volumes::ExpandForm,
        input::{ActionInput, ReplaceForm, RestartForm, ScaleForm},
        pod_template::form::PodForm,
        restore::{RecoverQuery, RestorePointForm},
        security::form::SecurityForm,
        settings::form::ConfigureForm,
    },
    requests::{bulk::page::BulkQuery, page::Submitted, permissions::RequestAction},
};
use serde::{Deserialize, de::DeserializeOwned};

use self::submit::{WithSubmit, submit_context};

/// The confirmation form of a plan page.
#[derive(Deserialize)]
pub struct ConfirmForm {
    #[serde(default)]
    pub(super) reason: String,
    #[serde(default)]
    fingerprint: String,
    #[serde(default)]
    pub(super) typed: String,
}

/// Confirms the plan of the action that the route provides as an extension. The body has the
/// action's input and the confirmation.
pub(crate) async fn action(
    Caller(services, cx): Caller,
    Extension(action): Extension<ActionKind>,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(pairs, submit): WithSubmit<Vec<(String, String)>>,
) -> Response {
    let reason = form_field(&pairs, "reason");
    let fingerprint = form_field(&pairs, "fingerprint");
    let typed_name = form_field(&pairs, "typed");
    let Some(input) = read_input(action, pairs) else { return problem(&AppError::BadRequest) };
    let plan_url = routes::plan(&name, &input);
    let confirmation = Confirmation {
        reason: &reason,
        fingerprint: Some(&fingerprint),
        typed_name: Some(&typed_name),
    };
    let change = async |cx: RequestContext| {
        services.operations().confirm(&cx, &name, input, confirmation).await
    };
    submit_change(&cx, &submit, change, |kind| plan_url.with_problem(kind, &reason)).await
}

/// Returns `None` for a body that none of the pages sends.
fn read_input(action: ActionKind, pairs: Vec<(String, String)>) -> Option<ActionInput> {
    Some(match action {
        ActionKind::Configure => ConfigureForm::from_pairs(pairs).into(),
        ActionKind::Delete => {
            Intent::Delete { volumes: form_field(&pairs, "volumes") == routes::DELETE_VOLUMES }
                .into()
        }
        ActionKind::ExpandVolumes => ExpandForm { review: true, ..read_form(&pairs)? }.into(),
        ActionKind::PodTemplate => PodForm::from_pairs(pairs).into(),
        ActionKind::Recover => read_form::<RecoverQuery>(&pairs)?.into(),
        ActionKind::Replace => read_form::<ReplaceForm>(&pairs)?.into(),
        ActionKind::Restart => read_form::<RestartForm>(&pairs)?.into(),
        ActionKind::Restore => RestorePointForm { review: true, ..read_form(&pairs)? }.into(),
        ActionKind::Scale => read_form::<ScaleForm>(&pairs)?.into(),
        ActionKind::Security => read_form::<SecurityForm>(&pairs)?.into(),
        ActionKind::Upgrade => {
            Intent::Upgrade { version: form_field(&pairs, "version"), image: String::new() }.into()
        }
        without_parameters => without_parameters.descriptor().intent?.clone().into(),
    })
}

fn read_form<T: DeserializeOwned>(pairs: &[(String, String)]) -> Option<T> {
    let read = serde_urlencoded::from_str(&serde_urlencoded::to_string(pairs).ok()?);
    read.inspect_err(|error| tracing::debug!(%error, "could not read a form")).ok()
}

/// The form of the review page: the new ensemble's fields and the confirmation.
#[derive(Deserialize)]
pub struct ConfirmCreate {
    #[serde(flatten)]
    form: CreateForm,
    #[serde(flatten)]
    confirm: ConfirmForm,
    /// Whether this is the one-click creation of an empty fleet's first ensemble, whose plan the
    /// user hasn't seen.
    #[serde(default, with = "checkbox")]
    first: bool,
}

/// Confirms a new ensemble.
pub(crate) async fn create(
    Caller(services, cx): Caller,
    WithSubmit(ConfirmCreate { form, confirm, first }, submit): WithSubmit<ConfirmCreate>,
) -> Response {
    if first && services.actions().needs_create_form(&cx).await {
        return Redirect::to(&routes::create(&CreateForm::default()).to_string()).into_response();
    }
    let (form, fingerprint) = if first {
        (services.actions().first_ensemble_form(&cx).unwrap_or_default(), None)
    } else {
        (form, Some(confirm.fingerprint.as_str()))
    };
    let change = async |cx: RequestContext| {
        services.operations().request_create(&cx, &form, &confirm.reason, fingerprint).await
    };
    submit_change(&cx, &submit, change, |kind| {
        routes::create(&form).with_problem(kind, &confirm.reason)
    })
    .await
}

/// Confirms a bulk change. The request contains both its form and the confirmation.
pub(crate) async fn bulk_change(
    Caller(services, cx): Caller,
    WithSubmit(pairs, submit): WithSubmit<Vec<(String, String)>>,
) -> Response {
    let reason = form_field(&pairs, "reason");
    let fingerprint = form_field(&pairs, "fingerprint");
    let query = BulkQuery::from_pairs(pairs);
    let change = async |cx: RequestContext| {
        services
            .requests()
            .request_bulk(&cx, &query.form, &reason, Some(&fingerprint))
            .await
            .map(Submitted::Requested)
    };
    submit_change(&cx, &submit, change, |kind| routes::bulk(&query).with_problem(kind, &reason))
        .await
}

/// Requests that a running operation pause, resume or abort.
pub(crate) async fn control_operation(
    Caller(services, cx): Caller,
    Path((id, control)): Path<(String, String)>,
) -> Response {
    let Ok(control) = control.parse::<ControlRequest>() else {
        return problem(&AppError::NoPage);
    };
    let id = OperationId(id);
    let result = services.operations().control_operation(&cx, &id, control).await;
    redirect_back(result, &cx, &routes::operation(&id), "")
}

/// Approves, declines, withdraws or overrides a change request, or controls a bulk change.
pub(crate) async fn decide_request(
    Caller(services, cx): Caller,
    Path((id, action)): Path<(RequestId, String)>,
    Form(form): Form<ConfirmForm>,
) -> Response {
    let result = if let Ok(action) = action.parse::<RequestAction>() {
        services
            .requests()
            .decide_request(&cx, &id, action, &form.reason, Some(&form.fingerprint))
            .await
    } else if let Ok(control) = action.parse::<ControlRequest>() {
        services.requests().control_bulk(&cx, &id, control).await
    } else {
        return problem(&AppError::NoPage);
    };
    redirect_back(result, &cx, &routes::request(&id), &form.reason)
}

/// Returns the value of a form field, or an empty string if it is missing.
pub(super) fn form_field(pairs: &[(String, String)], key: &str) -> String {
    pairs.iter().find(|(name, _)| name == key).map(|(_, value)| value.clone()).unwrap_or_default()
}

/// Submits a change with the form's start time. Redirects to its operation, to its request, or back
/// to the form.
async fn submit_change<F: Future<Output = Result<Submitted<OperationId>>>>(
    cx: &RequestContext,
    submit: &SubmitForm,
    change: impl FnOnce(RequestContext) -> F,
    error_url: impl FnOnce(&AppError) -> String,
) -> Response {
    let result = async { change(submit_context(cx, submit)?).await }.await;
    let url = match result {
        Ok(Submitted::Started(id)) => routes::operation(&id).to_string(),
        Ok(Submitted::Requested(id)) => routes::request(&id).to_string(),
        Err(error) => submit.append_to(error_url(&problem::log(error, &cx.request_id))),
    };
    Redirect::to(&url).into_response()
}

fn redirect_back(result: Result<()>, cx: &RequestContext, page: &Href, reason: &str) -> Response {
    let url = match result {
        Ok(()) => page.to_string(),
        Err(error) => page.with_problem(&problem::log(error, &cx.request_id), reason),
    };
    Redirect::to(&url).into_response()
}
