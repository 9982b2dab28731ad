//! The facts that guards establish about a shared ensemble and its tenants.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, znodes::ZnodePath};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SharingFact {
    /// The znodes of these tenants are deleted or replaced.
    TenantsAffected {
        tenants: Vec<EnsembleName>,
    },
    /// No backup of these tenants can be promised.
    TenantsUnsaved {
        tenants: Vec<EnsembleName>,
    },
    /// The policies of these tenants refuse the restore.
    RestoreForbidden {
        tenants: Vec<EnsembleName>,
    },
    SaveFailed {
        reason: String,
    },
    /// These logins of deleted tenants still work, and a restore may bring back the znodes that
    /// admit them.
    DeletedLoginsReturn {
        logins: Vec<String>,
    },
    /// The members begin to keep tenants apart.
    Isolates,
    /// On this release, a client can get around ACLs.
    AclsDontHold {
        version: String,
    },
    AclsSkipped,
    /// These clients, by workload or address, aren't known to sign in with SASL.
    ClientsLockedOut {
        clients: Vec<String>,
    },
    /// The first children of the root that are no tenant's. Their clients may not be connected now.
    OtherData {
        paths: Vec<ZnodePath>,
        has_more: bool,
    },
}

impl SharingFact {
    /// Returns the tenants whose protection only an emergency can override.
    pub fn overridden_tenants(&self) -> &[EnsembleName] {
        match self {
            Self::TenantsUnsaved { tenants } | Self::RestoreForbidden { tenants } => tenants,
            _ => &[],
        }
    }

    pub fn needs_emergency(&self) -> bool {
        !self.overridden_tenants().is_empty()
    }

    /// Returns whether the user must have seen it, which the plan's fingerprint proves.
    pub fn needs_review(&self) -> bool {
        self.needs_emergency() || matches!(self, Self::OtherData { .. })
    }
}
