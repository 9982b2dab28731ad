//! File download responses.

use axum::{
    body::Body,
    http::header,
    response::{IntoResponse, Response},
};
use menagerie_service::backups::Download;

/// Streams a file as an attachment. An error aborts the connection, so that the client can't
/// mistake a truncated file for a complete one.
pub fn attachment(file: Download) -> Response {
    // Client generators ignore responses with types such as `application/gzip`.
    let content_type = "application/octet-stream";
    let headers = [
        (header::CONTENT_TYPE, content_type.to_owned()),
        (header::CONTENT_DISPOSITION, format!("attachment; filename=\"{}\"", file.name)),
    ];
    (
        headers,
        file.bytes.map(|bytes| [(header::CONTENT_LENGTH, bytes)]),
        Body::from_stream(file.content),
    )
        .into_response()
}
