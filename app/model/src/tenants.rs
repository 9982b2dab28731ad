//! Tenants: chroots on a shared ensemble, each with a user, a quota and a Secret.
//!
//! A tenant is listed as an ensemble of its team's namespace. So roles, policies, backups and the
//! audit apply to it by its name, and its team needs no role on the shared ensemble.

mod frozen;
mod isolation;

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

pub use self::{
    frozen::{freeze_acl, is_frozen, thaw_acl},
    isolation::{
        IsolationFact, allows_changes, is_everyone, is_open_to_any_login, is_open_to_writes,
    },
};
use crate::{
    EnsembleName, Timestamp, Uid, Verb,
    access::Scope,
    name::kind::TENANT_PREFIX,
    znodes::{Acl, ZnodePath},
};

/// The limit on a name without its prefix.
pub const MAX_NAME_LEN: u8 = 40;
/// Each write of a transaction repeats the chroot, which Menagerie doesn't count towards the
/// transaction's size.
pub const MAX_CHROOT_BYTES: u16 = 128;
/// The hex digits at the end of a chroot that Menagerie chooses.
pub const CHROOT_DIGITS: usize = 14;
/// Begins each tenant's SASL user, and is followed by this many hex digits.
pub const USER_PREFIX: &str = "tenant-";
pub const USER_DIGITS: usize = 10;
pub const MAX_SPARE_LOGINS: u16 = 50;
pub const MAX_TEAMS: u16 = 100;

impl EnsembleName {
    /// Returns the full name of a tenant. `name` may have the prefix already.
    pub fn tenant(cluster: &str, namespace: &str, name: &str) -> Self {
        Self::new(
            cluster,
            namespace,
            format!("{TENANT_PREFIX}{}", name.strip_prefix(TENANT_PREFIX).unwrap_or(name)),
        )
    }

    /// Returns the name that a tenant's team has chosen.
    pub fn short_name(&self) -> &str {
        self.name.strip_prefix(TENANT_PREFIX).unwrap_or(&self.name)
    }
}

/// Returns whether a SASL user has the form of those that are made for tenants.
pub fn is_tenant_user(user: &str) -> bool {
    user.strip_prefix(USER_PREFIX).is_some_and(|digits| {
        digits.len() == USER_DIGITS && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
    })
}

/// Returns the parent of the chroots that Menagerie chooses.
pub fn tenants_root() -> ZnodePath {
    ZnodePath::root().child("tenants")
}

/// Returns a tenant's chroot, unless an administrator has chosen another. Neither part of its name
/// can have a dot.
///
/// `random` keeps neighbours from guessing it. The longest names leave room for [`CHROOT_DIGITS`]
/// of that.
pub fn default_chroot(name: &EnsembleName, random: &str) -> ZnodePath {
    tenants_root().child(&format!("{}.{}.{random}", name.namespace, name.short_name()))
}

/// Returns whether Menagerie has chosen this chroot. Those that earlier releases chose have no
/// random part.
pub fn is_default_chroot(name: &EnsembleName, chroot: &str) -> bool {
    let prefix = default_chroot(name, "");
    let is_random = |digits: &str| {
        digits.len() == CHROOT_DIGITS && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
    };
    prefix.as_str().strip_suffix('.') == Some(chroot)
        || chroot.strip_prefix(prefix.as_str()).is_some_and(is_random)
}

/// Returns the name of a tenant's Secret.
pub fn secret_name(name: &EnsembleName) -> String {
    format!("{}-zookeeper", name.short_name())
}

/// Hard limits, or what is used of them. The chroot itself counts as a znode.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TenantQuota {
    pub znodes: u64,
    pub bytes: u64,
}

impl TenantQuota {
    pub const fn fits(self, limit: Self) -> bool {
        self.znodes <= limit.znodes && self.bytes <= limit.bytes
    }
}

/// The terms on which an ensemble takes tenants.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sharing {
    /// Namespaces, or the ensemble's whole cluster. Without any, it takes no new tenants.
    pub teams: Vec<Scope>,
    pub default_quota: TenantQuota,
    pub max_quota: TenantQuota,
    /// The number of unused logins that a refill provides.
    pub spare_logins: u16,
}

