//! The facts that guards establish about a shared ensemble and its tenants.

use serde::{Deserialize, Serialize};

use crate::EnsembleName;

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
    /// These logins of deleted tenants still work, and a restore may bring back the znodes that admit them.
    DeletedLoginsReturn {
        logins: Vec<String>,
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
        self.needs_emergency()
    }
}
