//! Form handlers for signing in and out.
//!
//! They respond with redirects, so they work the same with and without scripts. The password is passed only to the account service.

use std::{net::IpAddr, sync::Arc};

use axum::{
    Extension, Form,
    extract::{Path, State},
    http::{HeaderMap, Uri, header},
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::problem;
use menagerie_core::{context::OpContext, error::Error};
use menagerie_model::error::AppError;
use menagerie_routes as routes;
use menagerie_service::account::{Accounts, PERSON, Person, Visitor};
use secrecy::SecretString;
use serde::Deserialize;
use tower_sessions::Session;
use tracing::warn;

use super::company;

/// The maximum length of the name that is echoed back into the form.
const TYPED_NAME: usize = 100;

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

/// Signs in and redirects to `next`. A failure redirects back to the form with the error and the entered name.
pub async fn sign_in(
    State(accounts): State<Arc<Accounts>>,
    Extension(visitor): Extension<Visitor>,
    session: Session,
    headers: HeaderMap,
    Form(form): Form<SignInForm>,
) -> Redirect {
    let next = local(&form.next);
    if accounts.session_config().secure_cookie && is_insecure(&headers) {
        return Redirect::to(&routes::login_again(next, &form.first, &AppError::SignInInsecure, &typed(&form)));
    }
    match begin(&accounts, &visitor, &session, &form).await {
        Ok(()) => Redirect::to(&routes::at(next).to_string()),
        Err(error) => {
            let kind = problem::log(error, &visitor.request_id);
            Redirect::to(&routes::login_again(next, &form.first, &kind, &typed(&form)))
        }
    }
}

fn typed(form: &SignInForm) -> String {
    form.name.trim().chars().take(TYPED_NAME).collect()
}

/// Returns whether the browser would drop a `Secure` cookie: its `Origin` is plain HTTP and not loopback.
fn is_insecure(headers: &HeaderMap) -> bool {
    let origin = headers.get(header::ORIGIN).and_then(|origin| origin.to_str().ok()?.parse::<Uri>().ok());
    let Some(host) = origin.as_ref().filter(|origin| origin.scheme_str() == Some("http")).and_then(Uri::host) else { return false };
    let is_loopback = host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok_and(|address| address.is_loopback());
    !is_loopback && host != "localhost" && !host.ends_with(".localhost")
}

/// Signs in with a one-time link. Prefetching would consume the link, so it is only given to a browser that opens it.
pub(crate) async fn enter(
    State(accounts): State<Arc<Accounts>>,
    Extension(visitor): Extension<Visitor>,
    session: Session,
    Path(secret): Path<String>,
) -> Redirect {
    let entered = match accounts.enter(&visitor, &secret).await {
        Ok(person) => hold(&session, person).await,
        Err(error) => Err(error),
    };
    match entered {
        Ok(()) => Redirect::to(&routes::at("/").to_string()),
        Err(error) => Redirect::to(&routes::login("").with_problem(&problem::log(error, &visitor.request_id), "")),
    }
}

async fn begin(accounts: &Accounts, visitor: &Visitor, session: &Session, form: &SignInForm) -> Result<(), Error> {
    if !form.first.is_empty() {
        accounts.take_first(visitor, &form.first, &form.name, form.password.clone()).await?;
    }
    let person = accounts.sign_in(visitor, &form.name, form.password.clone()).await?;
    hold(session, person).await
}

/// Stores the user in the session. Changes the session ID to prevent session fixation.
pub(super) async fn hold(session: &Session, person: Person) -> Result<(), Error> {
    let failed = |error| Error::new(AppError::CannotRecord, "could not start a session").because(error);
    session.cycle_id().await.map_err(failed)?;
    session.insert(PERSON, person).await.map_err(failed)?;
    session.save().await.map_err(failed)
}

/// Ends the session on the server.
pub async fn sign_out(State(accounts): State<Arc<Accounts>>, cx: Option<Extension<OpContext>>, session: Session) -> Response {
    let there = match session.id() {
        Some(id) => accounts.company_session(&id).await,
        None => None,
    };
    if let Some(Extension(cx)) = cx {
        accounts.sign_out(&cx).await;
    }
    if let Err(error) = session.flush().await {
        warn!("could not end a session: {error}");
    }
    match there {
        // Forms must not redirect to another site, so the next page links to the identity provider's sign-out.
        Some(kept) => company::keeping(&accounts, &kept, &routes::login_left().to_string()),
        None => Redirect::to(&routes::login("").to_string()).into_response(),
    }
}

/// Returns `next` if it is the path of a Menagerie page, or else `/`. This prevents open redirects.
pub(super) fn local(next: &str) -> &str {
    let is_path = next.starts_with('/') && !next.starts_with("//") && next.len() <= 2_000;
    let is_plain = next.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'\\');
    let is_page = !["/login", "/logout", "/language", "/ui/", "/events/", "/api/"].iter().any(|prefix| next.starts_with(prefix));
    if is_path && is_plain && is_page { next } else { "/" }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redirect_accepts_only_local_pages() {
        assert_eq!(local("/audit?open=3"), "/audit?open=3");
        for elsewhere in
            ["", "https://example.net", "//example.net", "/\\example.net", "/\t/example.net", "javascript:alert(1)", "/login?next=/"]
        {
            assert_eq!(local(elsewhere), "/", "{elsewhere}");
        }
    }

    #[test]
    fn plain_http_is_insecure_except_on_loopback() {
        let says = |origin: &str| {
            let mut headers = HeaderMap::new();
            headers.insert(header::ORIGIN, origin.parse().unwrap());
            is_insecure(&headers)
        };
        for plain in ["http://10.0.0.7:8080", "http://menagerie.ops.svc", "http://[fd00::1]:8080"] {
            assert!(says(plain), "{plain}");
        }
        for kept in ["https://menagerie.example", "http://localhost:8080", "http://127.0.0.1:8080", "http://[::1]:8080", "null"] {
            assert!(!says(kept), "{kept}");
        }
        assert!(!is_insecure(&HeaderMap::new()));
    }
}
