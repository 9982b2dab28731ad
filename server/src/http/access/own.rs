//! Form handlers for a user's own sessions, password and tokens. A global administrator can also manage those of other users.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, Request, State},
    response::Response,
};
use menagerie_core::context::OpContext;
use menagerie_model::access::{AccountId, TokenForm, TokenId};
use menagerie_routes as routes;
use menagerie_service::Services;
use secrecy::SecretString;
use serde::Deserialize;

use super::{AppState, lead, person, read, show};

/// Ends a web session.
pub(crate) async fn end_session(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path((account, key)): Path<(String, String)>,
) -> Response {
    let account = AccountId(account);
    let back = if account.0 == cx.account().to_string() { routes::sessions() } else { person(&account) };
    lead(services.end_session(&cx, &account, &key).await, &cx, &back)
}

/// The form that changes the user's own password.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PasswordForm {
    old: SecretString,
    new: SecretString,
}

/// Changes the user's password. This ends all their sessions, so they land on the sign-in page.
pub(crate) async fn change_password(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Form(form): Form<PasswordForm>,
) -> Response {
    lead(services.change_password(&cx, form.old, form.new).await, &cx, &routes::sessions())
}

/// Creates an API token.
pub(crate) async fn create_token(State(state): State<AppState>, Extension(cx): Extension<OpContext>, request: Request) -> Response {
    let (parts, form) = match read::<TokenForm>(request, &cx).await {
        Ok(read) => read,
        Err(answer) => return answer,
    };
    match state.services.create_token(&cx, &form).await {
        Ok((_, fresh)) => show(state, parts, fresh).await,
        Err(error) => lead(Err(error), &cx, &routes::token_again(&form)),
    }
}

/// Revokes a token.
pub(crate) async fn revoke_token(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(id): Path<String>,
) -> Response {
    lead(services.revoke_token(&cx, &TokenId(id)).await, &cx, &routes::tokens())
}
