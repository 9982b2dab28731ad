//! Form handlers for signing in and out.
//!
//! They respond with redirects, so they work the same with and without scripts. The password is
//! passed only to the account service.

use std::{net::IpAddr, sync::Arc};

use axum::{
    Extension, Form,
    extract::{Path, State},
    http::{HeaderMap, Uri, header},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::problem;
use menagerie_core::{context::RequestContext, error::Error};
use menagerie_model::error::AppError;
use menagerie_routes as routes;
use menagerie_service::{
    Services,
    access::account::{Accounts, USER_KEY, User, Visitor},
};
use secrecy::SecretString;
use serde::Deserialize;
use tower_sessions::Session;
use tracing::warn;

use super::oidc;

/// The maximum length of the name that is echoed back into the form.
const MAX_ECHOED_NAME_CHARS: usize = 100;

/// The sign-in form.
#[derive(Deserialize)]
pub struct SignInForm {
    #[serde(default)]
    name: String,
    #[serde(default)]
    password: SecretString,
    /// The secret that authorises creating the first administrator.
    #[serde(default)]
    first: String,
    /// The page to open after signing in.
    #[serde(default)]
    next: String,
}

/// Signs in and redirects to `next`. A failure redirects back to the form with the error and the
/// entered name.
pub async fn sign_in(
    State(accounts): State<Arc<Accounts>>,
    Extension(visitor): Extension<Visitor>,
    session: Session,
    headers: HeaderMap,
    Form(form): Form<SignInForm>,
) -> Redirect {
    let next = safe_redirect_path(&form.next);
    if accounts.session_config().secure_cookie && is_insecure(&headers) {
        return Redirect::to(&routes::login_retry(
            next,
            &form.first,
            &AppError::SignInInsecure,
            &echoed_name(&form),
        ));
    }
    match sign_in_with_password(&accounts, &visitor, &session, &form).await {
        Ok(()) => Redirect::to(&routes::from_path(next).to_string()),
        Err(error) => {
            let kind = problem::log(error, &visitor.request_id);
            Redirect::to(&routes::login_retry(next, &form.first, &kind, &echoed_name(&form)))
        }
    }
}

fn echoed_name(form: &SignInForm) -> String {
    form.name.trim().chars().take(MAX_ECHOED_NAME_CHARS).collect()
}

/// Returns whether the browser would drop a `Secure` cookie: its `Origin` is plain HTTP and not
/// loopback.
fn is_insecure(headers: &HeaderMap) -> bool {
    let origin =
        headers.get(header::ORIGIN).and_then(|origin| origin.to_str().ok()?.parse::<Uri>().ok());
    let Some(host) =
        origin.as_ref().filter(|origin| origin.scheme_str() == Some("http")).and_then(Uri::host)
    else {
        return false;
    };
    let is_loopback =
        host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok_and(|address| address.is_loopback());
    !is_loopback && host != "localhost" && !host.ends_with(".localhost")
}

/// Signs in with a one-time link. Prefetching would consume the link, so it is only given to a
/// browser that opens it.
pub(crate) async fn sign_in_with_link(
    State(services): State<Services>,
    Extension(visitor): Extension<Visitor>,
    session: Session,
    Path(secret): Path<String>,
) -> Redirect {
    let start_page = match services.config.local_addresses.as_slice() {
        [only] => routes::ensemble(&only.name),
        _ => routes::from_path("/"),
    };
    let result = match services.accounts.sign_in_with_secret(&visitor, &secret).await {
        Ok(user) => start_session(&session, user).await,
        Err(error) => Err(error),
    };
    match result {
        Ok(()) => Redirect::to(&start_page.to_string()),
        Err(error) => Redirect::to(
            &routes::login("").with_problem(&problem::log(error, &visitor.request_id), ""),
        ),
    }
}

async fn sign_in_with_password(
    accounts: &Accounts,
    visitor: &Visitor,
    session: &Session,
    form: &SignInForm,
) -> Result<(), Error> {
    if !form.first.is_empty() {
        accounts.redeem_setup_link(visitor, &form.first, &form.name, form.password.clone()).await?;
    }
    let user = accounts.sign_in(visitor, &form.name, form.password.clone()).await?;
    start_session(session, user).await
}

/// Stores the user in the session. Changes the session ID to prevent session fixation.
pub(crate) async fn start_session(session: &Session, user: User) -> Result<(), Error> {
    let map_error =
        |error| Error::new(AppError::CannotRecord, "could not start a session").with_source(error);
    session.cycle_id().await.map_err(map_error)?;
    session.insert(USER_KEY, user).await.map_err(map_error)?;
    session.save().await.map_err(map_error)
}

/// Ends the session on the server.
pub async fn sign_out(
    State(accounts): State<Arc<Accounts>>,
    cx: Option<Extension<RequestContext>>,
    session: Session,
) -> Response {
    let oidc_session = match session.id() {
        Some(id) => accounts.revoke_oidc_session(&id).await,
        None => None,
    };
    if let Some(Extension(cx)) = cx {
        accounts.sign_out(&cx).await;
    }
    if let Err(error) = session.flush().await {
        warn!("could not end a session: {error}");
    }
    match oidc_session {
        // Forms must not redirect to another site, so the next page links to the identity
        // provider's sign-out.
        Some(cookie_value) => oidc::redirect_with_cookie(
            &accounts,
            &cookie_value,
            &routes::login_after_oidc_logout().to_string(),
        ),
        None => Redirect::to(&routes::login("").to_string()).into_response(),
    }
}

/// Returns `next` if it is the path of a Menagerie page, or else `/`. This prevents open redirects.
pub(crate) fn safe_redirect_path(next: &str) -> &str {
    let is_path = next.starts_with('/') && !next.starts_with("//") && next.len() <= 2_000;
    let is_plain = next.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'\\');
    let is_page = !["/login", "/logout", "/language", "/ui/", "/events/", "/api/"]
        .iter()
        .any(|prefix| next.starts_with(prefix));
    if is_path && is_plain && is_page { next } else { "/" }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redirect_accepts_only_local_pages() {
        assert_eq!(safe_redirect_path("/audit?open=3"), "/audit?open=3");
        for rejected in [
            "",
            "https://example.net",
            "//example.net",
            "/\\example.net",
            "/\t/example.net",
            "javascript:alert(1)",
            "/login?next=/",
        ] {
            assert_eq!(safe_redirect_path(rejected), "/", "{rejected}");
        }
    }

    #[test]
    fn plain_http_is_insecure_except_on_loopback() {
        let is_insecure_origin = |origin: &str| {
            let mut headers = HeaderMap::new();
            headers.insert(header::ORIGIN, origin.parse().unwrap());
            is_insecure(&headers)
        };
        for plain in ["http://10.0.0.7:8080", "http://menagerie.ops.svc", "http://[fd00::1]:8080"] {
            assert!(is_insecure_origin(plain), "{plain}");
        }
        for secure in [
            "https://menagerie.example",
            "http://localhost:8080",
            "http://127.0.0.1:8080",
            "http://[::1]:8080",
            "null",
        ] {
            assert!(!is_insecure_origin(secure), "{secure}");
        }
        assert!(!is_insecure(&HeaderMap::new()));
    }
}
