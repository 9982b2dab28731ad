//! What keeps a tenant apart from its neighbours, and what doesn't.

use serde::{Deserialize, Serialize};

use super::{Tenant, is_tenant_user};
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
    /// The ACL of this znode above the chroot lets some clients write. They aren't named, because
    /// they may be neighbours.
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
            Self::WeakRelease { .. }
            | Self::AncestorOpen { .. }
            | Self::QuotaTree { is_open: true }
            | Self::SharedResources => Some(false),
        }
    }
}

impl Tenant {
    pub fn is_open_to_others(&self, acl: &[Acl]) -> bool {
        acl.iter().any(|entry| self.admits_others(entry))
    }

    /// Returns the ACL without the entries that admit others. The tenant gets what its own clients
    /// may have had through those.
    pub fn close(&self, acl: &[Acl]) -> Vec<Acl> {
        let used: Vec<&Acl> =
            acl.iter().filter(|entry| self.is_named_by(entry) || is_anonymous(entry)).collect();
        let own = Acl {
            read: used.iter().any(|entry| entry.read),
            write: used.iter().any(|entry| entry.write),
            create: used.iter().any(|entry| entry.create),
            delete: used.iter().any(|entry| entry.delete),
            admin: used.iter().any(|entry| entry.admin),
            ..self.acl_entry()
        };
        let kept =
            acl.iter().filter(|entry| !self.admits_others(entry) && !self.is_named_by(entry));
        [own].into_iter().chain(kept.cloned()).collect()
    }

    /// Digests, certificates and ordinary users don't count, because the team has chosen each of
    /// them.
    fn admits_others(&self, entry: &Acl) -> bool {
        let is_neighbour =
            entry.scheme == "sasl" && is_tenant_user(&entry.id) && !self.is_named_by(entry);
        (is_anonymous(entry) || is_neighbour) && allows_anything(entry)
    }
}

const fn allows_anything(entry: &Acl) -> bool {
    entry.read || allows_changes(entry)
}

/// An address says nothing about a team, because pods come and go.
fn is_anonymous(entry: &Acl) -> bool {
    entry.scheme == "world" || entry.scheme == "ip"
}

/// Returns whether a client may have a permission whatever its login is.
pub fn is_open_to_any_login(acl: &[Acl]) -> bool {
    acl.iter().any(|entry| is_anonymous(entry) && allows_anything(entry))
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
    use crate::{
        EnsembleName, Timestamp,
        tenants::{TenantQuota, TenantStage},
    };

    #[test]
    fn closing_removes_others_and_keeps_what_the_team_could_do() {
        let name = EnsembleName::tenant("alpha", "shop", "cart");
        let tenant = Tenant {
            host: name.clone(),
            name,
            uid: "t".into(),
            host_uid: "u".into(),
            chroot: ZnodePath::root(),
            user: "tenant-0000000001".into(),
            quota: TenantQuota::default(),
            stage: TenantStage::Ready,
            failure: None,
            created_at: Timestamp::from_ms(0),
        };
        let parse = |text: &str| -> Vec<Acl> {
            text.split(',').map(|entry| entry.parse().unwrap()).collect()
        };
        for (open, closed) in [
            ("world:anyone:cdrwa", "sasl:tenant-0000000001:cdrwa"),
            ("sasl:tenant-0000000001:cdrwa,world:anyone:r", "sasl:tenant-0000000001:cdrwa"),
            ("ip:10.0.0.0/8:r,digest:ann:hash:a", "sasl:tenant-0000000001:r,digest:ann:hash:a"),
            (
                "sasl:tenant-0000000001:ra,sasl:tenant-0000000002:w,sasl:app:r",
                "sasl:tenant-0000000001:ra,sasl:app:r",
            ),
        ] {
            assert_eq!(tenant.close(&parse(open)), parse(closed));
            assert!(
                tenant.is_open_to_others(&parse(open)) && !tenant.is_open_to_others(&parse(closed)),
                "{open}"
            );
        }
    }

    #[test]
    fn permission_for_everyone_or_an_address_is_open_to_any_login() {
        for (text, is_open) in [
            ("world:anyone:r", true),
            ("ip:10.0.0.0/8:w", true),
            ("ip:10.0.0.1:", false),
            ("sasl:app:cdrwa", false),
        ] {
            assert_eq!(is_open_to_any_login(&[text.parse().unwrap()]), is_open, "{text}");
        }
    }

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
