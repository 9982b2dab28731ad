//! The panel below a path that it shares a host with. Some proxies hand that path on, and some take it away: both are understood.

use axum::{
    Router,
    extract::Request,
    http::{HeaderValue, Uri, header, uri::PathAndQuery},
    response::Response,
};
use menagerie_routes as routes;
use tower::ServiceExt as _;

/// The same router for addresses with the base and without.
pub fn below(router: Router) -> Router {
    Router::new().fallback_service(router.map_request(without_base).map_response(led_below))
}

fn without_base(mut request: Request) -> Request {
    let path = request.uri().path_and_query().map_or("/", PathAndQuery::as_str);
    let mut parts = request.uri().clone().into_parts();
    // What was a path before is one still.
    parts.path_and_query = routes::below_base(path).parse().ok();
    if let Ok(uri) = Uri::from_parts(parts) {
        *request.uri_mut() = uri;
    }
    request
}

/// Addresses of ours have the base already; the viewer of the REST document knows none.
fn led_below(mut response: Response) -> Response {
    let to = response.headers().get(header::LOCATION).and_then(|to| to.to_str().ok());
    let below = to.filter(|to| to.starts_with('/') && !to.starts_with(routes::base())).map(|to| format!("{}{to}", routes::base()));
    if let Some(to) = below.and_then(|to| HeaderValue::from_str(&to).ok()) {
        response.headers_mut().insert(header::LOCATION, to);
    }
    response
}
