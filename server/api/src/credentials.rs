//! Credentials for ensembles whose ACLs ask who a client is.

use std::sync::Arc;

use axum::{Extension, Json, extract::State, http::StatusCode};
use menagerie_core::context::OpContext;
use menagerie_model::access::{CredentialForm, CredentialId};
use menagerie_service::{Services, access::Secrets};

use super::{
    access::Address,
    ensembles::whole,
    extract::{Body, Named},
    wire::{ConfirmCredential, Created, Credential, NewCredential, Page},
};
use crate::problem::Refusal;

/// Credentials for ensembles, within the parts that one is an administrator of. Passwords are never told.
#[utoipa::path(get, path = "/credentials", tag = "access", operation_id = "listCredentials", responses((status = 200, body = Page<Credential>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
) -> Result<Json<Page<Credential>>, Refusal> {
    Ok(whole(services.list_credentials(&cx)?))
}

/// Adds a credential, for the ensembles that are in its scope now. One of the same kind, name and scope is replaced, with its password.
#[utoipa::path(post, path = "/credentials", tag = "access", operation_id = "addCredential", request_body = NewCredential, responses((status = 201, body = Created)))]
pub(super) async fn add(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Body(new): Body<NewCredential>,
) -> Result<(StatusCode, Json<Created>), Refusal> {
    let form = CredentialForm { kind: new.kind, name: new.name, scope: new.scope, used_for: new.used_for };
    let secrets = Secrets { password: new.password, certificates: new.certificates };
    Ok((StatusCode::CREATED, Json(Created { id: services.add_credential(&cx, &form, &secrets).await?.0 })))
}

/// Removes a credential. Sessions that began with it are not used again.
#[utoipa::path(delete, path = "/credentials/{id}", tag = "access", operation_id = "removeCredential", params(Address),
    responses((status = 204, description = "It is removed.")))]
pub(super) async fn remove(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<StatusCode, Refusal> {
    services.remove_credential(&cx, &CredentialId(address.id)).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lets a credential be used for an ensemble that appeared after it was added. That ensemble's members receive the password.
#[utoipa::path(post, path = "/credentials/{id}/confirm", tag = "access", operation_id = "confirmCredential", params(Address),
    request_body = ConfirmCredential, responses((status = 204, description = "It is confirmed.")))]
pub(super) async fn confirm(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Body(body): Body<ConfirmCredential>,
) -> Result<StatusCode, Refusal> {
    services.confirm_credential(&cx, &CredentialId(address.id), &body.ensemble).await?;
    Ok(StatusCode::NO_CONTENT)
}
