//! Handles ACLs whose digests are masked for the user who edits them.

use menagerie_model::znodes::{Acl, ZnodePath, change::ZnodeBlocker};

use super::ZnodeAccessError;

/// Returns the ACL, or fails if it contains a masked digest.
pub fn require_unmasked(path: &ZnodePath, acl: Vec<Acl>) -> Result<Vec<Acl>, ZnodeAccessError> {
    if acl.iter().any(Acl::is_masked) {
        Err(ZnodeAccessError::blocked(path, ZnodeBlocker::HiddenAcl))
    } else {
        Ok(acl)
    }
}

/// Puts the current digests back in place of their masks.
///
/// A user may have several, while a password is rotated. Each is used once: first by an entry with
/// its permissions, then in order.
pub fn unmask(
    path: &ZnodePath,
    submitted: &[Acl],
    mut existing: Vec<Acl>,
) -> Result<Vec<Acl>, ZnodeAccessError> {
    existing.retain(|entry| entry.scheme == "digest" && !entry.is_masked());
    let mut acl = submitted.to_vec();
    for needs_same_permissions in [true, false] {
        for entry in acl.iter_mut().filter(|entry| entry.is_masked()) {
            let is_match = |current: &Acl| {
                let masked = current.clone().masked();
                if needs_same_permissions { masked == *entry } else { masked.id == entry.id }
            };
            if let Some(index) = existing.iter().position(is_match) {
                entry.id = existing.remove(index).id;
            }
        }
    }
    require_unmasked(path, acl)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn path(text: &str) -> ZnodePath {
        ZnodePath::parse(text).unwrap()
    }

    #[test]
    fn unmask_restores_known_digest_and_rejects_unknown() {
        let acl = |text: &str| vec![text.parse::<Acl>().unwrap()];
        assert_eq!(
            unmask(&path("/a"), &acl("digest:ann:x:r"), acl("digest:ann:hash:rw")).unwrap(),
            acl("digest:ann:hash:r")
        );
        assert!(unmask(&path("/a"), &acl("digest:bob:x:r"), acl("digest:ann:hash:rw")).is_err());
        assert!(unmask(&path("/a"), &acl("digest:ann:x:r"), acl("digest:ann:x:rw")).is_err());
    }

    #[test]
    fn unmask_keeps_both_digests_of_one_user() {
        let acl = |entries: &[&str]| {
            entries.iter().map(|entry| entry.parse().unwrap()).collect::<Vec<Acl>>()
        };
        let existing = acl(&["digest:ann:old:r", "digest:ann:new:rw"]);
        assert_eq!(
            unmask(&path("/a"), &acl(&["digest:ann:x:r", "digest:ann:x:rw"]), existing.clone())
                .unwrap(),
            existing
        );
        assert_eq!(
            unmask(&path("/a"), &acl(&["digest:ann:x:rw"]), existing).unwrap(),
            acl(&["digest:ann:new:rw"])
        );
    }
}
