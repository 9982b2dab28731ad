//! Endpoints for the credentials that Menagerie uses to authenticate to ensembles.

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

/// Lists the ensemble credentials in the scopes that the caller administers. Passwords are never returned.
#[utoipa::path(get, path = "/credentials", tag = "access", operation_id = "listCredentials", responses((status = 200, body = Page<Credential>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
) -> Result<Json<Page<Credential>>, Refusal> {
    Ok(whole(services.list_credentials(&cx)?))
}

/// Adds a credential for the ensembles currently in its scope.
///
/// Replaces any credential with the same kind, name and scope, including its password.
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

/// Removes a credential. ZooKeeper sessions that were opened with it are not reused.
#[utoipa::path(delete, path = "/credentials/{id}", tag = "access", operation_id = "removeCredential", params(Address),
    responses((status = 204, description = "The credential was removed.")))]
pub(super) async fn remove(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<StatusCode, Refusal> {
    services.remove_credential(&cx, &CredentialId(address.id)).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Allows a credential to be used for an ensemble that appeared after it was added. That ensemble's members receive the password.
#[utoipa::path(post, path = "/credentials/{id}/confirm", tag = "access", operation_id = "confirmCredential", params(Address),
    request_body = ConfirmCredential, responses((status = 204, description = "The credential was confirmed.")))]
pub(super) async fn confirm(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Body(body): Body<ConfirmCredential>,
) -> Result<StatusCode, Refusal> {
    services.confirm_credential(&cx, &CredentialId(address.id), &body.ensemble).await?;
    Ok(StatusCode::NO_CONTENT)
}
