//! Form handlers for an ensemble's move.

use axum::{
    extract::{Path, Query},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{
    caller::{Caller, EnsemblePath},
    problem,
};
use menagerie_model::{
    error::AppError,
    moves::{MoveBlocker, MoveControl},
};
use menagerie_routes as routes;
use menagerie_view::{moves::MoveForm, requests::page::Submitted};
use serde::Deserialize;

use super::{
    access::redirect,
    forms::submit::{ReasonForm, WithSubmit, submit_context},
};

pub(crate) async fn begin(
    Caller(services, cx): Caller,
    EnsemblePath(source): EnsemblePath,
    Query(form): Query<MoveForm>,
    WithSubmit(ReasonForm { reason }, submit): WithSubmit<ReasonForm>,
) -> Response {
    let submitted = async {
        services.moves().begin_move(&submit_context(&cx, &submit)?, &source, &form, &reason).await
    };
    let url = match Box::pin(submitted).await {
        Ok(Submitted::Started(_)) => routes::moves::page(&source, &MoveForm::default()).to_string(),
        Ok(Submitted::Requested(id)) => routes::request(&id).to_string(),
        Err(error) => submit.append_to(
            routes::moves::page(&source, &form)
                .with_problem(&problem::log(error, &cx.request_id), &reason),
        ),
    };
    Redirect::to(&url).into_response()
}

#[derive(Deserialize)]
pub struct ControlPath {
    control: MoveControl,
}

pub(crate) async fn control(
    Caller(services, cx): Caller,
    EnsemblePath(source): EnsemblePath,
    Path(path): Path<ControlPath>,
) -> Response {
    let result = match services.moves().control_move(&cx, &source, path.control).await {
        // The page shows this as the move's failure, and its paths may be too long for a URL.
        Err(error)
            if matches!(
                error.kind,
                AppError::MoveBlocked { blocker: MoveBlocker::SourceAhead { .. } }
            ) =>
        {
            Ok(())
        }
        result => result.map(drop),
    };
    redirect(result, &cx, &routes::moves::page(&source, &MoveForm::default()))
}