impl Sharing {
    pub fn admits(&self, tenant: &EnsembleName) -> bool {
        self.teams.iter().any(|team| team.covers(tenant))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tenant {
    pub name: EnsembleName,
    pub uid: Uid,
    /// The shared ensemble.
    pub host: EnsembleName,
    pub host_uid: Uid,
    pub chroot: ZnodePath,
    /// The SASL user, as ACLs name it.
    pub user: String,
    pub quota: TenantQuota,
    pub stage: TenantStage,
    /// Why the last attempt at a change has failed. Another one follows, unless it was aborted.
    pub failure: Option<TenantFailure>,
    pub created_at: Timestamp,
}

impl Tenant {
    /// Returns the ACL entry that grants the tenant every permission.
    pub fn acl_entry(&self) -> Acl {
        Acl {
            scheme: "sasl".into(),
            id: self.user.clone(),
            read: true,
            write: true,
            create: true,
            delete: true,
            admin: true,
        }
    }

    pub fn is_named_by(&self, entry: &Acl) -> bool {
        entry.scheme == "sasl" && entry.id == self.user
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum TenantStage {
    Creating,
    Ready,
    Deleting,
}

/// The step at which a change of a tenant has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum TenantFailure {
    Znodes,
    /// Someone else has created the chroot first.
    PathTaken,
    Secret,
    Backup,
    /// A user has aborted the creation, or a deletion that can't be taken back.
    Aborted,
}

/// A change that policies decide on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TenantChange {
    /// With a `path`, the tenant takes over what is there.
    Create {
        host: EnsembleName,
        host_uid: Uid,
        path: Option<ZnodePath>,
        quota: TenantQuota,
    },
    Resize {
        quota: TenantQuota,
    },
    /// Saves and deletes the znodes, unless they are left to the administrators of `left_to`, the
    /// shared ensemble.
    Delete {
        left_to: Option<EnsembleName>,
    },
}

impl TenantChange {
    /// Returns the verb that it needs on the tenant.
    pub const fn verb(&self) -> Verb {
        match self {
            Self::Create { .. } => Verb::Create,
            Self::Resize { .. } => Verb::Scale,
            Self::Delete { .. } => Verb::Delete,
        }
    }

    /// Returns the shared ensemble, if only its administrators may make this change.
    pub const fn administered_host(&self) -> Option<&EnsembleName> {
        match self {
            Self::Create { host, path: Some(_), .. } => Some(host),
            Self::Delete { left_to } => left_to.as_ref(),
            Self::Create { .. } | Self::Resize { .. } => None,
        }
    }
}

/// Why a tenant can't be created or changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TenantBlocker {
    /// Only Menagerie's own ensembles can be shared.
    Unsupported,
    /// The action needs members, and a tenant has none.
    NoMembers,
    /// The name is that of an ensemble.
    NotATenant,
    /// The ensemble isn't shared with the namespace, or doesn't exist.
    NotShared,
    NoSpareLogin,
    NameTaken,
    /// The chroot exists, or overlaps with ZooKeeper's own znodes, another tenant or another quota.
    PathTaken,
    AboveMaximum {
        max: TenantQuota,
    },
    /// The znodes exceed the quota already.
    BelowUsage {
        used: TenantQuota,
    },
    /// The namespace has a Secret of that name.
    SecretTaken,
    NoNamespace,
    /// The tenant is being created or deleted.
    WrongStage,
    /// There is no storage for the portable backup that precedes a deletion.
    CannotSave,
    /// The chroot has `/zookeeper`, which no backup holds.
    ReservedZnodes,
    /// The chroot was that of a deleted tenant whose login is still valid.
    EarlierLogin,
    /// The znodes that would be kept include open ones, which the tenant's login would still reach.
    KeepsOpenZnodes,
    /// On the members' release, a client can get around ACLs.
    AclsDontHold {
        version: String,
    },
    /// A step has failed. Its error may tell about the shared ensemble, so only the log has it.
    StepFails {
        failure: TenantFailure,
    },
}

/// The fields of the forms for tenants and sharing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "camelCase")]
#[strum(serialize_all = "camelCase", const_into_str)]
pub enum TenantField {
    SharedEnsemble,
    Znodes,
    Bytes,
    Teams,
    DefaultZnodes,
    DefaultBytes,
    MaxZnodes,
    MaxBytes,
    SpareLogins,
}

/// A finding about a tenant, which tells nothing about its neighbours, or about a shared ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TenantProblem {
    HostGone,
    /// The shared ensemble is stopped, or has no quorum.
    HostDown,
    HostAtRisk,
    HostLostData,
    /// The shared ensemble's health is unknown, or it didn't answer the check.
    Unchecked,
    /// The members don't have the tenant's login, or its chroot is missing or refuses it.
    Refused,
    ChangeFails(TenantFailure),
    /// At least this many znodes let others read or write.
    OpenZnodes {
        count: u64,
    },
    /// The ensemble has logins for tenants, but its members don't keep those apart.
    NotIsolated,
}

impl TenantProblem {
    /// Returns the key of its kind of finding.
    pub const fn kind(self) -> &'static str {
        match self {
            Self::HostGone
            | Self::HostDown
            | Self::HostAtRisk
            | Self::HostLostData
            | Self::Unchecked => "shared_ensemble",
            Self::Refused => "tenant_refused",
            Self::ChangeFails(_) => "tenant_change_fails",
            Self::OpenZnodes { .. } => "open_znodes",
            Self::NotIsolated => "tenants_not_isolated",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_that_share_a_hyphenated_text_get_different_chroots() {
        let chroots = [("shop-eu", "cart"), ("shop", "eu-cart")].map(|(namespace, name)| {
            default_chroot(&EnsembleName::tenant("alpha", namespace, name), "3f")
        });
        assert_eq!(
            chroots.each_ref().map(ZnodePath::as_str),
            ["/tenants/shop-eu.cart.3f", "/tenants/shop.eu-cart.3f"]
        );
    }

    #[test]
    fn full_name_is_a_valid_scope_with_one_prefix() {
        for typed in ["cart", "tenant_cart"] {
            assert_eq!(
                "alpha/shop/tenant_cart".parse(),
                Ok(Scope::Ensemble(EnsembleName::tenant("alpha", "shop", typed)))
            );
        }
    }
}
