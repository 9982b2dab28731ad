//! Pagination cursors, each bound to a list and its filters.
//!
//! A cursor holds a position and grants no permissions, so a checksum is enough to validate it.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use menagerie_core::error::{Error, Result};
use menagerie_model::error::AppError;
use serde::{Serialize, de::DeserializeOwned};
use sha2::{Digest, Sha256};

/// The checksum's length in bytes.
const CHECKSUM_LEN: usize = 8;

/// Encodes a position in a list with the given filters.
pub(super) fn encode<P: Serialize>(list: &str, filters: &impl Serialize, position: &P) -> String {
    let position = serde_json::to_vec(position).unwrap_or_default();
    URL_SAFE_NO_PAD.encode([&checksum(list, filters, &position)[..], &position].concat())
}

/// Decodes a cursor to its position. Returns `None`, the start of the list, if there is no cursor.
pub(super) fn decode<P: DeserializeOwned>(
    list: &str,
    filters: &impl Serialize,
    cursor: Option<&str>,
) -> Result<Option<P>> {
    let Some(cursor) = cursor else { return Ok(None) };
    let invalid = || Error::new(AppError::BadCursor, "could not read a cursor");
    let bytes = URL_SAFE_NO_PAD.decode(cursor).map_err(|_| invalid())?;
    let (received, position) = bytes.split_at_checked(CHECKSUM_LEN).ok_or_else(invalid)?;
    if received != checksum(list, filters, position) {
        return Err(invalid());
    }
    serde_json::from_slice(position).map(Some).map_err(|_| invalid())
}

/// Excludes a pagination field from the filters' checksum. Used with `skip_serializing_if`, which
/// keeps the field in the OpenAPI document.
pub(super) const fn no_filter<T>(_: &T) -> bool {
    true
}

fn checksum(list: &str, filters: &impl Serialize, position: &[u8]) -> [u8; CHECKSUM_LEN] {
    let mut digest = Sha256::new();
    for part in [list.as_bytes(), &serde_json::to_vec(filters).unwrap_or_default(), position] {
        digest.update((part.len() as u64).to_le_bytes());
        digest.update(part);
    }
    std::array::from_fn(|i| digest.clone().finalize()[i])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cursor_is_bound_to_its_list_and_filters() {
        let cursor = encode("ensembles", &"health=serves", &"alpha");
        let decode = |list, filters, cursor: &str| {
            super::decode::<String>(list, &filters, Some(cursor)).map_err(|error| error.kind)
        };
        assert_eq!(decode("ensembles", "health=serves", &cursor), Ok(Some("alpha".into())));
        assert_eq!(decode("operations", "health=serves", &cursor), Err(AppError::BadCursor));
        assert_eq!(decode("ensembles", "", &cursor), Err(AppError::BadCursor));
        assert_eq!(super::decode::<String>("ensembles", &"", None).unwrap(), None);
    }

    #[test]
    fn tampered_cursor_is_rejected() {
        let cursor = encode("ensembles", &"", &"alpha");
        for i in 0..cursor.len() {
            let mut tampered = cursor.clone().into_bytes();
            tampered[i] = if tampered[i] == b'A' { b'B' } else { b'A' };
            let tampered = String::from_utf8(tampered).unwrap();
            // The last character may carry bits that are not used.
            let is_same =
                URL_SAFE_NO_PAD.decode(&tampered).ok() == URL_SAFE_NO_PAD.decode(&cursor).ok();
            assert!(
                is_same || decode::<String>("ensembles", &"", Some(&tampered)).is_err(),
                "{tampered}"
            );
        }
        for junk in ["", "x", "%%%", "AAAAAAAAAAAAAAAA"] {
            assert!(decode::<String>("ensembles", &"", Some(junk)).is_err(), "{junk}");
        }
    }
}
