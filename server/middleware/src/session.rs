//! Authenticates requests by session cookie or API token. The cookie holds only a random ID, and
//! session data stays on the server.

use std::net::IpAddr;

use axum::{
    extract::{ConnectInfo, Request},
    http::{Extensions, HeaderMap, header},
};
use menagerie_core::{config::SessionConfig, context::RequestContext};
use menagerie_routes as routes;
use menagerie_service::access::account::{Accounts, USER_KEY, User, Visitor, WebSessions};
use tower_sessions::{Session, SessionManagerLayer, cookie::SameSite};
use tracing::warn;

use crate::{RequestId, listener::PeerIp};

/// The name of the session cookie.
const COOKIE: &str = "menagerie_session";

/// Builds the session layer. The cookie lasts until the browser closes, and the server decides when
/// the session expires.
pub fn session_layer(accounts: &Accounts) -> SessionManagerLayer<WebSessions> {
    SessionManagerLayer::new(accounts.sessions().clone())
        .with_name(COOKIE)
        .with_http_only(true)
        .with_same_site(SameSite::Lax)
        .with_secure(accounts.session_config().secure_cookie)
        .with_path(if routes::base().is_empty() { "/" } else { routes::base() })
}

/// Marks a request that carried an invalid token.
#[derive(Clone, Copy, Debug)]
pub struct InvalidToken;

/// Marks a request whose session began with a password that someone else has set.
#[derive(Clone, Copy, Debug)]
pub struct MustChangePassword;

/// Adds the [`Visitor`] to the request, and the [`RequestContext`] if it is authenticated.
///
/// An unreadable session or an invalid token leaves the request unauthenticated.
pub async fn authenticate(accounts: &Accounts, request: &mut Request) {
    let visitor = visitor(request.headers(), request.extensions(), accounts.session_config());
    if let Some(secret) = bearer_token(request.uri().path(), request.headers()) {
        match accounts.authenticate_token(secret, &visitor).await {
            Ok(cx) => drop(request.extensions_mut().insert(cx)),
            Err(_) => drop(request.extensions_mut().insert(InvalidToken)),
        }
    } else if let Some(session) = request.extensions().get::<Session>()
        && let Some((cx, mark)) = Box::pin(authenticate_cookie(accounts, session, &visitor)).await
    {
        request.extensions_mut().insert(cx);
        if let Some(mark) = mark {
            request.extensions_mut().insert(mark);
        }
    }
    request.extensions_mut().insert(visitor);
}

async fn authenticate_cookie(
    accounts: &Accounts,
    session: &Session,
    visitor: &Visitor,
) -> Option<(RequestContext, Option<MustChangePassword>)> {
    let user = match session.get::<User>(USER_KEY).await {
        Ok(user) => user?,
        Err(error) => {
            warn!(request.id = visitor.request_id, "could not read a session: {error}");
            return None;
        }
    };
    let mark = user.must_change_password.then_some(MustChangePassword);
    Some((accounts.authenticate_session(user, &session.id()?, visitor).await?, mark))
}

/// Returns whether [`authenticate`] goes by a token, valid or not, and so needs no session.
pub fn has_bearer_token(request: &Request) -> bool {
    bearer_token(request.uri().path(), request.headers()).is_some()
}

/// Returns the bearer token of a REST request. Pages and their event streams don't accept tokens.
fn bearer_token<'a>(path: &str, headers: &'a HeaderMap) -> Option<&'a str> {
    if !path.starts_with("/api/") {
        return None;
    }
    let text = headers.get(header::AUTHORIZATION)?.to_str().ok()?;
    let (scheme, secret) = text.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| secret.trim())
}

/// Returns the value of a cookie.
pub fn cookie<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let lines = headers.get_all(header::COOKIE).into_iter().filter_map(|line| line.to_str().ok());
    let mut pairs =
        lines.flat_map(|line| line.split(';')).filter_map(|pair| pair.trim().split_once('='));
    pairs.find(|(key, _)| *key == name).map(|(_, value)| value)
}

fn visitor(headers: &HeaderMap, extensions: &Extensions, config: &SessionConfig) -> Visitor {
    let forwarded = if config.trust_forwarded_for { forwarded_ip(headers) } else { None };
    let origin = if let Some(ip) = forwarded {
        ip.to_canonical().to_string()
    } else if let Some(ConnectInfo(PeerIp(ip))) = extensions.get::<ConnectInfo<PeerIp>>() {
        ip.to_string()
    } else {
        "unknown".to_owned()
    };
    Visitor {
        origin,
        request_id: extensions.get::<RequestId>().map(|id| id.0.clone()).unwrap_or_default(),
    }
}

/// Returns the address that the trusted proxy added: the last one in the last `X-Forwarded-For`
/// header. The client can forge earlier ones.
fn forwarded_ip(headers: &HeaderMap) -> Option<IpAddr> {
    let last = headers.get_all("x-forwarded-for").iter().next_back()?;
    last.to_str().ok()?.rsplit(',').next()?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use std::net::SocketAddr;

    use axum::http::HeaderValue;

    use super::*;

    fn origin(forwarded_for: &'static str, trust_forwarded_for: bool) -> String {
        let mut headers = HeaderMap::new();
        headers.insert("x-forwarded-for", HeaderValue::from_static(forwarded_for));
        let mut extensions = Extensions::new();
        extensions.insert(ConnectInfo(PeerIp::from(
            "[::ffff:10.0.0.1]:40000".parse::<SocketAddr>().unwrap(),
        )));
        visitor(
            &headers,
            &extensions,
            &SessionConfig { trust_forwarded_for, ..SessionConfig::default() },
        )
        .origin
    }

    #[test]
    fn forwarded_for_is_used_only_when_trusted() {
        assert_eq!(origin("203.0.113.9", false), "10.0.0.1");
        assert_eq!(origin("198.51.100.1, 203.0.113.9", true), "203.0.113.9");
        assert_eq!(origin("not an address", true), "10.0.0.1");
    }
}
