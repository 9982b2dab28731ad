//! Form handlers for ensemble credentials. Passwords are write-only.

use axum::{Form, extract::Path, response::Response};
use menagerie_api::caller::Caller;
use menagerie_model::access::CredentialId;
use menagerie_routes as routes;
use menagerie_service::access::Secrets;
use menagerie_view::access::credential::CredentialForm;
use serde::Deserialize;

use super::redirect;

/// The form that adds a credential.
#[derive(Deserialize)]
pub struct AddForm {
    #[serde(flatten)]
    credential: CredentialForm,
    #[serde(flatten)]
    secrets: Secrets,
}

pub(crate) async fn add(Caller(services, cx): Caller, Form(form): Form<AddForm>) -> Response {
    let added = async {
        services.access().check_form_scope(&cx, &form.credential.scope)?;
        services.access().add_credential(&cx, &form.credential, &form.secrets).await
    };
    match added.await {
        Ok(_) => redirect(Ok(()), &cx, &routes::credentials(&CredentialForm::default())),
        Err(error) => redirect(Err(error), &cx, &routes::credentials(&form.credential)),
    }
}

pub(crate) async fn remove(Caller(services, cx): Caller, Path(id): Path<String>) -> Response {
    redirect(
        services.access().remove_credential(&cx, &CredentialId(id)).await,
        &cx,
        &routes::credentials(&CredentialForm::default()),
    )
}

/// The ensemble that a credential is confirmed for.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Confirmation {
    ensemble: String,
}

/// Confirms a credential for a new ensemble.
pub(crate) async fn confirm(
    Caller(services, cx): Caller,
    Path(id): Path<String>,
    Form(form): Form<Confirmation>,
) -> Response {
    redirect(
        services.access().confirm_credential(&cx, &CredentialId(id), &form.ensemble).await,
        &cx,
        &routes::credentials(&CredentialForm::default()),
    )
}
