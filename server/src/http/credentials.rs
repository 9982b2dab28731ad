//! Form handlers for ensemble credentials. Passwords are write-only.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::Response,
};
use menagerie_core::context::OpContext;
use menagerie_model::access::{CredentialForm, CredentialId};
use menagerie_routes as routes;
use menagerie_service::{Services, access::Secrets};
use serde::Deserialize;

use super::access::lead;

/// The form that adds a credential.
#[derive(Deserialize)]
pub struct AddForm {
    #[serde(flatten)]
    credential: CredentialForm,
    #[serde(flatten)]
    secrets: Secrets,
}

/// Adds a credential.
pub(crate) async fn add(State(services): State<Arc<Services>>, Extension(cx): Extension<OpContext>, Form(form): Form<AddForm>) -> Response {
    let added = async {
        services.check_typed_scope(&cx, &form.credential.scope)?;
        services.add_credential(&cx, &form.credential, &form.secrets).await
    };
    match added.await {
        Ok(_) => lead(Ok(()), &cx, &routes::credentials(&CredentialForm::default())),
        Err(error) => lead(Err(error), &cx, &routes::credentials(&form.credential)),
    }
}

/// Removes a credential.
pub(crate) async fn remove(State(services): State<Arc<Services>>, Extension(cx): Extension<OpContext>, Path(id): Path<String>) -> Response {
    lead(services.remove_credential(&cx, &CredentialId(id)).await, &cx, &routes::credentials(&CredentialForm::default()))
}

/// The ensemble that a credential is confirmed for.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Confirmation {
    ensemble: String,
}

/// Confirms a credential for a new ensemble.
pub(crate) async fn confirm(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(id): Path<String>,
    Form(form): Form<Confirmation>,
) -> Response {
    lead(services.confirm_credential(&cx, &CredentialId(id), &form.ensemble).await, &cx, &routes::credentials(&CredentialForm::default()))
}
