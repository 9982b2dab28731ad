//! Size limits of request bodies, for REST and for forms.

use menagerie_model::znode::change::MAX_DATA_BYTES;
use menagerie_service::package::MAX_UPLOAD_BYTES;

/// The default limit in bytes. Only package uploads and znode requests may exceed it.
pub const BODY_LIMIT: usize = 64 * 1024;
/// The limit for a package archive plus the other form fields. Pages pass the archive on encoded as text.
pub const UPLOAD_LIMIT: usize = MAX_UPLOAD_BYTES + MAX_UPLOAD_BYTES / 2;

/// The limit for the largest znode's data as base64, plus the other fields.
pub const ZNODE_LIMIT: usize = MAX_DATA_BYTES + MAX_DATA_BYTES / 2;
/// The limit for znode requests that hold entered text or many records rather than one large value. Parsing multiplies their size.
pub const ZNODE_FIELDS_LIMIT: usize = 3_000_000;

/// Returns the maximum body size in bytes for a request path.
pub fn body_limit(path: &str) -> usize {
    let is_znode = path.contains("/znodes/") || path.starts_with("/api/v1/ensembles/") && path.contains("/znode/");
    if is_znode {
        return ZNODE_LIMIT;
    }
    let is_form = path.starts_with("/packages/") && path.ends_with("/publish");
    let is_rest = path.starts_with("/api/v1/clusters/") && path.ends_with("/packages");
    if is_form || is_rest { UPLOAD_LIMIT } else { BODY_LIMIT }
}
