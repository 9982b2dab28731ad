//! The form handler that updates an ensemble's package, or withdraws a requested update.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::problem;
use menagerie_core::context::OpContext;
use menagerie_model::EnsembleName;
use menagerie_routes as routes;
use menagerie_service::{Services, package::ConfirmedUpdate};
use serde::Deserialize;

/// The confirmation form for a package update.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Confirm {
    reason: String,
    seen: String,
    /// `yes` to withdraw the requested update.
    back: String,
}

/// Confirms the update. Success redirects to the ensemble's page, which shows the outcome.
pub(crate) async fn update(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path((cluster, namespace, name)): Path<(String, String, String)>,
    Form(form): Form<Confirm>,
) -> Response {
    let name = EnsembleName::new(cluster, namespace, name);
    let confirmed = ConfirmedUpdate { takes_back: form.back == "yes", reason: &form.reason, seen: Some(&form.seen) };
    let to = match services.update_package(&cx, &name, confirmed).await {
        Ok(_) => routes::ensemble(&name).to_string(),
        Err(error) => routes::package_update(&name).with_problem(&problem::log(error, &cx.request_id), &form.reason),
    };
    Redirect::to(&to).into_response()
}
