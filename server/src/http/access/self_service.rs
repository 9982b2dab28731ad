//! Form handlers for a user's own roles, sessions, password and tokens. A global administrator can also manage those of other users.

use axum::{
    Extension, Form,
    extract::{Path, Request, State},
    response::Response,
};
use menagerie_api::caller::Caller;
use menagerie_core::context::RequestContext;
use menagerie_model::access::{AccountId, TokenId};
use menagerie_routes as routes;
use menagerie_view::access::{temporary::RoleForm, token::TokenForm};
use secrecy::SecretString;
use serde::Deserialize;

use super::{AppState, account_url, read_form, redirect, redirect_with_reason, render_with_secret};

/// Ends a web session.
pub(crate) async fn end_session(Caller(services, cx): Caller, Path((account, key)): Path<(String, String)>) -> Response {
    let account = AccountId(account);
    let return_url = if account.0 == cx.account().to_string() { routes::sessions() } else { account_url(&account) };
    redirect(services.access().end_session(&cx, &account, &key).await, &cx, &return_url)
}

/// The form that changes the user's own password.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PasswordForm {
    old: SecretString,
    new: SecretString,
}

/// Changes the user's password. This ends all their sessions, so they land on the sign-in page.
pub(crate) async fn change_password(Caller(services, cx): Caller, Form(form): Form<PasswordForm>) -> Response {
    redirect(services.access().change_password(&cx, form.old, form.new).await, &cx, &routes::sessions())
}

/// Creates an API token.
pub(crate) async fn create_token(State(state): State<AppState>, Extension(cx): Extension<RequestContext>, request: Request) -> Response {
    let (parts, form) = match read_form::<TokenForm>(request, &cx).await {
        Ok(parsed) => parsed,
        Err(response) => return response,
    };
    match state.services.access().create_token(&cx, &form).await {
        Ok((_, secret)) => render_with_secret(state, parts, secret).await,
        Err(error) => redirect(Err(error), &cx, &routes::token_form(&form)),
    }
}

pub(crate) async fn revoke_token(Caller(services, cx): Caller, Path(id): Path<String>) -> Response {
    redirect(services.access().revoke_token(&cx, &TokenId(id)).await, &cx, &routes::tokens())
}

/// The form that requests a role.
#[derive(Deserialize)]
pub struct RoleRequestForm {
    #[serde(flatten)]
    role: RoleForm,
    #[serde(default)]
    reason: String,
}

/// Requests a role, and redirects to the request.
pub(crate) async fn request_role(Caller(services, cx): Caller, Form(form): Form<RoleRequestForm>) -> Response {
    let requested = async {
        services.access().check_form_scope(&cx, &form.role.scope)?;
        services.access().request_role(&cx, &form.role, &form.reason).await
    };
    match requested.await {
        Ok(id) => redirect(Ok(()), &cx, &routes::request(&id)),
        Err(error) => redirect_with_reason(Err(error), &cx, &routes::role_request_form(&form.role), &form.reason),
    }
}
