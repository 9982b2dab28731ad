//! Endpoints for the caller's identity, password, e-mail and API tokens.

pub(crate) mod credentials;
pub(crate) mod group_rules;
pub(crate) mod sessions;
pub(crate) mod users;

use axum::{Extension, Json, http::StatusCode};
use menagerie_core::context::RequestContext;
use menagerie_model::{
    IntoEnumIterator,
    access::{TokenId, Verb},
};
use menagerie_view::access::token::TokenForm;
use menagerie_wire::{Binding, Email, Me, NewPassword, NewToken, Page, Secret, Token};
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    ensemble::single_page,
    extract::{ApiJson, ApiPath, ApiQuery, NoParams},
};
use crate::{caller::Caller, problem::ApiError};

/// Returns your account and permissions.
#[utoipa::path(
    get,
    path = "/me",
    tag = "access",
    operation_id = "getMe",
    responses((status = 200, body = Me))
)]
pub(super) async fn me(Extension(cx): Extension<RequestContext>) -> Json<Me> {
    let rights = cx.rights();
    let permanent = cx.access.permanent_rights();
    let temporary = cx.access.temporary_bindings();
    Json(Me {
        id: cx.account().to_string(),
        name: cx.actor.clone(),
        token: cx.access.token().map(str::to_owned),
        bindings: permanent
            .bindings()
            .iter()
            .map(Binding::from)
            .chain(temporary.iter().map(Binding::from))
            .collect(),
        limit: rights.limit().map(Into::into),
        verbs: Verb::iter().filter(|verb| rights.may_somewhere(*verb)).collect(),
    })
}

/// Changes your password and ends all your web sessions. Requires a web session, not a token.
#[utoipa::path(
    post,
    path = "/me/password",
    tag = "access",
    operation_id = "changePassword",
    request_body = NewPassword,
    responses((status = 204, description = "The password was changed."))
)]
pub(super) async fn change_password(
    Caller(services, cx): Caller,
    ApiJson(request): ApiJson<NewPassword>,
) -> Result<StatusCode, ApiError> {
    services.access().change_password(&cx, request.old, request.new).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Returns your e-mail settings. Requires a web session, not a token.
#[utoipa::path(
    get,
    path = "/me/email",
    tag = "access",
    operation_id = "getEmail",
    responses((status = 200, body = Email))
)]
pub(super) async fn email(Caller(services, cx): Caller) -> Result<Json<Email>, ApiError> {
    Ok(Json(services.access().get_own_email(&cx).await?.into()))
}

/// Replaces your e-mail settings. Requires a web session, not a token.
#[utoipa::path(
    put,
    path = "/me/email",
    tag = "access",
    operation_id = "setEmail",
    request_body = Email,
    responses((status = 200, body = Email))
)]
pub(super) async fn set_email(
    Caller(services, cx): Caller,
    _: ApiQuery<NoParams>,
    ApiJson(email): ApiJson<Email>,
) -> Result<Json<Email>, ApiError> {
    Ok(Json(services.access().save_own_email(&cx, &email.into()).await?.into()))
}

/// Lists your tokens, newest first. Administrators of all scopes see every account's tokens.
#[utoipa::path(
    get,
    path = "/tokens",
    tag = "access",
    operation_id = "listTokens",
    responses((status = 200, body = Page<Token>))
)]
pub(super) async fn tokens(Caller(services, cx): Caller) -> Result<Json<Page<Token>>, ApiError> {
    Ok(single_page(services.access().list_tokens(&cx).await?.rows))
}

/// Creates a token. Its secret appears only in this response. Requires a web session, not a token.
#[utoipa::path(
    post,
    path = "/tokens",
    tag = "access",
    operation_id = "createToken",
    request_body = NewToken,
    responses((status = 201, body = Secret))
)]
pub(super) async fn create_token(
    Caller(services, cx): Caller,
    ApiJson(request): ApiJson<NewToken>,
) -> Result<(StatusCode, Json<Secret>), ApiError> {
    let form = TokenForm {
        name: request.name,
        role: request.role,
        scope: request.scope,
        days: request.days.to_string(),
        account: request.account,
    };
    let (id, one_time) = services.access().create_token(&cx, &form).await?;
    Ok((StatusCode::CREATED, Json(Secret { id: id.0, secret: Some(one_time.secret) })))
}

/// An ID in the URL path.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct IdPath {
    /// The ID, as returned by a list or create request.
    #[param(example = "0199c0de-0000-7000-8000-000000000003")]
    pub(super) id: String,
}

/// Revokes a token.
#[utoipa::path(
    delete,
    path = "/tokens/{id}",
    tag = "access",
    operation_id = "revokeToken",
    params(IdPath),
    responses((status = 204, description = "The token was revoked."))
)]
pub(super) async fn revoke_token(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<StatusCode, ApiError> {
    services.access().revoke_token(&cx, &TokenId(path.id)).await?;
    Ok(StatusCode::NO_CONTENT)
}
