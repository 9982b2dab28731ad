//! The form handler that updates an ensemble's package, or withdraws a requested update.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::problem;
use menagerie_core::context::RequestContext;
use menagerie_model::EnsembleName;
use menagerie_routes as routes;
use menagerie_service::{Services, package::UpdateConfirmation};
use serde::Deserialize;

/// The confirmation form for a package update.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ConfirmUpdate {
    reason: String,
    seen: String,
    /// `yes` to withdraw the requested update.
    back: String,
}

/// Confirms the update. Success redirects to the ensemble's page, which shows the outcome.
pub(crate) async fn update(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path((cluster, namespace, name)): Path<(String, String, String)>,
    Form(form): Form<ConfirmUpdate>,
) -> Response {
    let name = EnsembleName::new(cluster, namespace, name);
    let confirmation = UpdateConfirmation { cancel: form.back == "yes", reason: &form.reason, reviewed_version: Some(&form.seen) };
    let url = match services.update_package(&cx, &name, confirmation).await {
        Ok(_) => routes::ensemble(&name).to_string(),
        Err(error) => routes::package_update(&name).with_problem(&problem::log(error, &cx.request_id), &form.reason),
    };
    Redirect::to(&url).into_response()
}
