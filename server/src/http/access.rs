//! Form handlers for accounts and roles.
//!
//! A new secret is rendered directly into the response to the form, so it never appears in a URL or
//! a session.

pub(super) mod credentials;
pub(super) mod oidc;
mod self_service;
pub mod sign_in;

use axum::{
    Extension, Form,
    body::Body,
    extract::{FromRequest, Path, Request, State},
    http::{Method, request::Parts},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{caller::Caller, problem};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{AccountId, BindingId},
    error::AppError,
};
use menagerie_routes as routes;
use menagerie_routes::Href;
use menagerie_view::access::{
    account::{AccountForm, UsersQuery},
    one_time_secret::OneTimeSecret,
    temporary::RoleForm,
};
use serde::{Deserialize, de::DeserializeOwned};

use super::{AppState, ui};
pub(crate) use self_service::{
    change_password, create_token, end_session, request_role, revoke_token, save_email,
};

/// The form on the users page: a new account, or the ID of an account whose password to reset.
#[derive(Deserialize)]
struct AddForm {
    #[serde(flatten)]
    account: AccountForm,
    #[serde(default)]
    reset: String,
}

/// Adds an account, or resets an account's password.
pub(crate) async fn add_account(
    State(state): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    request: Request,
) -> Response {
    let (parts, form) = match read_form::<AddForm>(request, &cx).await {
        Ok(parsed) => parsed,
        Err(response) => return response,
    };
    let result = if form.reset.is_empty() {
        let added = async {
            state.services.access().check_form_scope(&cx, &form.account.scope)?;
            state.services.access().add_account(&cx, &form.account).await
        };
        added.await
    } else {
        let id = AccountId(form.reset.clone());
        state.services.access().reset_password(&cx, &id).await.map(|secret| (id, Some(secret)))
    };
    match result {
        Ok((_, Some(secret))) => render_with_secret(state, parts, secret).await,
        Ok((id, None)) => redirect(Ok(()), &cx, &account_url(&id)),
        Err(error) => redirect(Err(error), &cx, &retry_url(&form)),
    }
}

/// Returns the URL of the rejected form, with the user's input filled in.
fn retry_url(form: &AddForm) -> Href {
    if form.reset.is_empty() {
        routes::add_account(&form.account)
    } else {
        account_url(&AccountId(form.reset.clone()))
    }
}

/// Binds a role.
pub(crate) async fn bind(
    Caller(services, cx): Caller,
    Path(id): Path<String>,
    Form(form): Form<RoleForm>,
) -> Response {
    let id = AccountId(id);
    let bound = async {
        services.access().check_form_scope(&cx, &form.scope)?;
        services.access().add_binding(&cx, &id, &form).await.map(drop)
    };
    redirect(bound.await, &cx, &routes::bind_form(&id, &form))
}

/// Removes a role binding.
pub(crate) async fn unbind(Caller(services, cx): Caller, Path(id): Path<String>) -> Response {
    match services.access().unbind_role(&cx, &BindingId(id)).await {
        Ok(account) => redirect(Ok(()), &cx, &account_url(&account)),
        Err(error) => redirect(Err(error), &cx, &routes::users(&UsersQuery::default())),
    }
}

/// Disables an account.
pub(crate) async fn disable(caller: Caller, id: Path<String>) -> Response {
    set_disabled(caller, id, true).await
}

/// Enables a disabled account.
pub(crate) async fn enable(caller: Caller, id: Path<String>) -> Response {
    set_disabled(caller, id, false).await
}

async fn set_disabled(
    Caller(services, cx): Caller,
    Path(id): Path<String>,
    disabled: bool,
) -> Response {
    let id = AccountId(id);
    redirect(services.access().set_disabled(&cx, &id, disabled).await, &cx, &account_url(&id))
}

fn account_url(id: &AccountId) -> Href {
    routes::users(&UsersQuery { open: id.0.clone(), ..UsersQuery::default() })
}

/// Parses a form. Also returns the request head, which is needed to render the form's page.
pub(super) async fn read_form<T: DeserializeOwned>(
    request: Request,
    cx: &RequestContext,
) -> Result<(Parts, T), Response> {
    let (parts, body) = request.into_parts();
    match Form::<T>::from_request(Request::from_parts(parts.clone(), body), &()).await {
        Ok(Form(form)) => Ok((parts, form)),
        Err(error) => {
            let error = Error::new(AppError::BadRequest, "could not read an access form")
                .with_source(error);
            Err(problem::problem(&problem::log(error, &cx.request_id)))
        }
    }
}

/// Renders the form's page with a one-time secret.
pub(super) async fn render_with_secret(
    state: AppState,
    mut parts: Parts,
    secret: OneTimeSecret,
) -> Response {
    parts.method = Method::GET;
    parts.extensions.insert(secret);
    ui::render(State(state), Request::from_parts(parts, Body::empty())).await
}

pub(super) fn redirect(result: Result<()>, cx: &RequestContext, page: &Href) -> Response {
    redirect_with_reason(result, cx, page, "")
}

/// Redirects to `page`. On failure, the URL carries the error and the reason that the user entered.
pub(super) fn redirect_with_reason(
    result: Result<()>,
    cx: &RequestContext,
    page: &Href,
    reason: &str,
) -> Response {
    match result {
        Ok(()) => Redirect::to(&page.to_string()).into_response(),
        Err(error) => {
            Redirect::to(&page.with_problem(&problem::log(error, &cx.request_id), reason))
                .into_response()
        }
    }
}
