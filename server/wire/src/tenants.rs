//! Tenants, and changes to them.

pub(crate) mod sharing;

use menagerie_model::{
    ensemble::{finding::Finding, health::Health},
    tenants::{self as model, TenantProblem, TenantStage, secret_name},
};
use menagerie_view::tenants::{self as view, format_bytes};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{ConnectedClients, IsolationCheck, PolicyDecision, language::messages};

/// The hard limits of a tenant. Its chroot counts as a znode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"znodes": 10_000, "bytes": "16Mi"}))]
pub struct TenantQuota {
    pub znodes: u64,
    /// A Kubernetes quantity.
    pub bytes: String,
}

impl From<model::TenantQuota> for TenantQuota {
    fn from(quota: model::TenantQuota) -> Self {
        Self { znodes: quota.znodes, bytes: format_bytes(quota.bytes) }
    }
}

/// What counts against a tenant's quota.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"znodes": 412, "bytes": 88_301}))]
pub struct TenantUsage {
    pub znodes: u64,
    pub bytes: u64,
}

impl From<model::TenantQuota> for TenantUsage {
    fn from(model::TenantQuota { znodes, bytes }: model::TenantQuota) -> Self {
        Self { znodes, bytes }
    }
}

/// A chroot on a shared ensemble, with its own user, quota and Secret.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "ensemble": "alpha/shop/tenant_cart",
        "sharedEnsemble": "alpha/platform/zk",
        "chroot": "/tenants/shop.cart.5d41402abc4b2a",
        "user": "tenant-3f9a1c07be",
        "secret": "cart-zookeeper",
        "connectString": "zk-client.platform.svc:2181/tenants/shop.cart.5d41402abc4b2a",
        "stage": "ready",
        "failure": null,
        "health": "serves",
        "quota": {"znodes": 10_000, "bytes": "16Mi"},
        "used": {"znodes": 1, "bytes": 0},
        "rotating": false
    })
)]
pub struct Tenant {
    /// Its full name. The endpoints for an ensemble's znodes, clients, backups and history take it.
    pub ensemble: String,
    pub shared_ensemble: String,
    pub chroot: String,
    /// Its SASL user, as ACLs and the shared ensemble's security name it.
    pub user: String,
    /// In the tenant's namespace.
    pub secret: String,
    pub connect_string: Option<String>,
    /// `creating`, `ready` or `deleting`.
    #[schema(value_type = String)]
    pub stage: TenantStage,
    /// Why the last attempt at a change has failed. Another one follows.
    pub failure: Option<String>,
    #[schema(value_type = String)]
    pub health: Health,
    pub quota: TenantQuota,
    pub used: Option<TenantUsage>,
    /// Whether an older password is still valid.
    pub rotating: bool,
}

impl From<view::TenantRow> for Tenant {
    fn from(
        view::TenantRow { tenant, health, used, connect_string, is_rotating }: view::TenantRow,
    ) -> Self {
        let describe = |failure| {
            (messages().finding.fact)(
                &Finding::Tenant { problem: TenantProblem::ChangeFails(failure) },
                tenant.created_at,
            )
        };
        Self {
            ensemble: tenant.name.to_string(),
            shared_ensemble: tenant.host.to_string(),
            secret: secret_name(&tenant.name),
            connect_string,
            stage: tenant.stage,
            failure: tenant.failure.map(describe),
            health,
            quota: tenant.quota.into(),
            used: used.map(Into::into),
            rotating: is_rotating,
            chroot: tenant.chroot.into(),
            user: tenant.user,
        }
    }
}

/// A tenant to create.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({
        "sharedEnsemble": "alpha/platform/zk",
        "namespace": "shop",
        "name": "cart",
        "reason": "Locks for the cart"
    })
)]
pub struct NewTenant {
    /// `cluster/namespace/name`.
    pub shared_ensemble: String,
    /// The team's namespace in that cluster.
    pub namespace: String,
    /// An RFC 1123 label of up to 40 characters. The tenant's full name has `tenant_` before it.
    pub name: String,
    /// The shared ensemble's default if absent, like `bytes`.
    pub znodes: Option<u64>,
    /// A Kubernetes quantity.
    pub bytes: Option<String>,
    /// The chroot. Only an administrator of the shared ensemble may choose it. If it exists, its
    /// znodes become the tenant's.
    pub path: Option<String>,
    /// For the audit log. A dry run needs none.
    #[serde(default)]
    pub reason: String,
}

