//! Form handlers that stop, start or delete an ensemble, or replace a member.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::Response,
};
use menagerie_core::context::RequestContext;
use menagerie_model::plan::Intent;
use menagerie_routes as routes;
use menagerie_service::Services;

use super::{ConfirmForm, EnsemblePath, redirect_to_operation};

/// Confirms a stop. The user must type the ensemble's name.
pub(crate) async fn stop(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(name): EnsemblePath,
    Form(form): Form<ConfirmForm>,
) -> Response {
    let result = services.request_with_confirmation(&cx, &name, Intent::Stop, &form.typed, &form.reason, Some(&form.fingerprint)).await;
    redirect_to_operation(result, &cx, |kind| routes::stop(&name).with_problem(kind, &form.reason))
}

/// Confirms a start.
pub(crate) async fn start(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(name): EnsemblePath,
    Form(form): Form<ConfirmForm>,
) -> Response {
    let result = services.request(&cx, &name, Intent::Start, &form.reason, Some(&form.fingerprint)).await;
    redirect_to_operation(result, &cx, |kind| routes::start(&name).with_problem(kind, &form.reason))
}

/// Confirms a member replacement. The user must type the pod's name.
pub(crate) async fn replace(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(name): EnsemblePath,
    Form(form): Form<ConfirmForm>,
) -> Response {
    // An unparsable ID becomes 0, and is refused as an unknown member.
    let myid = form.member.trim().parse().unwrap_or_default();
    let result =
        services.request_with_confirmation(&cx, &name, Intent::Replace { myid }, &form.typed, &form.reason, Some(&form.fingerprint)).await;
    redirect_to_operation(result, &cx, |kind| routes::replace(&name, Some(myid)).with_problem(kind, &form.reason))
}

/// Confirms a deletion. The user must type the ensemble's name.
pub(crate) async fn delete(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(name): EnsemblePath,
    Form(form): Form<ConfirmForm>,
) -> Response {
    let volumes = form.volumes == routes::DELETE_VOLUMES;
    let intent = Intent::Delete { volumes };
    let result = services.request_with_confirmation(&cx, &name, intent, &form.typed, &form.reason, Some(&form.fingerprint)).await;
    redirect_to_operation(result, &cx, |kind| routes::delete(&name, volumes).with_problem(kind, &form.reason))
}
