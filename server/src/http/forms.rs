//! Form handlers that start and control operations, and that decide requests.
//!
//! Success redirects to the page of the operation or request. A failure redirects back to the form with the error and the user's input, so
//! nothing is lost. Forms work the same with and without scripts.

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
    actions::{SimpleAction, expand_volumes::VolumePurpose, intent::Intent, restart::RestartBy},
    error::AppError,
    operations::ControlRequest,
    requests::RequestId,
};
use menagerie_routes as routes;
use menagerie_routes::{Href, SubmitForm};
use menagerie_view::{
    actions::{
        create::CreateForm,
        expand_volumes::ExpandForm,
        pages::parse_observers,
        pod_template::form::PodForm,
        restore::{RecoverQuery, RestorePointForm},
        security::form::SecurityForm,
        settings::form::ConfigureForm,
    },
    requests::{bulk::page::BulkQuery, page::Submitted, permissions::RequestAction},
};
use serde::Deserialize;

use self::submit::{WithSubmit, submit_context};

/// The confirmation form of a plan page.
#[derive(Deserialize)]
pub struct ConfirmForm {
    #[serde(default)]
    pub(super) reason: String,
    /// A form with a start time uses the alias, so that an older replica refuses it instead of starting at once.
    #[serde(default, alias = "scheduled_fingerprint")]
    fingerprint: String,
    #[serde(default)]
    to: String,
    #[serde(default)]
    volumes: String,
    #[serde(default)]
    pub(super) typed: String,
    /// The restart method.
    #[serde(default)]
    by: String,
    /// The ID of the member to replace or restart.
    #[serde(default)]
    member: String,
}

/// Confirms a restart.
pub(crate) async fn restart(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(form, submit): WithSubmit<ConfirmForm>,
) -> Response {
    // An unknown value falls back to a restart by Menagerie, which the fingerprint of another method's plan won't match.
    let by = RestartBy::from_key(&form.by).unwrap_or_default();
    // An unparsable ID becomes 0, and is refused as an unknown member.
    let member = (!form.member.is_empty()).then(|| form.member.trim().parse().unwrap_or_default());
    let intent = Intent::restart(by, member);
    let change = async |cx: RequestContext| services.operations().request(&cx, &name, intent, &form.reason, Some(&form.fingerprint)).await;
    let plan_url = || member.map_or_else(|| routes::restart_by(&name, by), |myid| routes::restart_member(&name, myid));
    submit_change(&cx, &submit, change, |kind| plan_url().with_problem(kind, &form.reason)).await
}

/// Confirms the action without parameters that the route provides as an extension.
pub(crate) async fn simple_action(
    Caller(services, cx): Caller,
    Extension(action): Extension<SimpleAction>,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(form, submit): WithSubmit<ConfirmForm>,
) -> Response {
    let intent = action.intent.clone();
    let change = async |cx: RequestContext| {
        if action.needs_typed_name {
            services.operations().request_with_confirmation(&cx, &name, intent, &form.typed, &form.reason, Some(&form.fingerprint)).await
        } else {
            services.operations().request(&cx, &name, intent, &form.reason, Some(&form.fingerprint)).await
        }
    };
    submit_change(&cx, &submit, change, |kind| routes::action(&name, action.kind()).with_problem(kind, &form.reason)).await
}

/// Confirms a member replacement. The user must type the pod's name.
pub(crate) async fn replace(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(form, submit): WithSubmit<ConfirmForm>,
) -> Response {
    // An unparsable ID becomes 0, and is refused as an unknown member.
    let myid = form.member.trim().parse().unwrap_or_default();
    let change = async |cx: RequestContext| {
        services
            .operations()
            .request_with_confirmation(&cx, &name, Intent::Replace { myid }, &form.typed, &form.reason, Some(&form.fingerprint))
            .await
    };
    submit_change(&cx, &submit, change, |kind| routes::replace(&name, Some(myid)).with_problem(kind, &form.reason)).await
}

/// The confirmation form for expanding volumes.
#[derive(Deserialize)]
pub struct ConfirmExpansion {
    #[serde(default)]
    storage: String,
    #[serde(default)]
    volume: VolumePurpose,
    #[serde(flatten)]
    form: ConfirmForm,
}

pub(crate) async fn expand_volumes(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(ConfirmExpansion { storage, volume, form }, submit): WithSubmit<ConfirmExpansion>,
) -> Response {
    let input = ExpandForm::for_review(volume, &storage);
    let change = async |cx: RequestContext| {
        services.actions().request_expand_volumes(&cx, &name, &input, &form.reason, Some(&form.fingerprint)).await
    };
    submit_change(&cx, &submit, change, |kind| routes::expand_volumes(&name, &input).with_problem(kind, &form.reason)).await
}

