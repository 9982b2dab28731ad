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
use menagerie_api::problem;
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::access::{GroupRuleForm, GroupRuleId};
use menagerie_routes as routes;
use menagerie_service::{
    Services,
    account::{Accounts, Returned, Visitor},
};
use serde::Deserialize;
use tower_sessions::Session;

use super::{
    access::lead,
    session::cookie,
    sign_in::{hold, local},
};

const COOKIE: &str = "menagerie_company";
/// Long enough for the user to enter a password and find their second factor.
const KEPT_S: u32 = 600;

/// The page to open after signing in.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Wish {
    next: String,
}

/// Redirects the user to the identity provider.
pub(crate) async fn begin(
    State(accounts): State<Arc<Accounts>>,
    Extension(visitor): Extension<Visitor>,
    Query(wish): Query<Wish>,
) -> Response {
    let next = local(&wish.next);
    match accounts.begin_company(next).await {
        Ok((address, kept)) => keeping(&accounts, &kept, &address),
        Err(error) => refused(error, &visitor, next),
    }
}

/// Signs in a user who returns from the identity provider.
pub(crate) async fn back(
    State(accounts): State<Arc<Accounts>>,
    Extension(visitor): Extension<Visitor>,
    session: Session,
    headers: HeaderMap,
    Query(returned): Query<Returned>,
) -> Response {
    match enter(&accounts, &visitor, &session, brought(&headers), returned).await {
        Ok(next) => keeping(&accounts, "", &routes::at(local(&next)).to_string()),
        Err(error) => refused(error, &visitor, ""),
    }
}

async fn enter(accounts: &Accounts, visitor: &Visitor, session: &Session, brought: &str, returned: Returned) -> Result<String> {
    let entered = accounts.enter_by_company(visitor, brought, returned).await?;
    hold(session, entered.person.clone()).await?;
    if let Some(id) = session.id() {
        accounts.keep_company(&id, &entered).await?;
    }
    Ok(entered.next)
}

/// Ends the session at the identity provider, after the Menagerie session has ended.
pub(crate) async fn leave(State(accounts): State<Arc<Accounts>>, headers: HeaderMap) -> Response {
    let there = match accounts.company() {
        Some(company) => company.leave(brought(&headers)).await,
        None => None,
    };
    keeping(&accounts, "", &there.unwrap_or_else(|| routes::login("").to_string()))
}

/// Redirects to `url` and sets the OIDC cookie. An empty value deletes the cookie.
pub(super) fn keeping(accounts: &Accounts, kept: &str, address: &str) -> Response {
    let age = if kept.is_empty() { 0 } else { KEPT_S };
    let secure = if accounts.session_config().secure_cookie { "; Secure" } else { "" };
    let path = format!("{}/login/company", routes::base());
    let cookie = format!("{COOKIE}={kept}; Path={path}; Max-Age={age}; HttpOnly; SameSite=Lax{secure}");
    let mut response = Redirect::to(address).into_response();
    if let Ok(cookie) = HeaderValue::from_str(&cookie) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    response
}

fn brought(headers: &HeaderMap) -> &str {
    cookie(headers, COOKIE).unwrap_or_default()
}

fn refused(error: Error, visitor: &Visitor, next: &str) -> Response {
    Redirect::to(&routes::login(next).with_problem(&problem::log(error, &visitor.request_id), "")).into_response()
}

/// Adds a rule for a group.
pub(crate) async fn add_rule(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Form(form): Form<GroupRuleForm>,
) -> Response {
    let page = routes::company(&Default::default());
    let added = async {
        services.check_typed_scope(&cx, &form.scope)?;
        services.add_group_rule(&cx, &form).await
    };
    match added.await {
        Ok(_) => lead(Ok(()), &cx, &page),
        Err(error) => lead(Err(error), &cx, &routes::company_again(&form)),
    }
}

/// Enforces, suspends or removes a group rule.
pub(crate) async fn change_rule(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path((id, change)): Path<(String, String)>,
) -> Response {
    let id = GroupRuleId(id);
    let done = match change.as_str() {
        "enforce" => services.enforce_group_rule(&cx, &id, true).await,
        "suspend" => services.enforce_group_rule(&cx, &id, false).await,
        "remove" => services.remove_group_rule(&cx, &id).await,
        _ => Err(Error::new(menagerie_model::error::AppError::NoPage, "could not change a group rule: unknown action")),
    };
    lead(done, &cx, &routes::company(&Default::default()))
}
