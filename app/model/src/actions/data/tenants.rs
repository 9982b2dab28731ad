//! The creation of a tenant, a change of its quota, its repair and its deletion.

use serde::{Deserialize, Serialize};

use super::DataAction;
use crate::{
    EnsembleName,
    access::{Rights, Verb},
    tenants::{IsolationFact, TenantChange, TenantQuota},
    znodes::ZnodePath,
};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TenantIntent {
    /// `None` for a refresh, which writes again what the tenant should have.
    pub change: Option<TenantChange>,
    /// The quota before the change. An aborted resize returns to it.
    pub earlier_quota: Option<TenantQuota>,
}

impl TenantIntent {
    pub const fn action(&self) -> DataAction {
        match &self.change {
            Some(TenantChange::Create { .. }) => DataAction::CreateTenant,
            Some(TenantChange::Resize { .. }) => DataAction::ResizeTenant,
            Some(TenantChange::Delete { .. }) => DataAction::DeleteTenant,
            None => DataAction::RefreshTenant,
        }
    }

    pub fn steps(&self) -> Vec<TenantStep> {
        use TenantStep::*;
        match &self.change {
            Some(TenantChange::Create { .. }) => vec![WriteZnodes, WriteSecret, SignIn],
            Some(TenantChange::Resize { .. }) | None => vec![WriteZnodes, WriteSecret],
            Some(TenantChange::Delete { left_to: None }) => vec![Save, DeleteZnodes, DeleteSecret],
            Some(TenantChange::Delete { left_to: Some(_) }) => vec![Revoke, DeleteSecret],
        }
    }

    pub(super) fn is_permitted(&self, rights: &Rights, tenant: &EnsembleName) -> bool {
        let Some(change) = &self.change else { return rights.may(Verb::Admin, tenant) };
        rights.may(change.verb(), tenant)
            && change.administered_host().is_none_or(|host| rights.may(Verb::Admin, host))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TenantStep {
    /// Write what the chroot and its quota lack.
    WriteZnodes,
    WriteSecret,
    /// Read the chroot with the tenant's login.
    SignIn,
    /// Lock the clients out, and make a portable backup.
    Save,
    DeleteZnodes,
    /// Take the tenant's permissions out of the znodes that stay.
    Revoke,
    DeleteSecret,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TenantFact {
    Place {
        host: EnsembleName,
        chroot: ZnodePath,
    },
    Quota {
        quota: TenantQuota,
    },
    /// What is at the chroot now.
    Used {
        used: TenantQuota,
    },
    /// The workloads and addresses with a session. Their names are never stored, and are shown only
    /// to those who may list clients.
    Clients {
        count: u64,
        names: Vec<String>,
        is_complete: bool,
    },
    HostGone,
    Isolation(IsolationFact),
}