/// The confirmation form for a restore or a recovery, with the choices that led to its plan.
#[derive(Deserialize)]
pub struct ConfirmRestore<T> {
    #[serde(flatten)]
    input: T,
    #[serde(flatten)]
    form: ConfirmForm,
}

/// Confirms a restore from an exact backup. The user must type the ensemble's name.
pub(crate) async fn restore(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(ConfirmRestore { input, form }, submit): WithSubmit<ConfirmRestore<RestorePointForm>>,
) -> Response {
    let input = RestorePointForm { review: "yes".into(), ..input };
    let change = async |cx: RequestContext| {
        services.actions().request_restore(&cx, &name, &input, Some(&form.typed), &form.reason, Some(&form.fingerprint)).await
    };
    submit_change(&cx, &submit, change, |kind| routes::restore(&name, &input).with_problem(kind, &form.reason)).await
}

/// Confirms a recovery. The user must type the ensemble's name.
pub(crate) async fn recover(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(ConfirmRestore { input, form }, submit): WithSubmit<ConfirmRestore<RecoverQuery>>,
) -> Response {
    let intent = Intent::Recover { lost: input.members() };
    let change = async |cx: RequestContext| {
        services.operations().request_with_confirmation(&cx, &name, intent, &form.typed, &form.reason, Some(&form.fingerprint)).await
    };
    submit_change(&cx, &submit, change, |kind| routes::recover(&name, &input).with_problem(kind, &form.reason)).await
}

/// The confirmation form for a change to TLS or SASL.
#[derive(Deserialize)]
pub struct ConfirmSecurity {
    #[serde(flatten)]
    input: SecurityForm,
    #[serde(flatten)]
    form: ConfirmForm,
}

pub(crate) async fn security(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(ConfirmSecurity { input, form }, submit): WithSubmit<ConfirmSecurity>,
) -> Response {
    let change =
        async |cx: RequestContext| services.actions().request_security(&cx, &name, &input, &form.reason, Some(&form.fingerprint)).await;
    submit_change(&cx, &submit, change, |kind| routes::security(&name, &input).with_problem(kind, &form.reason)).await
}

/// Confirms a deletion. The user must type the ensemble's name.
pub(crate) async fn delete(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(form, submit): WithSubmit<ConfirmForm>,
) -> Response {
    let volumes = form.volumes == routes::DELETE_VOLUMES;
    let intent = Intent::Delete { volumes };
    let change = async |cx: RequestContext| {
        services.operations().request_with_confirmation(&cx, &name, intent, &form.typed, &form.reason, Some(&form.fingerprint)).await
    };
    submit_change(&cx, &submit, change, |kind| routes::delete(&name, volumes).with_problem(kind, &form.reason)).await
}

/// The confirmation form for scaling. Scaling down also requires typing the ensemble's name.
#[derive(Deserialize)]
pub struct ConfirmScale {
    #[serde(default)]
    typed: String,
    #[serde(default)]
    observers: String,
    #[serde(flatten)]
    form: ConfirmForm,
}

/// Confirms scaling.
pub(crate) async fn scale(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(ConfirmScale { typed, observers, form }, submit): WithSubmit<ConfirmScale>,
) -> Response {
    let change = async |cx: RequestContext| match (form.to.trim().parse(), parse_observers(&observers)) {
        (Ok(to), Ok(observers)) if services.operations().scale_needs_typed_name(&name, to) => {
            services
                .operations()
                .request_with_confirmation(&cx, &name, Intent::scale(to, observers), &typed, &form.reason, Some(&form.fingerprint))
                .await
        }
        _ => services.operations().request_scale(&cx, &name, &form.to, &observers, &form.reason, Some(&form.fingerprint)).await,
    };
    submit_change(&cx, &submit, change, |kind| routes::scale_with_observers(&name, &form.to, &observers).with_problem(kind, &form.reason))
        .await
}

/// The confirmation form for an upgrade.
#[derive(Deserialize)]
pub struct ConfirmUpgrade {
    #[serde(default)]
    version: String,
    #[serde(flatten)]
    confirm: ConfirmForm,
}

/// Confirms an upgrade.
pub(crate) async fn upgrade(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(ConfirmUpgrade { version, confirm }, submit): WithSubmit<ConfirmUpgrade>,
) -> Response {
    let intent = Intent::Upgrade { version: version.clone(), image: String::new() };
    let change =
        async |cx: RequestContext| services.operations().request(&cx, &name, intent, &confirm.reason, Some(&confirm.fingerprint)).await;
    submit_change(&cx, &submit, change, |kind| routes::upgrade(&name, &version).with_problem(kind, &confirm.reason)).await
}

