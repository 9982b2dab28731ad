//! Endpoints for the credentials that Menagerie uses to authenticate to ensembles.

use axum::{Json, http::StatusCode};
use menagerie_model::access::CredentialId;
use menagerie_service::access::Secrets;
use menagerie_view::access::credential::CredentialForm;
use menagerie_wire::{ConfirmCredential, Created, Credential, NewCredential, Page};

use super::IdPath;
use crate::{
    caller::Caller,
    ensemble::single_page,
    extract::{ApiJson, ApiPath},
    problem::ApiError,
};

/// Lists the ensemble credentials in the scopes that the caller administers. Passwords are never
/// returned.
#[utoipa::path(
    get,
    path = "/credentials",
    tag = "access",
    operation_id = "listCredentials",
    responses((status = 200, body = Page<Credential>))
)]
pub(crate) async fn list(Caller(services, cx): Caller) -> Result<Json<Page<Credential>>, ApiError> {
    Ok(single_page(services.access().list_credentials(&cx)?))
}

/// Adds a credential for the ensembles currently in its scope.
///
/// Replaces any credential with the same kind, name and scope, including its password.
#[utoipa::path(
    post,
    path = "/credentials",
    tag = "access",
    operation_id = "addCredential",
    request_body = NewCredential,
    responses((status = 201, body = Created))
)]
pub(crate) async fn add(
    Caller(services, cx): Caller,
    ApiJson(body): ApiJson<NewCredential>,
) -> Result<(StatusCode, Json<Created>), ApiError> {
    let form = CredentialForm {
        kind: body.kind,
        name: body.name,
        scope: body.scope,
        used_for: body.used_for,
    };
    let secrets = Secrets { password: body.password, certificates: body.certificates };
    Ok((
        StatusCode::CREATED,
        Json(Created { id: services.access().add_credential(&cx, &form, &secrets).await?.0 }),
    ))
}

/// Removes a credential. ZooKeeper sessions that were opened with it are not reused.
#[utoipa::path(
    delete,
    path = "/credentials/{id}",
    tag = "access",
    operation_id = "removeCredential",
    params(IdPath),
    responses((status = 204, description = "The credential was removed."))
)]
pub(crate) async fn remove(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<StatusCode, ApiError> {
    services.access().remove_credential(&cx, &CredentialId(path.id)).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Allows a credential to be used for an ensemble that appeared after it was added. That ensemble's
/// members receive the password.
#[utoipa::path(
    post,
    path = "/credentials/{id}/confirm",
    tag = "access",
    operation_id = "confirmCredential",
    params(IdPath),
    request_body = ConfirmCredential,
    responses((status = 204, description = "The credential was confirmed."))
)]
pub(crate) async fn confirm(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
    ApiJson(body): ApiJson<ConfirmCredential>,
) -> Result<StatusCode, ApiError> {
    services.access().confirm_credential(&cx, &CredentialId(path.id), &body.ensemble).await?;
    Ok(StatusCode::NO_CONTENT)
}
