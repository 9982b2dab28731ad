//! Checks for authentication and CSRF, and limits on time and body size.
//!
//! Unauthenticated page requests are redirected to the sign-in page, and other requests get 401.

use std::{convert::Infallible, panic::AssertUnwindSafe, pin::pin, sync::Arc, time::Duration};

use axum::{
    body::Body,
    extract::Request,
    http::{HeaderValue, Method, header},
    response::{IntoResponse, Redirect, Response},
};
use futures::{FutureExt as _, StreamExt as _, stream};
use menagerie_api::{
    body_limit::{body_limit, is_streamed},
    problem::{handle_panic, problem},
};
use menagerie_core::context::RequestContext;
use menagerie_model::error::AppError;
use menagerie_service::access::account::Accounts;
use parking_lot::Mutex;
use tokio::time::timeout;
use tower::{Service, ServiceExt as _};
use tracing::error;

use super::session::{InvalidToken, MustChangePassword};

/// Responds to an unauthenticated request. Until the accounts are loaded, it reports that the
/// server is starting instead of a 401.
pub fn reject_unauthenticated(accounts: &Accounts, request: &Request) -> Response {
    let wants_page = request.method() == Method::GET && !is_api_path(request.uri().path());
    if !wants_page {
        if !accounts.is_loaded() {
            return problem(&AppError::Starting);
        }
        let has_token = request.extensions().get::<InvalidToken>().is_some();
        return problem(if has_token { &AppError::TokenRefused } else { &AppError::SignedOut });
    }
    let next_page = request.uri().path_and_query().map_or("/", |p| p.as_str());
    Redirect::to(&menagerie_routes::login(next_page).to_string()).into_response()
}

/// Returns whether a request must wait until its user has chosen a password. REST stays open,
/// because programs sign in with such passwords.
pub fn awaits_new_password(request: &Request) -> bool {
    let path = request.uri().path();
    request.extensions().get::<MustChangePassword>().is_some()
        && !path.starts_with("/api/")
        && path != "/access/password"
}

pub fn ask_for_new_password(request: &Request) -> Response {
    if is_api_path(request.uri().path()) {
        return problem(&AppError::SignedOut);
    }
    let page = if request.method() == Method::GET { request.uri().path_and_query() } else { None };
    let name = request.extensions().get::<RequestContext>().map_or("", |cx| &cx.actor);
    Redirect::to(
        &menagerie_routes::choose_password(name, page.map_or("/", |page| page.as_str()))
            .to_string(),
    )
    .into_response()
}

/// Returns whether a path is called by scripts or API clients, rather than opened as a page.
fn is_api_path(path: &str) -> bool {
    ["/ui/", "/events/", "/api/"].iter().any(|prefix| path.starts_with(prefix))
}

/// The time limit for a GET request. Calls to Kubernetes, Postgres and members have shorter
/// timeouts of their own.
pub const RESPONSE_TIMEOUT: Duration = Duration::from_secs(60);

/// Calls `inner` unless the body is too large. A panic becomes an error response, and so does a GET
/// request whose response doesn't start within `time_limit`. `path` is the request's, which
/// outlives it.
pub async fn call_within_limits<S>(
    request: Request,
    path: &str,
    inner: S,
    time_limit: Duration,
) -> Response
where
    S: Service<Request, Response: IntoResponse, Error = Infallible>,
{
    if is_too_large(&request) {
        return Box::pin(reject_body(request)).await;
    }
    let is_read = request.method() == Method::GET;
    let is_timed = is_read && !may_take_long(path);
    let (request, unread) = if !is_read && is_streamed(path) {
        let (request, unread) = share_body(request);
        (request, Some(unread))
    } else {
        (request, None)
    };
    let handled =
        AssertUnwindSafe(inner.oneshot(request).map(IntoResponse::into_response)).catch_unwind();
    let response = pin!(handled.map(|result| result.unwrap_or_else(handle_panic)));
    if !is_timed {
        let response = response.await;
        if let Some(unread) = unread {
            Box::pin(drain(unread)).await;
        }
        return response;
    }
    timeout(time_limit, response).await.unwrap_or_else(|_| {
        error!(path, "no response within {time_limit:?}: this is a bug in Menagerie");
        problem(&AppError::Internal { request_id: String::new() })
    })
}

/// Returns whether a GET request waits for an operation, or reads a backup within a limit of its
/// own.
fn may_take_long(path: &str) -> bool {
    const ENDINGS: [&str; 4] =
        ["/znode/result", "/znode/import/result", "/znodes/import", "/ui/get_znode_import"];
    ENDINGS.iter().any(|ending| path.ends_with(ending))
}

/// Returns whether `Content-Length` exceeds the limit. A body without that header is limited while
/// it is read.
fn is_too_large(request: &Request) -> bool {
    let length = request
        .headers()
        .get(header::CONTENT_LENGTH)
        .and_then(|length| length.to_str().ok()?.parse::<usize>().ok());
    let path = request.uri().path();
    length.is_some_and(|length| length > body_limit(path) && !is_streamed(path))
}

async fn reject_body(request: Request) -> Response {
    drain(request.into_body()).await;
    problem(&AppError::TooLarge)
}

