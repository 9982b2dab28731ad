//! Form handlers that stop, start or delete an ensemble, or replace a member.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::Response,
};
use menagerie_core::context::OpContext;
use menagerie_model::plan::Intent;
use menagerie_routes as routes;
use menagerie_service::Services;

use super::{Confirm, EnsemblePath, lead};

/// Confirms a stop. The user must type the ensemble's name.
pub(crate) async fn stop(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(name): EnsemblePath,
    Form(form): Form<Confirm>,
) -> Response {
    let asked = services.request_typed(&cx, &name, Intent::Stop, &form.typed, &form.reason, Some(&form.fingerprint)).await;
    lead(asked, &cx, |kind| routes::stop(&name).with_problem(kind, &form.reason))
}

/// Confirms a start.
pub(crate) async fn start(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(name): EnsemblePath,
    Form(form): Form<Confirm>,
) -> Response {
    let asked = services.request(&cx, &name, Intent::Start, &form.reason, Some(&form.fingerprint)).await;
    lead(asked, &cx, |kind| routes::start(&name).with_problem(kind, &form.reason))
}

/// Confirms a member replacement. The user must type the pod's name.
pub(crate) async fn replace(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(name): EnsemblePath,
    Form(form): Form<Confirm>,
) -> Response {
    // An unparsable ID becomes 0, and is refused as an unknown member.
    let myid = form.member.trim().parse().unwrap_or_default();
    let asked = services.request_typed(&cx, &name, Intent::Replace { myid }, &form.typed, &form.reason, Some(&form.fingerprint)).await;
    lead(asked, &cx, |kind| routes::replace(&name, Some(myid)).with_problem(kind, &form.reason))
}

/// Confirms a deletion. The user must type the ensemble's name.
pub(crate) async fn delete(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(name): EnsemblePath,
    Form(form): Form<Confirm>,
) -> Response {
    let volumes = form.volumes == routes::VOLUMES_TOO;
    let intent = Intent::Delete { volumes };
    let asked = services.request_typed(&cx, &name, intent, &form.typed, &form.reason, Some(&form.fingerprint)).await;
    lead(asked, &cx, |kind| routes::delete(&name, volumes).with_problem(kind, &form.reason))
}
