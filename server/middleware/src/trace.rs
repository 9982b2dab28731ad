//! Logs and counts each request, under an ID that the response, the audit log and the server log
//! share.
//!
//! Query strings aren't logged, because they contain user input. Metrics are labelled by route
//! pattern, never by the requested path.

use std::{convert::Infallible, time::Instant};

use axum::{
    body::{Body, HttpBody},
    extract::{MatchedPath, Request},
    http::{HeaderName, HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
};
use futures::{StreamExt, stream};
use menagerie_core::span;
use menagerie_service::Services;
use tower::Service;
use tracing::{Instrument, Span, debug, error, info};
use uuid::{Builder, Uuid};

use crate::guard;

/// The header that carries the request ID.
const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");

/// The ID of a request, as an extension of it.
#[derive(Clone, Debug)]
pub struct RequestId(pub String);

/// The account that sent a request, as an extension of its response.
#[derive(Clone)]
pub struct Actor(pub String);

/// The route label of requests that match no pattern: unknown URLs and static assets.
const NO_ROUTE: &str = "(none)";

/// The paths that Kubernetes probes every few seconds. Like rate-limited requests, they are logged
/// at debug level so that they can't fill a disk.
const HEALTH_PATHS: [&str; 2] = ["/healthz", "/readyz"];

/// Assigns a request ID, sets the common response headers, and logs and counts the request, also if
/// its handler panics.
pub async fn trace_request<S>(
    services: Services,
    mut request: Request,
    inner: S,
) -> Result<Response, Infallible>
where
    S: Service<Request, Response: IntoResponse, Error = Infallible>,
{
    // `Uuid::now_v7` takes a global lock and makes a system call.
    let id = Builder::from_unix_timestamp_millis(
        services.clock.now().ms().cast_unsigned(),
        &rand::random(),
    )
    .into_uuid();
    let id = id.simple().encode_lower(&mut Uuid::encode_buffer()).to_owned();
    let method = request.method().clone();
    let method = method.as_str();
    let uri = request.uri().clone();
    let path = uri.path();
    let value = HeaderValue::from_str(&id).unwrap_or_else(|_| HeaderValue::from_static(""));
    request.extensions_mut().insert(RequestId(id.clone()));
    let route = request.extensions().get::<MatchedPath>().cloned();
    let started = Instant::now();
    let span = span::request(&id);
    let response = guard::call_within_limits(request, path, inner, guard::RESPONSE_TIMEOUT)
        .instrument(span.clone())
        .await;
    let mut response = response.map(|body| body_in_span(body, span));
    let headers = response.headers_mut();
    headers.insert(REQUEST_ID, value);
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    headers.insert(header::X_FRAME_OPTIONS, HeaderValue::from_static("DENY"));
    headers.insert(header::REFERRER_POLICY, HeaderValue::from_static("same-origin"));
    headers.entry(header::CACHE_CONTROL).or_insert(HeaderValue::from_static("no-store"));
    let status = response.status();
    let elapsed = started.elapsed();
    services.metrics.record_request(
        method,
        route.as_ref().map_or(NO_ROUTE, MatchedPath::as_str),
        status.as_u16(),
        elapsed,
    );
    let ms = elapsed.as_secs_f64() * 1000.0;
    let actor = response.extensions().get::<Actor>().map_or("", |actor| actor.0.as_str());
    let is_quiet = status == StatusCode::TOO_MANY_REQUESTS || HEALTH_PATHS.contains(&path);
    if is_quiet {
        debug!(
            request.id = id,
            http.method = method,
            http.path = path,
            http.status = status.as_u16(),
            ms,
            actor,
            "request"
        );
    } else if status.is_server_error() {
        error!(
            request.id = id,
            http.method = method,
            http.path = path,
            http.status = status.as_u16(),
            ms,
            actor,
            "request"
        );
    } else {
        info!(
            request.id = id,
            http.method = method,
            http.path = path,
            http.status = status.as_u16(),
            ms,
            actor,
            "request"
        );
    }
    Ok(response)
}

/// Keeps the span for a body that is still being produced, such as a page, an export or an event
/// stream.
fn body_in_span(body: Body, span: Span) -> Body {
    if body.size_hint().exact().is_some() {
        return body;
    }
    let mut chunks = body.into_data_stream();
    Body::from_stream(stream::poll_fn(move |cx| span.in_scope(|| chunks.poll_next_unpin(cx))))
}
