//! Replaces the digests that an export has hidden with ACL entries that the user gives.

use menagerie_core::error::Result;
use menagerie_model::{
    form_field::{Field, FieldError},
    znodes::{Acl, change::ZnodeInputError},
};
use menagerie_view::znodes::change::acl_text::parse_acl;

use super::{acl_bytes, batch::Record, change::invalid};

/// The maximum total size of the copies of a substitute ACL in one batch of records.
const MAX_SUBSTITUTED_BYTES: usize = 12 << 20;

/// Parses the ACL entries that replace hidden digests. Empty text gives no entries.
pub fn parse_substitute_acl(text: &str) -> Result<Vec<Acl>> {
    let invalid_acl = |error| invalid((Field::Acl, FieldError::Znode(error)));
    let acl = parse_acl(text).map_err(invalid_acl)?;
    // `auth` would expand to the identity of the restoring session.
    if let Some(entry) = acl.iter().find(|entry| entry.scheme == "auth") {
        return Err(invalid_acl(ZnodeInputError::bad_acl_entry(&entry.to_string())));
    }
    if acl.iter().any(Acl::is_masked) {
        Err(invalid_acl(ZnodeInputError::NotADigest))
    } else {
        Ok(acl)
    }
}

/// Replaces hidden digests with `substitute`, and returns the number of records changed.
pub fn substitute_hidden_digests(records: &mut [Record], substitute: &[Acl]) -> Result<u64> {
    let mut hidden: Vec<_> = records
        .iter_mut()
        .filter(|record| !substitute.is_empty() && record.has_hidden_digests())
        .collect();
    let bytes = acl_bytes(substitute) as u64;
    let max = (MAX_SUBSTITUTED_BYTES / hidden.len().max(1)) as u64;
    if bytes > max {
        return Err(invalid((
            Field::Acl,
            FieldError::Znode(ZnodeInputError::TooLong { bytes, max }),
        )));
    }
    for record in &mut hidden {
        record.acl.retain(|entry| !entry.is_masked());
        record.acl.extend_from_slice(substitute);
    }
    Ok(hidden.len() as u64)
}
