//! Runs a POST with an `Idempotency-Key` only once in 24 hours.
//!
//! A repeated request gets the first response, a different request with the same key is rejected,
//! and concurrent duplicates run once.

use axum::{
    body::{Body, Bytes, to_bytes},
    extract::{Request, State},
    http::{HeaderName, HeaderValue, Method, StatusCode, header},
    middleware::Next,
    response::{IntoResponse, Response},
};
use futures::FutureExt;
use menagerie_core::{context::RequestContext, error::Error};
use menagerie_model::error::AppError;
use menagerie_service::{
    Services,
    idempotency::{PriorOutcome, StoredResponse},
};
use menagerie_view::requests::page::Submitted;
use serde_json::Value;
use sha2::{Digest, Sha256};
use tracing::Instrument;

use super::requests::respond_submitted;
use crate::{
    body_limit::{body_limit, is_znode_upload},
    problem::{self, HandlerScope},
    znodes::results::{is_znode_change, respond_repeated},
};

const KEY_HEADER: HeaderName = HeaderName::from_static("idempotency-key");
/// The header that marks a replayed response.
const REPLAYED_HEADER: HeaderName = HeaderName::from_static("idempotency-replayed");
const MAX_KEY_LEN: usize = 200;

/// Runs a handler through [`problem::localize`], and deduplicates POST requests that have an
/// idempotency key.
pub(super) async fn deduplicate(
    State(services): State<Services>,
    request: Request,
    next: Next,
) -> Response {
    // An upload of znodes is too large to buffer, and changes nothing if it is repeated.
    let takes_key = request.method() == Method::POST && !is_znode_upload(request.uri().path());
    let key = if takes_key { request.headers().get(KEY_HEADER) } else { None };
    let keyed = key
        .zip(request.extensions().get::<RequestContext>())
        .map(|(key, cx)| (key.clone(), cx.clone()));
    let Some((key, cx)) = keyed else { return problem::localize(request, next).await };
    let Some(key) =
        key.to_str().ok().filter(|key| (1..=MAX_KEY_LEN).contains(&key.len())).map(str::to_owned)
    else {
        let detail = format!("It must have 1 to {MAX_KEY_LEN} printable ASCII characters.");
        return problem::problem(&AppError::BadParameter {
            name: KEY_HEADER.to_string(),
            reason: detail,
        });
    };
    let request_id = cx.request_id.clone();
    // Spawn a task so that a disconnect can't cancel the request halfway: a retry must find the
    // first response.
    let result = tokio::spawn(
        async move { run_or_replay(&services, &cx, &key, request, next).await }.in_current_span(),
    )
    .await;
    match result.unwrap_or_else(|error| {
        Err(Error::internal("could not finish an idempotent request").with_source(error))
    }) {
        Ok(response) => response,
        Err(error) => problem::problem(&problem::log(error, &request_id)),
    }
}

async fn run_or_replay(
    services: &Services,
    cx: &RequestContext,
    key: &str,
    request: Request,
    next: Next,
) -> Result<Response, Error> {
    let (parts, body) = request.into_parts();
    let limit = body_limit(parts.uri.path());
    let body = to_bytes(body, limit).await.map_err(|error| {
        Error::new(AppError::TooLarge, "could not read a body").with_source(error)
    })?;
    let hash = hash_request(parts.method.as_str(), &parts.uri.to_string(), &body);
    let response = match services.idempotency().claim_idempotency_key(cx, key, &hash).await? {
        Some(PriorOutcome::Completed(stored)) => return Ok(replay(stored)),
        // Nothing is stored, because the first request may still be waiting too.
        Some(PriorOutcome::Accepted(Submitted::Started(id)))
            if is_znode_change(parts.uri.path()) =>
        {
            let uri = parts.uri.clone();
            let scope = HandlerScope::of(&Request::from_parts(parts, Body::empty()));
            let repeated = respond_repeated(services, cx, &uri, &id).boxed();
            let mut response = scope.apply(repeated.map(IntoResponse::into_response)).await;
            response.headers_mut().insert(REPLAYED_HEADER, HeaderValue::from_static("true"));
            return Ok(response);
        }
        Some(PriorOutcome::Accepted(submitted)) => {
            let mut response = respond_submitted(services, cx, submitted).await.into_response();
            response.headers_mut().insert(REPLAYED_HEADER, HeaderValue::from_static("true"));
            response
        }
        None => problem::localize(Request::from_parts(parts, Body::from(body)), next).await,
    };
    store_response(services, cx, key, response).await
}

/// Stores the response for replay. Releases the key instead if a retry may succeed, for example
/// once a conflicting operation has ended.
async fn store_response(
    services: &Services,
    cx: &RequestContext,
    key: &str,
    response: Response,
) -> Result<Response, Error> {
    let status = response.status();
    if status.is_server_error()
        || matches!(status, StatusCode::TOO_MANY_REQUESTS | StatusCode::CONFLICT)
    {
        services.idempotency().release_idempotency_key(cx, key).await?;
        return Ok(response);
    }
    let (parts, body) = response.into_parts();
    let body = to_bytes(body, usize::MAX)
        .await
        .map_err(|error| Error::internal("could not read a response").with_source(error))?;
    let header_value = |name| {
        parts
            .headers
            .get(name)
            .and_then(|value: &HeaderValue| value.to_str().ok())
            .map(str::to_owned)
    };
    let stored = StoredResponse {
        status: status.as_u16(),
        content_type: header_value(header::CONTENT_TYPE),
        location: header_value(header::LOCATION),
        body: redact_secret(&body),
    };
    services.idempotency().save_idempotent_response(cx, key, &stored).await?;
    Ok(Response::from_parts(parts, Body::from(body)))
}

/// Replaces the fields that hold secrets with null, because secrets are returned once and never
/// stored.
fn redact_secret(body: &[u8]) -> String {
    let is_secret = |name: &String| name == "secret" || name == "passwords";
    match serde_json::from_slice::<Value>(body) {
        Ok(Value::Object(mut fields)) if fields.keys().any(is_secret) => {
            fields
                .iter_mut()
                .filter(|(name, _)| is_secret(name))
                .for_each(|(_, value)| *value = Value::Null);
            Value::Object(fields).to_string()
        }
        _ => String::from_utf8_lossy(body).into_owned(),
    }
}

fn replay(stored: StoredResponse) -> Response {
    let status = StatusCode::from_u16(stored.status).unwrap_or(StatusCode::OK);
    let mut response = (status, stored.body).into_response();
    for (name, value) in [
        (header::CONTENT_TYPE, stored.content_type),
        (header::LOCATION, stored.location),
        (REPLAYED_HEADER, Some("true".into())),
    ] {
        if let Some(value) = value.and_then(|value| HeaderValue::from_str(&value).ok()) {
            response.headers_mut().insert(name, value);
        }
    }
    response
}

fn hash_request(method: &str, uri: &str, body: &Bytes) -> [u8; 32] {
    let mut digest = Sha256::new();
    for part in [method.as_bytes(), uri.as_bytes(), body] {
        digest.update((part.len() as u64).to_le_bytes());
        digest.update(part);
    }
    digest.finalize().into()
}