/// Confirms a settings change. The request contains both the settings form and the confirmation.
pub(crate) async fn configure(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(pairs, submit): WithSubmit<Vec<(String, String)>>,
) -> Response {
    let reason = form_field(&pairs, "reason");
    let fingerprint = plan_fingerprint(&pairs);
    let form = ConfigureForm::from_pairs(pairs);
    let change = async |cx: RequestContext| services.actions().request_configure(&cx, &name, &form, &reason, Some(&fingerprint)).await;
    submit_change(&cx, &submit, change, |kind| routes::configure_with(&name, &form).with_problem(kind, &reason)).await
}

/// Confirms a pod template change. The request contains both the template form and the confirmation.
pub(crate) async fn pod_template(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(pairs, submit): WithSubmit<Vec<(String, String)>>,
) -> Response {
    let reason = form_field(&pairs, "reason");
    let fingerprint = plan_fingerprint(&pairs);
    let form = PodForm::from_pairs(pairs);
    let change = async |cx: RequestContext| services.actions().request_pod_template(&cx, &name, &form, &reason, Some(&fingerprint)).await;
    submit_change(&cx, &submit, change, |kind| routes::pod_template_with(&name, &form).with_problem(kind, &reason)).await
}

/// The form of the review page: the new ensemble's fields and the confirmation.
#[derive(Deserialize)]
pub struct ConfirmCreate {
    #[serde(flatten)]
    form: CreateForm,
    #[serde(flatten)]
    confirm: ConfirmForm,
    /// `yes` for the one-click creation of an empty fleet's first ensemble, whose plan the user hasn't seen.
    #[serde(default)]
    first: String,
}

/// Confirms a new ensemble.
pub(crate) async fn create(
    Caller(services, cx): Caller,
    WithSubmit(ConfirmCreate { form, confirm, first }, submit): WithSubmit<ConfirmCreate>,
) -> Response {
    if first == "yes" && services.actions().needs_create_form(&cx).await {
        return Redirect::to(&routes::create(&CreateForm::default()).to_string()).into_response();
    }
    let (form, fingerprint) = if first == "yes" {
        (services.actions().first_ensemble_form(&cx).unwrap_or_default(), None)
    } else {
        (form, Some(confirm.fingerprint.as_str()))
    };
    let change = async |cx: RequestContext| services.operations().request_create(&cx, &form, &confirm.reason, fingerprint).await;
    submit_change(&cx, &submit, change, |kind| routes::create(&form).with_problem(kind, &confirm.reason)).await
}

/// Confirms a bulk change. The request contains both its form and the confirmation.
pub(crate) async fn bulk_change(Caller(services, cx): Caller, WithSubmit(pairs, submit): WithSubmit<Vec<(String, String)>>) -> Response {
    let reason = form_field(&pairs, "reason");
    let fingerprint = plan_fingerprint(&pairs);
    let query = BulkQuery::from_pairs(pairs);
    let change = async |cx: RequestContext| {
        services.requests().request_bulk(&cx, &query.form, &reason, Some(&fingerprint)).await.map(Submitted::Requested)
    };
    submit_change(&cx, &submit, change, |kind| routes::bulk(&query).with_problem(kind, &reason)).await
}

/// Requests that a running operation pause, resume or abort.
pub(crate) async fn control_operation(Caller(services, cx): Caller, Path((id, control)): Path<(String, String)>) -> Response {
    let Some(control) = ControlRequest::from_key(&control) else { return problem(&AppError::NoPage) };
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
    let result = match (RequestAction::from_key(&action), ControlRequest::from_key(&action)) {
        (Some(action), _) => services.requests().decide_request(&cx, &id, action, &form.reason, Some(&form.fingerprint)).await,
        (_, Some(control)) => services.requests().control_bulk(&cx, &id, control).await,
        _ => return problem(&AppError::NoPage),
    };
    redirect_back(result, &cx, &routes::request(&id), &form.reason)
}

/// Returns the value of a form field, or an empty string if it is missing.
pub(super) fn form_field(pairs: &[(String, String)], key: &str) -> String {
    pairs.iter().find(|(name, _)| name == key).map(|(_, value)| value.clone()).unwrap_or_default()
}

/// Returns the fingerprint under either of the names that [`ConfirmForm`] accepts.
fn plan_fingerprint(pairs: &[(String, String)]) -> String {
    let fingerprint = form_field(pairs, "fingerprint");
    if fingerprint.is_empty() { form_field(pairs, "scheduled_fingerprint") } else { fingerprint }
}

/// Submits a change with the form's start time. Redirects to its operation, to its request, or back to the form.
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

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;

    #[test]
    fn fingerprint_is_read_under_both_names() {
        for name in ["fingerprint", "scheduled_fingerprint"] {
            assert_eq!(from_value::<ConfirmCreate>(json!({ name: "3f1c" })).unwrap().confirm.fingerprint, "3f1c");
            assert_eq!(plan_fingerprint(&[(name.into(), "3f1c".into())]), "3f1c");
        }
    }
}
