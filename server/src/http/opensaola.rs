//! Form handlers for packages.
//!
//! An archive is uploaded once. The review page embeds it as text, so publishing can be confirmed
//! on any replica and without scripts.

mod operator;

use axum::{
    Extension, Form,
    body::Body,
    extract::{Path, Request, State},
    http::{Method, request::Parts},
    response::{IntoResponse, Redirect, Response},
};
use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use menagerie_api::{
    caller::{Caller, EnsemblePath},
    problem::{self, problem},
};
use menagerie_core::{context::RequestContext, error::Error};
use menagerie_model::{
    error::AppError,
    form_field::{Field, FieldError},
    opensaola::PackageAction,
};
use menagerie_routes as routes;
use menagerie_routes::Href;
use menagerie_service::{
    Services,
    opensaola::{ChangeOutcome, Confirmation, PackageRequest, UpdateConfirmation},
};
use menagerie_view::{checkbox, opensaola::CheckedUpload, requests::page::Submitted};
use serde::Deserialize;

use super::{
    AppState,
    forms::submit::{WithSubmit, submit_context},
    ui,
};
use crate::http::multipart;

pub(crate) use operator::{change as change_operator, create as create_operator};

/// Checks an archive, or publishes one that was checked.
pub(crate) async fn publish(
    State(state): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    Path(cluster): Path<String>,
    request: Request,
) -> Response {
    let page = routes::publish(&cluster);
    if let Err(error) = state.services.opensaola().authorize_publish(&cx, &cluster) {
        return redirect_with_error(error, &cx, &routes::packages());
    }
    let (parts, upload) = match read_upload(request, &cx).await {
        Ok(parsed) => parsed,
        Err(response) => return response,
    };
    if !upload.checked_archive.is_empty() {
        return confirm(&state.services, &cx, &cluster, upload).await;
    }
    if upload.archive.is_empty() {
        let kind = AppError::Invalid { field: Field::Archive, error: FieldError::Missing };
        return redirect_with_error(
            Error::new(kind, "could not check a package: no file was sent"),
            &cx,
            &page,
        );
    }
    match state.services.opensaola().check_package(&cx, &cluster, upload.archive).await {
        Ok(review) => render_review(state, parts, review).await,
        Err(error) => redirect_with_error(error, &cx, &page),
    }
}

async fn confirm(
    services: &Services,
    cx: &RequestContext,
    cluster: &str,
    upload: Upload,
) -> Response {
    let Ok(archive) = URL_SAFE_NO_PAD.decode(&upload.checked_archive) else {
        return problem(&AppError::BadRequest);
    };
    match services
        .opensaola()
        .publish_package(cx, cluster, archive, &upload.reason, Some(&upload.replaces))
        .await
    {
        Ok((check, outcome)) => redirect_to_packages("publish", &check.name, outcome),
        // The package was written, so the package list shows its state.
        Err(error @ Error { kind: AppError::PlatformRefused { .. }, .. }) => {
            redirect_with_error(error, cx, &routes::packages())
        }
        Err(error) => redirect_with_input(error, cx, &routes::publish(cluster), &upload.reason),
    }
}

/// The confirmation form for a package or operator change.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ConfirmForm {
    reason: String,
    seen: String,
    typed: String,
}

pub(crate) async fn change(
    Caller(services, cx): Caller,
    Path((cluster, package, action)): Path<(String, String, String)>,
    Form(form): Form<ConfirmForm>,
) -> Response {
    let Ok(action) = action.parse::<PackageAction>() else { return problem(&AppError::NoPage) };
    let request = PackageRequest { cluster: &cluster, package: &package, action };
    let confirmation = Confirmation {
        reason: &form.reason,
        reviewed_version: Some(&form.seen),
        typed_name: Some(&form.typed),
    };
    match services.opensaola().change_package(&cx, request, confirmation).await {
        Ok(outcome) => redirect_to_packages(action.into_str(), &package, outcome),
        Err(error)
            if matches!(
                error.kind,
                AppError::PlatformRefused { .. }
                    | AppError::NoPackage { .. }
                    | AppError::NoCluster { .. }
            ) =>
        {
            redirect_with_error(error, &cx, &routes::packages())
        }
        Err(error) => redirect_with_input(
            error,
            &cx,
            &routes::package(&cluster, &package, action),
            &form.reason,
        ),
    }
}

/// The confirmation form for a package update.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ConfirmUpdate {
    reason: String,
    seen: String,
    /// Whether to withdraw the requested update.
    #[serde(with = "checkbox")]
    back: bool,
}

/// Updates an ensemble's package, or withdraws a requested update. Success redirects to the
/// ensemble's page, which shows the outcome.
pub(crate) async fn update(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(form, submit): WithSubmit<ConfirmUpdate>,
) -> Response {
    let confirmation = UpdateConfirmation {
        cancel: form.back,
        reason: &form.reason,
        reviewed_version: Some(&form.seen),
    };
    let submitted = async {
        services
            .opensaola()
            .update_package(&submit_context(&cx, &submit)?, &name, confirmation)
            .await
    };
    let url = match submitted.await {
        Ok(Submitted::Started(_)) => routes::ensemble(&name).to_string(),
        Ok(Submitted::Requested(id)) => routes::request(&id).to_string(),
        Err(error) => submit.append_to(
            routes::package_update(&name)
                .with_problem(&problem::log(error, &cx.request_id), &form.reason),
        ),
    };
    Redirect::to(&url).into_response()
}

/// Renders the publish page with the result of the check.
async fn render_review(state: AppState, mut parts: Parts, review: CheckedUpload) -> Response {
    parts.method = Method::GET;
    parts.extensions.insert(review);
    ui::render(State(state), Request::from_parts(parts, Body::empty())).await
}

fn redirect_to_packages(action: &str, package: &str, outcome: ChangeOutcome) -> Response {
    Redirect::to(
        &routes::packages_after(action, package, outcome == ChangeOutcome::Done).to_string(),
    )
    .into_response()
}

fn redirect_with_error(error: Error, cx: &RequestContext, page: &Href) -> Response {
    redirect_with_input(error, cx, page, "")
}

/// Redirects back to the form with the error and the reason that the user entered.
fn redirect_with_input(error: Error, cx: &RequestContext, page: &Href, reason: &str) -> Response {
    Redirect::to(&page.with_problem(&problem::log(error, &cx.request_id), reason)).into_response()
}

/// The fields of both publish forms: a file to check, or the checked archive (as base64) with a
/// reason.
#[derive(Default)]
struct Upload {
    archive: Vec<u8>,
    checked_archive: String,
    reason: String,
    replaces: String,
}

/// Parses the form. Also returns the request head, which is needed to render the form's page.
async fn read_upload(request: Request, cx: &RequestContext) -> Result<(Parts, Upload), Response> {
    let (parts, body) = request.into_parts();
    let fields = multipart::fields(Request::from_parts(parts.clone(), body)).await;
    let mut upload = Upload::default();
    for (name, bytes) in fields.map_err(|error| problem(&problem::log(error, &cx.request_id)))? {
        let text = || String::from_utf8_lossy(&bytes).into_owned();
        match name.as_str() {
            "archive" => upload.archive = bytes.to_vec(),
            "kept" => upload.checked_archive = text(),
            "reason" => upload.reason = text(),
            "replaces" => upload.replaces = text(),
            _ => {}
        }
    }
    Ok((parts, upload))
}
