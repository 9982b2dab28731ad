//! Size limits of request bodies, for REST and for forms.

use axum::{
    body::{Body, to_bytes},
    extract::Request,
    middleware::Next,
    response::Response,
};
use menagerie_model::{error::AppError, znodes::change::MAX_DATA_BYTES};
use menagerie_service::opensaola::MAX_UPLOAD_BYTES;

use crate::problem::problem;

/// The default limit in bytes. Only package uploads and znode requests may exceed it.
pub const BODY_LIMIT: usize = 64 * 1024;
/// The limit for a package archive plus the other form fields. Pages pass the archive on encoded as
/// text.
pub const UPLOAD_LIMIT: usize = MAX_UPLOAD_BYTES + MAX_UPLOAD_BYTES / 2;

/// The limit for the largest znode's data as base64, plus the other fields.
pub const ZNODE_LIMIT: usize = MAX_DATA_BYTES + MAX_DATA_BYTES / 2;
/// The limit for znode requests that hold entered text or many records rather than one large value.
/// Parsing multiplies their size.
pub const ZNODE_FIELDS_LIMIT: usize = 3_000_000;

/// Returns the maximum body size in bytes for a request path.
pub fn body_limit(path: &str) -> usize {
    let is_znode = path.contains("/znodes/")
        || path.starts_with("/api/v1/ensembles/") && path.contains("/znode/");
    if is_znode {
        return ZNODE_LIMIT;
    }
    let is_form = path.starts_with("/packages/") && path.ends_with("/publish");
    let is_rest = path.starts_with("/api/v1/clusters/") && path.ends_with("/packages");
    if is_form || is_rest { UPLOAD_LIMIT } else { BODY_LIMIT }
}

/// Returns whether the handler of a path streams its body, and limits it meanwhile. Whatever else
/// reads the body keeps to [`body_limit`].
pub fn is_streamed(path: &str) -> bool {
    path.ends_with("/exact-backups/upload")
        || path.ends_with("/backups/upload")
        || path.ends_with("/znodes/import")
        || is_znode_upload(path)
}

pub(crate) fn is_znode_upload(path: &str) -> bool {
    path.ends_with("/znode/uploads")
}

const MAX_VALUES: usize = 10_000;

/// Accepts a large JSON body only if it has few values: one large znode, but not a million empty
/// ones.
pub(crate) async fn limit_values(request: Request, next: Next) -> Response {
    let (parts, body) = request.into_parts();
    match to_bytes(body, ZNODE_LIMIT).await {
        Ok(body) if body.len() <= ZNODE_FIELDS_LIMIT || count_values(&body) <= MAX_VALUES => {
            next.run(Request::from_parts(parts, Body::from(body))).await
        }
        _ => problem(&AppError::TooLarge),
    }
}

/// Counts the commas outside of strings.
fn count_values(json: &[u8]) -> usize {
    let mut commas = 0;
    let mut is_in_string = false;
    let mut bytes = json.iter();
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' => drop(bytes.next()),
            b'"' => is_in_string = !is_in_string,
            b',' if !is_in_string => commas += 1,
            _ => {}
        }
    }
    commas
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commas_in_strings_do_not_count() {
        assert_eq!(count_values(br#"["a,\",b", "\\", {"c": ",", "d": 1}]"#), 3);
    }
}
