//! What keeps a tenant apart from its neighbours, and what doesn't.

use serde::{Deserialize, Serialize};

use crate::znodes::{Acl, ZnodePath};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum IsolationFact {
    /// Whether every member checks ACLs. `None` if one didn't say.
    Acls(Option<bool>),
    /// On this release of a member, a client can get around ACLs.
    WeakRelease {
        version: String,
    },
    /// Whether every member rejects writes beyond a quota. `None` if one didn't say.
    Quotas(Option<bool>),
    /// The ACLs above the chroot let no client write.
    AncestorsClosed,
    /// The ACL of this znode above the chroot lets some clients write. They aren't named, because they may be neighbours.
    AncestorRestricted {
        path: ZnodePath,
    },
    /// Every client may write to this znode above the chroot, or add and delete its children.
    AncestorOpen {
        path: ZnodePath,
        is_parent: bool,
    },
    /// Whether every client may add quotas.
    QuotaTree {
        is_open: bool,
    },
    SharedResources,
}

impl IsolationFact {
    /// Returns whether it speaks for the isolation, or `None` if that is unknown.
    pub const fn is_protective(&self) -> Option<bool> {
        match self {
            Self::Acls(is_enforced) | Self::Quotas(is_enforced) => *is_enforced,
            Self::AncestorRestricted { .. } => None,
            Self::AncestorsClosed | Self::QuotaTree { is_open: false } => Some(true),
            Self::WeakRelease { .. } | Self::AncestorOpen { .. } | Self::QuotaTree { is_open: true } | Self::SharedResources => Some(false),
        }
    }
}

/// Returns whether every client may change the znode, its children or its ACL.
pub fn is_open_to_writes(acl: &[Acl]) -> bool {
    acl.iter().any(|entry| is_everyone(entry) && allows_changes(entry))
}

pub fn is_everyone(entry: &Acl) -> bool {
    entry.scheme == "world" || (entry.scheme == "ip" && entry.id.ends_with("/0"))
}

pub const fn allows_changes(entry: &Acl) -> bool {
    entry.write || entry.create || entry.delete || entry.admin
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_write_permission_for_everyone_is_open() {
        for (text, is_open) in [
            ("world:anyone:cdrwa", true),
            ("sasl:kafka:cdrwa,world:anyone:r", false),
            ("world:anyone:a", true),
            ("ip:0.0.0.0/0:w", true),
            ("ip:10.0.0.0/8:w", false),
            ("world:anyone:", false),
        ] {
            let acl: Vec<Acl> = text.split(',').map(|entry| entry.parse().unwrap()).collect();
            assert_eq!(is_open_to_writes(&acl), is_open, "{text}");
        }
    }
}
