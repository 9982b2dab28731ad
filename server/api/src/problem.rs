//! Converts errors to `application/problem+json` responses with a stable `kind`. Causes are logged,
//! never sent to the client.

use std::{any::Any, sync::Arc};

use axum::{
    extract::Request,
    http::{HeaderValue, StatusCode, header},
    middleware::Next,
    response::{IntoResponse, Response},
};
use futures::FutureExt;
use menagerie_core::{
    context::{Access, RequestContext},
    error::{Error, panic_message},
};
use menagerie_model::{Language, error::AppError, form_field::InvalidField};
use menagerie_wire::{Problem, language};
use parking_lot::Mutex;
use tracing::{error, warn};

/// Pages log their errors here too, so the target is outside the REST API's modules.
const LOG_TARGET: &str = "server::http::problem";

/// `Retry-After` when too many streams are open.
const STREAM_RETRY_AFTER_S: u32 = 10;
/// `Retry-After` while the server is starting.
const STARTUP_RETRY_AFTER_S: u32 = 2;

/// Builds the problem response for an error kind.
pub fn problem(kind: &AppError) -> Response {
    respond(kind, &Problem::new(kind))
}

fn respond(kind: &AppError, problem: &Problem) -> Response {
    let status = StatusCode::from_u16(kind.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let body = serde_json::to_string(problem).unwrap_or_default();
    let mut response = (status, body).into_response();
    response
        .headers_mut()
        .insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
    match kind {
        _ if status == StatusCode::UNAUTHORIZED => {
            response
                .headers_mut()
                .insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        AppError::RateLimited { wait_s } | AppError::SignInThrottled { wait_s } => {
            response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(*wait_s));
        }
        AppError::Starting => {
            response
                .headers_mut()
                .insert(header::RETRY_AFTER, HeaderValue::from(STARTUP_RETRY_AFTER_S));
        }
        AppError::TooManyStreams { .. } => {
            response
                .headers_mut()
                .insert(header::RETRY_AFTER, HeaderValue::from(STREAM_RETRY_AFTER_S));
        }
        _ => {}
    }
    response
}

/// Logs the chain of causes once, with the request ID, and returns the error's kind.
pub fn log(error: Error, request_id: &str) -> AppError {
    let chain = error.chain();
    match error.kind {
        AppError::Internal { .. } => {
            error!(target: LOG_TARGET, { request.id = request_id }, "{chain}");
            AppError::Internal { request_id: request_id.to_owned() }
        }
        kind => {
            if error.source.is_some() {
                warn!(
                    target: LOG_TARGET,
                    { request.id = request_id, kind = kind.into_str() },
                    "{chain}"
                );
            }
            kind
        }
    }
}

/// Logs a handler's panic and returns an internal error that reveals nothing about it.
pub fn handle_panic(cause: Box<dyn Any + Send + 'static>) -> Response {
    error!(target: LOG_TARGET, panic = panic_message(&*cause), "a handler panicked");
    problem(&AppError::Internal { request_id: String::new() })
}

/// An error returned by a handler. [`map_error`] logs it with the request ID.
pub struct ApiError(Error);

impl From<InvalidField> for ApiError {
    fn from(error: InvalidField) -> Self {
        Self(error.into())
    }
}

impl From<Error> for ApiError {
    fn from(error: Error) -> Self {
        Self(error)
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let mut response = StatusCode::INTERNAL_SERVER_ERROR.into_response();
        response.extensions_mut().insert(Arc::new(Mutex::new(Some(self.0))));
        response
    }
}

/// Runs the remaining layers and the handler in the request's [`HandlerScope`].
pub(crate) async fn localize(request: Request, next: Next) -> Response {
    HandlerScope::of(&request).apply(next.run(request)).await
}

/// The language that a request selects, the ID under which its errors are logged, and its caller.
pub(crate) struct HandlerScope {
    language: Language,
    request_id: String,
    access: Option<Access>,
}

impl HandlerScope {
    pub(crate) fn of(request: &Request) -> Self {
        let selected = request
            .headers()
            .get(language::HEADER)
            .and_then(|value| value.to_str().ok())
            .map(Language::from_accept_language);
        let (request_id, access) = request
            .extensions()
            .get::<RequestContext>()
            .map(|cx| (cx.request_id.clone(), cx.access.clone()))
            .unzip();
        Self {
            language: selected.unwrap_or_default(),
            request_id: request_id.unwrap_or_default(),
            access,
        }
    }

    /// Runs a handler's future and [`map_error`] in the language.
    pub(crate) fn apply(
        self,
        response: impl Future<Output = Response>,
    ) -> impl Future<Output = Response> {
        language::scope(self.language, response.map(move |response| map_error(response, &self)))
    }
}

/// Converts an [`ApiError`] to a problem response and logs it with the request ID.
fn map_error(mut response: Response, scope: &HandlerScope) -> Response {
    let slot = response.extensions_mut().remove::<Arc<Mutex<Option<Error>>>>();
    let Some(error) = slot.and_then(|slot| slot.lock().take()) else { return response };
    let kind = log(error, &scope.request_id);
    let mut problem = Problem::new(&kind);
    if let AppError::Forbidden { verb } = kind
        && let Some(role) =
            scope.access.as_ref().and_then(|access| access.rights().limiting_role(verb))
    {
        problem.detail = (language::messages().problem.token_limited)(role);
    }
    respond(&kind, &problem)
}
