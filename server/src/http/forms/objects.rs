//! The form handler for ZooKeeper objects outside the listed ensembles: deletes volumes, and shows or hides StatefulSets.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{problem, problem::problem};
use menagerie_core::context::RequestContext;
use menagerie_model::{EnsembleName, error::AppError, fleet::object_action::ObjectAction};
use menagerie_routes as routes;
use menagerie_service::Services;

use super::ConfirmForm;

/// Confirms an action on an object.
pub(crate) async fn object(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path((cluster, namespace, name, action)): Path<(String, String, String, String)>,
    Form(form): Form<ConfirmForm>,
) -> Response {
    let Some(action) = ObjectAction::from_key(&action) else { return problem(&AppError::NoPage) };
    let name = EnsembleName::new(cluster, namespace, name);
    match services.change_object(&cx, (&name, action), &form.reason, Some(&form.typed)).await {
        Ok(_) => Redirect::to(&routes::objects().to_string()).into_response(),
        Err(error) => {
            let kind = problem::log(error, &cx.request_id);
            Redirect::to(&routes::object(&name, action).with_problem(&kind, &form.reason)).into_response()
        }
    }
}
