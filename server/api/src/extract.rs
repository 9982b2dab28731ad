//! Extractors that reject invalid input with a problem response that names the parameter or field.

use axum::{
    Json,
    body::to_bytes,
    extract::{
        FromRequest, FromRequestParts, OptionalFromRequest, Path, Query, Request,
        rejection::{JsonRejection, PathRejection},
    },
    http::{Uri, header, request::Parts},
    response::Response,
};
use menagerie_core::error::Error;
use menagerie_model::error::AppError;
use serde::{Deserialize, de::DeserializeOwned};

use crate::problem::problem;

/// Query parameters. `T` is responsible for rejecting unknown ones.
pub(super) struct ApiQuery<T>(pub T);

impl<T: DeserializeOwned> ApiQuery<T> {
    pub(super) fn from_uri(uri: &Uri) -> Result<Self, AppError> {
        Query::try_from_uri(uri)
            .map(|Query(params)| Self(params))
            .map_err(|error| bad_parameter("query", &error.body_text()))
    }
}

impl<S: Send + Sync, T: DeserializeOwned> FromRequestParts<S> for ApiQuery<T> {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Response> {
        Self::from_uri(&parts.uri).map_err(|error| problem(&error))
    }
}

/// Rejects every query parameter, so that `dryRun=true` never makes a change on an endpoint that
/// has no dry run.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct NoParams {}

/// Path parameters.
pub(super) struct ApiPath<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned + Send> FromRequestParts<S> for ApiPath<T> {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Response> {
        match Path::<T>::from_request_parts(parts, state).await {
            Ok(Path(params)) => Ok(Self(params)),
            Err(PathRejection::FailedToDeserializePathParams(error)) => {
                Err(problem(&bad_parameter("path", &error.body_text())))
            }
            Err(error) => Err(problem(&bad_parameter("path", &error.body_text()))),
        }
    }
}

/// A JSON body. `T` is responsible for rejecting unknown fields.
pub(super) struct ApiJson<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for ApiJson<T> {
    type Rejection = Response;

    async fn from_request(request: Request, state: &S) -> Result<Self, Response> {
        match <Json<T> as FromRequest<S>>::from_request(request, state).await {
            Ok(Json(body)) => Ok(Self(body)),
            Err(error) => Err(map_json_rejection(&error)),
        }
    }
}

impl<S: Send + Sync, T: DeserializeOwned> OptionalFromRequest<S> for ApiJson<T> {
    type Rejection = Response;

    async fn from_request(request: Request, state: &S) -> Result<Option<Self>, Response> {
        match <Json<T> as OptionalFromRequest<S>>::from_request(request, state).await {
            Ok(body) => Ok(body.map(|Json(body)| Self(body))),
            Err(error) => Err(map_json_rejection(&error)),
        }
    }
}

/// Reads an `application/octet-stream` body of at most `max_bytes`.
pub(super) async fn read_bytes(request: Request, max_bytes: usize) -> Result<Vec<u8>, Error> {
    let is_octet_stream = request
        .headers()
        .get(header::CONTENT_TYPE)
        .is_some_and(|kind| kind.as_bytes() == b"application/octet-stream");
    if !is_octet_stream {
        return Err(Error::new(
            AppError::NoArchive,
            "could not read an archive: wrong content type",
        ));
    }
    let result = to_bytes(request.into_body(), max_bytes).await;
    result.map(Vec::from).map_err(|error| {
        Error::new(AppError::TooLarge, "could not read an archive").with_source(error)
    })
}

fn map_json_rejection(error: &JsonRejection) -> Response {
    match error {
        JsonRejection::MissingJsonContentType(_) => problem(&AppError::NoJson),
        JsonRejection::BytesRejection(_) => problem(&AppError::TooLarge),
        error => problem(&bad_parameter("body", &error.body_text())),
    }
}

fn bad_parameter(name: &str, message: &str) -> AppError {
    // axum names the field after the first colon: `…: to: invalid type`.
    let detail = message.split_once(": ").map_or(message, |(_, detail)| detail);
    AppError::BadParameter { name: name.into(), reason: detail.chars().take(300).collect() }
}
