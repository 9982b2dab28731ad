//! Handlers for OpenID Connect sign-in and group rules.
//!
//! The state of a pending sign-in is stored in an encrypted cookie, so any replica can complete it.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, Query, State},
    http::{HeaderMap, HeaderValue, header},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{caller::Caller, problem};
use menagerie_core::error::{Error, Result};
use menagerie_middleware::cookie;
use menagerie_model::access::GroupRuleId;
use menagerie_routes as routes;
use menagerie_service::access::account::{Accounts, CallbackParams, Visitor};
use menagerie_view::access::oidc::GroupRuleForm;
use serde::Deserialize;
use tower_sessions::Session;

use super::{
    redirect,
    sign_in::{safe_redirect_path, start_session},
};

const COOKIE: &str = "menagerie_company";
/// Long enough for the user to enter a password and find their second factor.
const COOKIE_MAX_AGE_S: u32 = 600;

/// The page to open after signing in.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct LoginQuery {
    next: String,
}

/// Redirects the user to the identity provider.
pub(crate) async fn begin(
    State(accounts): State<Arc<Accounts>>,
    Extension(visitor): Extension<Visitor>,
    Query(query): Query<LoginQuery>,
) -> Response {
    let next = safe_redirect_path(&query.next);
    match accounts.begin_oidc_sign_in(next).await {
        Ok((url, cookie_value)) => redirect_with_cookie(&accounts, &cookie_value, &url),
        Err(error) => redirect_to_login(error, &visitor, next),
    }
}

/// Signs in a user who returns from the identity provider.
pub(crate) async fn callback(
    State(accounts): State<Arc<Accounts>>,
    Extension(visitor): Extension<Visitor>,
    session: Session,
    headers: HeaderMap,
    Query(params): Query<CallbackParams>,
) -> Response {
    match complete_sign_in(&accounts, &visitor, &session, read_cookie(&headers), params).await {
        Ok(next) => redirect_with_cookie(
            &accounts,
            "",
            &routes::from_path(safe_redirect_path(&next)).to_string(),
        ),
        Err(error) => redirect_to_login(error, &visitor, ""),
    }
}

async fn complete_sign_in(
    accounts: &Accounts,
    visitor: &Visitor,
    session: &Session,
    cookie_value: &str,
    params: CallbackParams,
) -> Result<String> {
    let signed_in = accounts.finish_oidc_sign_in(visitor, cookie_value, params).await?;
    start_session(session, signed_in.user.clone()).await?;
    if let Some(id) = session.id() {
        accounts.save_oidc_session(&id, &signed_in).await?;
    }
    Ok(signed_in.next)
}

/// Ends the session at the identity provider, after the Menagerie session has ended.
pub(crate) async fn logout(State(accounts): State<Arc<Accounts>>, headers: HeaderMap) -> Response {
    let logout_url = match accounts.oidc() {
        Some(oidc) => oidc.logout_url(read_cookie(&headers)).await,
        None => None,
    };
    redirect_with_cookie(
        &accounts,
        "",
        &logout_url.unwrap_or_else(|| routes::login("").to_string()),
    )
}

/// Redirects to `url` and sets the OIDC cookie. An empty value deletes the cookie.
pub(crate) fn redirect_with_cookie(accounts: &Accounts, cookie_value: &str, url: &str) -> Response {
    let max_age = if cookie_value.is_empty() { 0 } else { COOKIE_MAX_AGE_S };
    let secure = if accounts.session_config().secure_cookie { "; Secure" } else { "" };
    let path = format!("{}/login/company", routes::base());
    let cookie = format!(
        "{COOKIE}={cookie_value}; Path={path}; Max-Age={max_age}; HttpOnly; SameSite=Lax{secure}"
    );
    let mut response = Redirect::to(url).into_response();
    if let Ok(cookie) = HeaderValue::from_str(&cookie) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    response
}

fn read_cookie(headers: &HeaderMap) -> &str {
    cookie(headers, COOKIE).unwrap_or_default()
}

fn redirect_to_login(error: Error, visitor: &Visitor, next: &str) -> Response {
    Redirect::to(&routes::login(next).with_problem(&problem::log(error, &visitor.request_id), ""))
        .into_response()
}

/// Adds a rule for a group.
pub(crate) async fn add_rule(
    Caller(services, cx): Caller,
    Form(form): Form<GroupRuleForm>,
) -> Response {
    let page = routes::oidc(&Default::default());
    let added = async {
        services.access().check_form_scope(&cx, &form.scope)?;
        services.access().add_group_rule(&cx, &form).await
    };
    match added.await {
        Ok(_) => redirect(Ok(()), &cx, &page),
        Err(error) => redirect(Err(error), &cx, &routes::oidc_rule_form(&form)),
    }
}

/// Enforces, suspends or removes a group rule.
pub(crate) async fn change_rule(
    Caller(services, cx): Caller,
    Path((id, change)): Path<(String, String)>,
) -> Response {
    let id = GroupRuleId(id);
    let result = match change.as_str() {
        "enforce" => services.access().set_group_rule_enabled(&cx, &id, true).await,
        "suspend" => services.access().set_group_rule_enabled(&cx, &id, false).await,
        "remove" => services.access().remove_group_rule(&cx, &id).await,
        _ => Err(Error::new(
            menagerie_model::error::AppError::NoPage,
            "could not change a group rule: unknown action",
        )),
    };
    redirect(result, &cx, &routes::oidc(&Default::default()))
}
