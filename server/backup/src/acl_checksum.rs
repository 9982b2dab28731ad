//! An ACL, reduced to what tells it from others.

use menagerie_datadir::{RetainedAcl, StoredAcl};
use ring::digest::{SHA256, digest};

/// The start of an ACL's SHA-256. A weaker hash would let a client craft an ACL that a restore
/// takes for another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct AclChecksum([u8; 16]);

impl AclChecksum {
    pub fn of(acl: &StoredAcl) -> Self {
        let mut start = [0; 16];
        start.copy_from_slice(&digest(&SHA256, acl.as_bytes()).as_ref()[..16]);
        Self(start)
    }

    /// Stands in for a znode's unknown ACL with one that opens nothing.
    pub fn or_closed(acl: Option<Self>) -> Self {
        acl.unwrap_or_else(|| Self::of(&StoredAcl::closed()))
    }
}

impl RetainedAcl for AclChecksum {
    fn new(acl: StoredAcl) -> Self {
        Self::of(&acl)
    }
}
