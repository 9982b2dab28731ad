//! Serves Menagerie under a base path on a shared host. Works both with proxies that forward the
//! base path and with those that strip it.

use axum::{
    Router,
    extract::Request,
    http::{HeaderValue, Uri, header, uri::PathAndQuery},
    response::Response,
};
use menagerie_routes as routes;
use tower::ServiceExt as _;

/// Wraps a router so that it accepts URLs with or without the base path.
pub fn mount(router: Router) -> Router {
    Router::new()
        .fallback_service(router.map_request(strip_base).map_response(add_base_to_redirect))
}

fn strip_base(mut request: Request) -> Request {
    let path = request.uri().path_and_query().map_or("/", PathAndQuery::as_str);
    let mut parts = request.uri().clone().into_parts();
    // A valid path is still valid without the base.
    parts.path_and_query = routes::strip_base(path).parse().ok();
    if let Ok(uri) = Uri::from_parts(parts) {
        *request.uri_mut() = uri;
    }
    request
}

/// Adds the base path to a redirect that lacks it. Menagerie's own URLs have it, but the OpenAPI
/// viewer doesn't know about it.
fn add_base_to_redirect(mut response: Response) -> Response {
    let location =
        response.headers().get(header::LOCATION).and_then(|location| location.to_str().ok());
    let prefixed = location
        .filter(|location| location.starts_with('/') && !location.starts_with(routes::base()))
        .map(|location| format!("{}{location}", routes::base()));
    if let Some(location) = prefixed.and_then(|location| HeaderValue::from_str(&location).ok()) {
        response.headers_mut().insert(header::LOCATION, location);
    }
    response
}