/// Returns the request, and a second handle that yields the part of its body that the handler
/// leaves unread.
fn share_body(request: Request) -> (Request, Body) {
    let (parts, body) = request.into_parts();
    let chunks = Arc::new(Mutex::new(body.into_data_stream().fuse()));
    let [body, unread] = [chunks.clone(), chunks].map(|chunks| {
        Body::from_stream(stream::poll_fn(move |cx| chunks.lock().poll_next_unpin(cx)))
    });
    (Request::from_parts(parts, body), unread)
}

const DRAIN_TIMEOUT: Duration = Duration::from_secs(2);

/// Discards a refused body for a moment. The client is still sending, and would otherwise see a
/// broken connection instead of the response.
async fn drain(body: Body) {
    let mut chunks = body.into_data_stream();
    drop(
        timeout(DRAIN_TIMEOUT, async {
            while chunks.next().await.is_some_and(|chunk| chunk.is_ok()) {}
        })
        .await,
    );
}

/// Returns whether a request that changes state comes from another site.
///
/// `SameSite=Lax` already withholds the cookie from most of them. This check also protects sign-in
/// and old browsers. `public_origin` is needed because a proxy may not forward the original `Host`
/// header.
pub fn is_forged(public_origin: &str, request: &Request) -> bool {
    let is_read = matches!(*request.method(), Method::GET | Method::HEAD | Method::OPTIONS);
    !(is_read || has_api_token(request) || is_same_origin(public_origin, request))
}

/// Returns whether the request used an API token. Browsers never attach one automatically, so
/// another site can't forge such a request.
fn has_api_token(request: &Request) -> bool {
    request.extensions().get::<RequestContext>().is_some_and(|cx| cx.access.token().is_some())
}

fn is_same_origin(public_origin: &str, request: &Request) -> bool {
    let text = |name| request.headers().get(name).and_then(|v: &HeaderValue| v.to_str().ok());
    if let Some(site) = text(header::HeaderName::from_static("sec-fetch-site")) {
        return matches!(site, "same-origin" | "none");
    }
    match (text(header::ORIGIN), text(header::HOST)) {
        (Some(origin), _) if origin == public_origin => true,
        (Some(origin), Some(host)) => {
            origin.split_once("://").is_some_and(|(_, rest)| rest == host)
        }
        // Without either header this isn't a browser's form, and it has no effect without a session
        // cookie.
        (None, _) => true,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use axum::http::StatusCode;
    use tokio::time::sleep;
    use tower::service_fn;

    use super::*;

    #[test]
    fn same_origin_accepts_host_rewritten_by_proxy() {
        let request = |origin: &str| {
            Request::post("/login")
                .header("origin", origin)
                .header("host", "10.0.0.7:8080")
                .body(Body::empty())
                .unwrap()
        };
        let is_allowed = |origin: &str| is_same_origin("https://tools.example", &request(origin));
        assert!(is_allowed("https://tools.example") && is_allowed("http://10.0.0.7:8080"));
        assert!(!is_allowed("https://elsewhere.example") && !is_allowed("null"));
    }

    const TIME_LIMIT: Duration = Duration::from_millis(5);

    async fn status_of_slow_handler(method: Method, duration: Duration) -> StatusCode {
        let handler = service_fn(|_: Request| sleep(duration).map(|()| Ok(StatusCode::OK)));
        call_within_limits(
            Request::builder().method(method).body(Body::empty()).unwrap(),
            "/",
            handler,
            TIME_LIMIT,
        )
        .await
        .status()
    }

    #[tokio::test]
    async fn refused_upload_is_read_to_its_end() {
        let sent = Arc::new(Mutex::new(0));
        let counter = sent.clone();
        let chunks = stream::iter(["a", "b", "c"].map(Ok::<_, Infallible>))
            .inspect(move |_| *counter.lock() += 1);
        let path = "/api/v1/ensembles/a/b/c/exact-backups/upload";
        let request = Request::post(path).body(Body::from_stream(chunks)).unwrap();
        let refuse_after_one_chunk = service_fn(async |request: Request| {
            assert_eq!(request.into_body().into_data_stream().next().await.unwrap().unwrap(), "a");
            Ok(StatusCode::BAD_REQUEST)
        });
        assert_eq!(
            call_within_limits(request, path, refuse_after_one_chunk, TIME_LIMIT).await.status(),
            StatusCode::BAD_REQUEST
        );
        assert_eq!(*sent.lock(), 3);
    }

    #[tokio::test]
    async fn slow_read_times_out_with_error() {
        assert_eq!(
            status_of_slow_handler(Method::GET, Duration::from_secs(600)).await,
            StatusCode::INTERNAL_SERVER_ERROR
        );
    }

    #[tokio::test]
    async fn wait_for_operation_does_not_time_out() {
        for route in ["result", "import/result"] {
            let path = format!("/api/v1/ensembles/a/b/c/znode/{route}");
            let request = Request::get(&path).body(Body::empty()).unwrap();
            let handler =
                service_fn(|_: Request| sleep(4 * TIME_LIMIT).map(|()| Ok(StatusCode::OK)));
            let response = call_within_limits(request, &path, handler, TIME_LIMIT).await;
            assert_eq!(response.status(), StatusCode::OK);
        }
    }

    #[tokio::test]
    async fn slow_change_is_not_cancelled() {
        for method in [Method::POST, Method::PUT, Method::PATCH, Method::DELETE] {
            assert_eq!(status_of_slow_handler(method, 4 * TIME_LIMIT).await, StatusCode::OK);
        }
    }
}
