//! The form handler for pod template changes.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::Response,
};
use menagerie_core::context::OpContext;
use menagerie_model::action::pod_template::PodForm;
use menagerie_routes as routes;
use menagerie_service::Services;

use super::{EnsemblePath, lead, sent};

/// Confirms a pod template change. The request contains both the template form and the confirmation.
pub(crate) async fn pod_template(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(name): EnsemblePath,
    Form(pairs): Form<Vec<(String, String)>>,
) -> Response {
    let (reason, fingerprint) = (sent(&pairs, "reason"), sent(&pairs, "fingerprint"));
    let form = PodForm::from_pairs(pairs);
    let asked = services.request_pod_template(&cx, &name, &form, &reason, Some(&fingerprint)).await;
    lead(asked, &cx, |kind| routes::pod_template_as(&name, &form).with_problem(kind, &reason))
}
