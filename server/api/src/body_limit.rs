//! Size limits of request bodies, for REST and for forms.

use menagerie_model::znode::change::MOST_BYTES;
use menagerie_service::package::UPLOAD;

/// No form of this panel is larger, but for one.
pub const BODY_LIMIT: usize = 64 * 1024;
/// An archive with the fields around it; between pages it travels as text.
pub const UPLOAD_LIMIT: usize = UPLOAD + UPLOAD / 2;

/// The data of the largest znode as base64, with the fields around it.
pub const ZNODE_LIMIT: usize = MOST_BYTES + MOST_BYTES / 2;
/// Requests about znodes without one large piece of data: typed text, or many records. Parsed, they take many times their size.
pub const ZNODE_FIELDS_LIMIT: usize = 3_000_000;

/// How long the body of a request to an address may be.
pub fn body_limit(path: &str) -> usize {
    let is_znode = path.contains("/znodes/") || path.starts_with("/api/v1/ensembles/") && path.contains("/znode/");
    if is_znode {
        return ZNODE_LIMIT;
    }
    let is_form = path.starts_with("/packages/") && path.ends_with("/publish");
    let is_rest = path.starts_with("/api/v1/clusters/") && path.ends_with("/packages");
    if is_form || is_rest { UPLOAD_LIMIT } else { BODY_LIMIT }
}
