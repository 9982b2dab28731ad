//! The form handler for ZooKeeper objects outside the listed ensembles: deletes volumes, and shows
//! or hides StatefulSets.

use axum::response::{IntoResponse, Redirect, Response};
use menagerie_api::{
    caller::{Caller, EnsemblePathWith},
    problem::{self, problem},
};
use menagerie_model::error::AppError;
use menagerie_routes as routes;
use menagerie_view::{fleet::object_action::ObjectAction, requests::page::Submitted};

use crate::http::forms::{
    ConfirmForm,
    submit::{WithSubmit, submit_context},
};

/// Confirms an action on an object.
pub(crate) async fn object(
    Caller(services, cx): Caller,
    EnsemblePathWith(name, action): EnsemblePathWith<String>,
    WithSubmit(form, submit): WithSubmit<ConfirmForm>,
) -> Response {
    let Ok(action) = action.parse::<ObjectAction>() else { return problem(&AppError::NoPage) };
    let submitted = async {
        services
            .objects()
            .change_object(
                &submit_context(&cx, &submit)?,
                &name,
                action,
                &form.reason,
                Some(&form.typed),
            )
            .await
    };
    let url = match submitted.await {
        Ok(Submitted::Started(_)) => routes::objects().to_string(),
        Ok(Submitted::Requested(id)) => routes::request(&id).to_string(),
        Err(error) => submit.append_to(
            routes::object(&name, action)
                .with_problem(&problem::log(error, &cx.request_id), &form.reason),
        ),
    };
    Redirect::to(&url).into_response()
}
