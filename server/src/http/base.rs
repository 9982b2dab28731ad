//! Serves Menagerie under a base path on a shared host. Works both with proxies that forward the base path and with those that strip it.

use axum::{
    Router,
    extract::Request,
    http::{HeaderValue, Uri, header, uri::PathAndQuery},
    response::Response,
};
use menagerie_routes as routes;
use tower::ServiceExt as _;

/// Wraps a router so that it accepts URLs with or without the base path.
pub fn below(router: Router) -> Router {
    Router::new().fallback_service(router.map_request(without_base).map_response(led_below))
}

fn without_base(mut request: Request) -> Request {
    let path = request.uri().path_and_query().map_or("/", PathAndQuery::as_str);
    let mut parts = request.uri().clone().into_parts();
    // A valid path is still valid without the base.
    parts.path_and_query = routes::below_base(path).parse().ok();
    if let Ok(uri) = Uri::from_parts(parts) {
        *request.uri_mut() = uri;
    }
    request
}

/// Adds the base path to a redirect that lacks it. Menagerie's own URLs have it, but the OpenAPI viewer doesn't know about it.
fn led_below(mut response: Response) -> Response {
    let to = response.headers().get(header::LOCATION).and_then(|to| to.to_str().ok());
    let below = to.filter(|to| to.starts_with('/') && !to.starts_with(routes::base())).map(|to| format!("{}{to}", routes::base()));
    if let Some(to) = below.and_then(|to| HeaderValue::from_str(&to).ok()) {
        response.headers_mut().insert(header::LOCATION, to);
    }
    response
}
