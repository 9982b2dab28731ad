//! A file that is saved, and not shown.

use axum::{
    body::Body,
    http::header,
    response::{IntoResponse, Response},
};
use menagerie_service::backup::Download;

/// Where the content fails the connection breaks, so that nobody takes a part for the whole.
pub fn attachment(file: Download) -> Response {
    // Generators of clients drop answers of types such as `application/gzip`.
    let kind = "application/octet-stream";
    let headers =
        [(header::CONTENT_TYPE, kind.to_owned()), (header::CONTENT_DISPOSITION, format!("attachment; filename=\"{}\"", file.name))];
    (headers, file.bytes.map(|bytes| [(header::CONTENT_LENGTH, bytes)]), Body::from_stream(file.content)).into_response()
}
