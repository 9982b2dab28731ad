//! The pages of tenants and of the ensembles that they share.

mod form;

use menagerie_model::{
    EnsembleName, Health, Timestamp,
    actions::security::SecurityChange,
    error::AppError,
    self_service::policy::PolicyDecision,
    tenants::{IsolationFact, Sharing, Tenant, TenantChange, TenantQuota},
    znodes::ZnodePath,
};
use serde::{Deserialize, Serialize};

pub use self::form::{NewTenantForm, SharingForm, TenantAction, TenantChangeForm, format_bytes};
use crate::ensemble::client::Connected;

/// A shared ensemble, as far as a team that may use it knows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offer {
    pub host: EnsembleName,
    /// The namespaces in which the viewer can create a tenant. If any of the cluster's will do, the
    /// list lacks those.
    pub namespaces: Vec<String>,
    pub default_quota: TenantQuota,
    pub max_quota: TenantQuota,
    /// Whether the viewer may choose the chroot.
    pub can_choose_path: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NewTenantPage {
    pub offers: Vec<Offer>,
    pub plan: Option<Result<TenantPlan, AppError>>,
    pub now: Timestamp,
}

/// A change, with what a user should know before it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TenantPlan {
    pub name: EnsembleName,
    pub change: TenantChange,
    pub host: EnsembleName,
    pub chroot: ZnodePath,
    /// As it will be.
    pub quota: TenantQuota,
    /// What is at the chroot now. `None` if it doesn't exist, or that is unknown.
    pub used: Option<TenantQuota>,
    /// Only for a creation.
    pub isolation: Vec<IsolationFact>,
    /// Only for a deletion.
    pub connected: Option<Connected>,
    /// Whether the shared ensemble is gone.
    pub is_orphan: bool,
    pub policy: Option<PolicyDecision>,
}

/// The plan to close a tenant's znodes that others may read or write.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClosingPlan {
    pub znodes: u64,
    pub first: Vec<ZnodePath>,
    /// The number of znodes that stay open, because the tenant may not change their ACLs.
    pub locked: u64,
    /// The clients with ephemeral znodes or watches in the chroot that aren't known to use the
    /// tenant's login.
    pub affected: Connected,
    pub policy: Option<PolicyDecision>,
}

/// The result of a [`ClosingPlan`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Closed {
    pub znodes: u64,
    /// The number of each change, which an undo takes.
    pub changes: Vec<i64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TenantRow {
    pub tenant: Tenant,
    pub health: Health,
    pub used: Option<TenantQuota>,
    pub connect_string: Option<String>,
    /// Whether an older password is still valid.
    pub is_rotating: bool,
}

impl TenantRow {
    /// Returns the change of the shared ensemble that is next in a rotation.
    pub fn rotation_step(&self) -> SecurityChange {
        let user = vec![self.tenant.user.clone()];
        if self.is_rotating {
            SecurityChange { retire: user, ..SecurityChange::default() }
        } else {
            SecurityChange { rotate: user, ..SecurityChange::default() }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TenantPage {
    pub row: TenantRow,
    /// `None` once the shared ensemble is gone.
    pub max_quota: Option<TenantQuota>,
    pub can_resize: bool,
    pub can_delete: bool,
    pub can_close: bool,
    pub administers_host: bool,
    pub plan: Option<Result<TenantPlan, AppError>>,
    pub closing: Option<Result<ClosingPlan, AppError>>,
    pub now: Timestamp,
}

/// An ensemble's terms and tenants, for its administrators.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SharingPage {
    pub host: EnsembleName,
    /// `None` if it was never shared.
    pub sharing: Option<Sharing>,
    /// The unused logins that every member accepts.
    pub ready_logins: u16,
    /// Adds the missing spare logins, removes those of deleted tenants, and isolates the tenants.
    /// `None` if there is nothing to do.
    pub refill: Option<SecurityChange>,
    pub tenants: Vec<TenantRow>,
    /// For a tenant at the default path. Empty if the ensemble can't be read.
    pub isolation: Vec<IsolationFact>,
    pub now: Timestamp,
}
