//! Messages of the pages that share an ensemble, and that create and change tenants.

use menagerie_model::tenants::{IsolationFact, TenantChange, TenantField, TenantQuota};
use menagerie_view::tenants::{ClosingPlan, TenantPlan};

use crate::Explained;

pub struct TenantMessages {
    pub own_ensemble: &'static str,
    pub new_tenant: &'static str,
    pub intro: &'static str,
    pub no_offer: Explained,
    pub field: fn(TenantField) -> &'static str,
    pub namespace: &'static str,
    pub namespace_hint: &'static str,
    pub name: &'static str,
    pub name_hint: &'static str,
    /// Takes the default and the maximum.
    pub default_hint: fn(&str, &str) -> String,
    pub defaults_vary: &'static str,
    pub max_hint: fn(&str) -> String,
    pub path: &'static str,
    pub path_hint: &'static str,
    /// Names a change, also on its button.
    pub title: fn(&TenantChange) -> &'static str,
    pub effect: fn(&TenantChange) -> &'static str,
    /// Like `effect`, with what only the plan knows.
    pub planned_effect: fn(&TenantPlan) -> &'static str,
    pub existing: &'static str,
    pub quota: fn(TenantQuota) -> String,
    pub isolation: &'static str,
    pub isolation_fact: fn(&IsolationFact) -> Explained<String>,
    pub not_isolated: Explained,
    pub still_connected: &'static str,
    pub resize: &'static str,
    pub review_quota: &'static str,
    pub review_deletion: &'static str,
    pub password: &'static str,
    /// Each takes whether two passwords are valid.
    pub rotation: fn(bool) -> &'static str,
    pub rotation_step: fn(bool) -> &'static str,
    pub ask_to_rotate: &'static str,
    pub delete: &'static str,
    pub delete_hint: &'static str,
    pub keep_znodes: &'static str,
    pub open_znodes: &'static str,
    pub open_znodes_hint: &'static str,
    pub review_closing: &'static str,
    pub closing_effect: fn(&ClosingPlan) -> String,
    pub affected: &'static str,
    pub close: &'static str,
    pub sharing: &'static str,
    pub sharing_intro: &'static str,
    pub open_sharing: &'static str,
    pub terms: &'static str,
    pub teams_hint: &'static str,
    pub spare_hint: &'static str,
    pub save: fn(bool) -> &'static str,
    /// Takes the numbers of logins that are ready, to add, and to remove.
    pub logins: fn(u64, u64, u64) -> Explained<String>,
    pub refill: &'static str,
    pub tenants: &'static str,
    pub no_tenants: &'static str,
    pub create: &'static str,
}
