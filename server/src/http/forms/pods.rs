//! The form handler for pod template changes.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::Response,
};
use menagerie_core::context::RequestContext;
use menagerie_model::action::pod_template::PodForm;
use menagerie_routes as routes;
use menagerie_service::Services;

use super::{EnsemblePath, form_field, redirect_to_operation};

/// Confirms a pod template change. The request contains both the template form and the confirmation.
pub(crate) async fn pod_template(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(name): EnsemblePath,
    Form(pairs): Form<Vec<(String, String)>>,
) -> Response {
    let reason = form_field(&pairs, "reason");
    let fingerprint = form_field(&pairs, "fingerprint");
    let form = PodForm::from_pairs(pairs);
    let result = services.request_pod_template(&cx, &name, &form, &reason, Some(&fingerprint)).await;
    redirect_to_operation(result, &cx, |kind| routes::pod_template_with(&name, &form).with_problem(kind, &reason))
}