/// A tenant's new quota. An absent limit stays as it is.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"bytes": "64Mi", "reason": "More partitions"}))]
pub struct ResizeTenant {
    pub znodes: Option<u64>,
    /// A Kubernetes quantity.
    pub bytes: Option<String>,
    /// For the audit log. A dry run needs none.
    #[serde(default)]
    pub reason: String,
}

/// The deletion of a tenant.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"reason": "The cart is retired"}))]
pub struct DeleteTenant {
    /// Whether to leave the znodes and the quota. Only an administrator of the shared ensemble may.
    #[serde(default)]
    pub keep_znodes: bool,
    /// For the audit log. A dry run needs none.
    #[serde(default)]
    pub reason: String,
}

/// The closing of a tenant's open znodes.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"reason": "Only the cart needs these"}))]
pub struct CloseZnodes {
    /// For the audit log. A dry run needs none.
    #[serde(default)]
    pub reason: String,
}

/// The result of closing a tenant's open znodes, or of its dry run.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "effect": "There is nothing to close.",
        "znodes": 0,
        "paths": [],
        "locked": 0,
        "affected": {"names": [], "complete": true},
        "policy": null,
        "changes": []
    })
)]
pub struct ZnodesClosed {
    /// What the change does.
    pub effect: String,
    /// The number of znodes that it closes.
    pub znodes: u64,
    /// The first open znodes.
    pub paths: Vec<String>,
    /// The number of further open znodes, whose ACLs the tenant may not change.
    pub locked: u64,
    /// The clients with ephemeral znodes or watches in the chroot that aren't known to use the
    /// tenant's login.
    pub affected: ConnectedClients,
    pub policy: Option<PolicyDecision>,
    /// The numbers by which the changes can be undone. Empty in a dry run.
    pub changes: Vec<i64>,
}

impl From<view::ClosingPlan> for ZnodesClosed {
    fn from(plan: view::ClosingPlan) -> Self {
        Self {
            effect: (messages().tenants.closing_effect)(&plan),
            znodes: plan.znodes,
            paths: plan.first.into_iter().map(Into::into).collect(),
            locked: plan.locked,
            affected: plan.affected.into(),
            policy: plan.policy.map(Into::into),
            changes: Vec::new(),
        }
    }
}

/// The result of a tenant's change, or of its dry run.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "ensemble": "alpha/shop/tenant_cart",
        "chroot": "/tenants/shop.cart.5d41402abc4b2a",
        "effect": "The new limits apply at once.",
        "quota": {"znodes": 10_000, "bytes": "64Mi"},
        "used": null,
        "isolation": [],
        "connected": null,
        "policy": null,
        "tenant": null
    })
)]
pub struct TenantChange {
    pub ensemble: String,
    pub chroot: String,
    /// What the change does.
    pub effect: String,
    pub quota: TenantQuota,
    /// What was at the chroot before.
    pub used: Option<TenantUsage>,
    /// Only for a creation.
    pub isolation: Vec<IsolationCheck>,
    /// Only for a deletion.
    pub connected: Option<ConnectedClients>,
    pub policy: Option<PolicyDecision>,
    /// The tenant afterwards. Null in a dry run, and once it is deleted. A change that takes over
    /// 10 s goes on in the background.
    pub tenant: Option<Tenant>,
}

impl From<view::TenantPlan> for TenantChange {
    fn from(plan: view::TenantPlan) -> Self {
        Self {
            effect: (messages().tenants.planned_effect)(&plan).into(),
            ensemble: plan.name.to_string(),
            chroot: plan.chroot.into(),
            quota: plan.quota.into(),
            used: plan.used.map(Into::into),
            isolation: plan.isolation.iter().map(Into::into).collect(),
            connected: plan.connected.map(Into::into),
            policy: plan.policy.map(Into::into),
            tenant: None,
        }
    }
}
