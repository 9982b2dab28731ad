//! Converts errors to `application/problem+json` responses with a stable `kind`. Causes are logged, never sent to the client.

use std::{
    any::Any,
    sync::{Arc, Mutex, PoisonError},
};

use axum::{
    extract::Request,
    http::{HeaderValue, StatusCode, header},
    middleware::Next,
    response::{IntoResponse, Response},
};
use menagerie_core::{
    context::OpContext,
    error::{Error, said},
};
use menagerie_model::error::AppError;
use tracing::{error, warn};

use crate::Problem;

/// `Retry-After` when too many streams are open.
const SEAT_S: u32 = 10;
/// `Retry-After` while the server is starting.
const START_S: u32 = 2;

/// Builds the problem response for an error kind.
pub fn problem(kind: &AppError) -> Response {
    let status = StatusCode::from_u16(kind.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let body = serde_json::to_string(&Problem::of(kind)).unwrap_or_default();
    let mut response = (status, body).into_response();
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
    match kind {
        _ if status == StatusCode::UNAUTHORIZED => {
            response.headers_mut().insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        AppError::TooFast { wait_s } | AppError::SignInSlowed { wait_s } => {
            response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(*wait_s));
        }
        AppError::Starting => {
            response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(START_S));
        }
        AppError::TooManyStreams { .. } => {
            response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(SEAT_S));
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
            error!(request.id = request_id, "{chain}");
            AppError::Internal { request_id: request_id.to_owned() }
        }
        kind => {
            if error.source.is_some() {
                warn!(request.id = request_id, kind = kind.key(), "{chain}");
            }
            kind
        }
    }
}

/// Logs a handler's panic and returns an internal error that reveals nothing about it.
pub fn panicked(cause: Box<dyn Any + Send + 'static>) -> Response {
    error!(panic = said(&*cause), "a handler panicked");
    problem(&AppError::Internal { request_id: String::new() })
}

/// An error returned by a handler. [`map_errors`] logs it with the request ID.
pub struct Refusal(Error);

impl From<Error> for Refusal {
    fn from(error: Error) -> Self {
        Self(error)
    }
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        let mut response = StatusCode::INTERNAL_SERVER_ERROR.into_response();
        response.extensions_mut().insert(Arc::new(Mutex::new(Some(self.0))));
        response
    }
}

/// Converts an [`ApiError`] to a problem response and logs it with the request ID.
pub(crate) async fn told(request: Request, next: Next) -> Response {
    let request_id = request.extensions().get::<OpContext>().map(|cx| cx.request_id.clone()).unwrap_or_default();
    let mut response = next.run(request).await;
    let refusal = response.extensions_mut().remove::<Arc<Mutex<Option<Error>>>>();
    match refusal.and_then(|refusal| refusal.lock().unwrap_or_else(PoisonError::into_inner).take()) {
        Some(error) => problem(&log(error, &request_id)),
        None => response,
    }
}
