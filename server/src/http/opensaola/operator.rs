//! Form handlers that create and change operators.

use axum::{
    Form,
    extract::Path,
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{caller::Caller, problem::problem};
use menagerie_model::{error::AppError, opensaola::operator::OperatorAction};
use menagerie_routes as routes;
use menagerie_service::opensaola::{ChangeOutcome, Confirmation, OperatorRequest};
use menagerie_view::opensaola::operator::check::OperatorForm;
use serde::Deserialize;

use super::{ConfirmForm, redirect_with_error, redirect_with_input};

/// The form of the review page: the new operator's fields and the confirmation.
#[derive(Deserialize)]
pub struct ConfirmCreate {
    #[serde(flatten)]
    form: OperatorForm,
    #[serde(default)]
    reason: String,
    #[serde(default)]
    seen: String,
}

pub(crate) async fn create(
    Caller(services, cx): Caller,
    Path(cluster): Path<String>,
    Form(ConfirmCreate { form, reason, seen }): Form<ConfirmCreate>,
) -> Response {
    let form = OperatorForm { cluster, ..form };
    let confirmation =
        Confirmation { reason: &reason, reviewed_version: Some(&seen), typed_name: None };
    match services.opensaola().create_operator(&cx, &form, confirmation).await {
        Ok(outcome) => {
            redirect_to_operators(OperatorAction::Create, &form.namespace, &form.name, outcome)
        }
        // The operator was created, so its row shows its state.
        Err(error)
            if matches!(
                error.kind,
                AppError::PlatformRefused { .. } | AppError::NoCluster { .. }
            ) =>
        {
            redirect_with_error(error, &cx, &routes::packages())
        }
        Err(error) => redirect_with_input(error, &cx, &routes::new_operator(&form), &reason),
    }
}

pub(crate) async fn change(
    Caller(services, cx): Caller,
    Path((cluster, namespace, name, action)): Path<(String, String, String, String)>,
    Form(form): Form<ConfirmForm>,
) -> Response {
    let Some(action) = OperatorAction::from_key(&action) else { return problem(&AppError::NoPage) };
    let request = OperatorRequest { cluster: &cluster, namespace: &namespace, name: &name, action };
    let confirmation = Confirmation {
        reason: &form.reason,
        reviewed_version: Some(&form.seen),
        typed_name: Some(&form.typed),
    };
    match services.opensaola().change_operator(&cx, request, confirmation).await {
        Ok(outcome) => redirect_to_operators(action, &namespace, &name, outcome),
        Err(error)
            if matches!(
                error.kind,
                AppError::PlatformRefused { .. }
                    | AppError::NoOperator { .. }
                    | AppError::NoCluster { .. }
            ) =>
        {
            redirect_with_error(error, &cx, &routes::packages())
        }
        Err(error) => redirect_with_input(
            error,
            &cx,
            &routes::operator(&cluster, &namespace, &name, action),
            &form.reason,
        ),
    }
}

fn redirect_to_operators(
    action: OperatorAction,
    namespace: &str,
    name: &str,
    outcome: ChangeOutcome,
) -> Response {
    let operator = format!("{}/{}", namespace.trim(), name.trim());
    Redirect::to(
        &routes::operators_after(action, &operator, outcome == ChangeOutcome::Done).to_string(),
    )
    .into_response()
}
