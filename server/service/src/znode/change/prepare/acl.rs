//! Handles ACLs whose digests are masked for the user who edits them.

use menagerie_model::znode::{Acl, ZnodePath, change::ZnodeObstacle};

use super::Trouble;

/// Returns the ACL, or fails if it contains a masked digest.
pub fn whole(path: &ZnodePath, acl: Vec<Acl>) -> Result<Vec<Acl>, Trouble> {
    if acl.iter().any(Acl::is_masked) { Err(Trouble::blocked(path, ZnodeObstacle::HiddenAcl)) } else { Ok(acl) }
}

/// Puts the current digests back in place of their masks.
///
/// A user may have several, while a password is rotated. Each is used once: first by an entry with its permissions, then in order.
pub fn unmasked(path: &ZnodePath, typed: &[Acl], mut now: Vec<Acl>) -> Result<Vec<Acl>, Trouble> {
    now.retain(|entry| entry.scheme == "digest" && !entry.is_masked());
    let mut acl = typed.to_vec();
    for needs_same_permissions in [true, false] {
        for entry in acl.iter_mut().filter(|entry| entry.is_masked()) {
            let is_meant = |current: &Acl| {
                let shown = current.clone().masked();
                if needs_same_permissions { shown == *entry } else { shown.id == entry.id }
            };
            if let Some(index) = now.iter().position(is_meant) {
                entry.id = now.remove(index).id;
            }
        }
    }
    whole(path, acl)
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
        assert_eq!(unmasked(&path("/a"), &acl("digest:ann:x:r"), acl("digest:ann:hash:rw")).unwrap(), acl("digest:ann:hash:r"));
        assert!(unmasked(&path("/a"), &acl("digest:bob:x:r"), acl("digest:ann:hash:rw")).is_err());
        assert!(unmasked(&path("/a"), &acl("digest:ann:x:r"), acl("digest:ann:x:rw")).is_err());
    }

    #[test]
    fn unmask_keeps_both_digests_of_one_user() {
        let acl = |entries: &[&str]| entries.iter().map(|entry| entry.parse().unwrap()).collect::<Vec<Acl>>();
        let now = acl(&["digest:ann:old:r", "digest:ann:new:rw"]);
        assert_eq!(unmasked(&path("/a"), &acl(&["digest:ann:x:r", "digest:ann:x:rw"]), now.clone()).unwrap(), now);
        assert_eq!(unmasked(&path("/a"), &acl(&["digest:ann:x:rw"]), now).unwrap(), acl(&["digest:ann:new:rw"]));
    }
}
