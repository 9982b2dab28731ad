//! Tenants, and the ensembles that they share.

use menagerie_model::{
    ensemble::{finding::Finding, health::Health},
    tenants::{self as model, IsolationFact, TenantProblem, TenantStage, secret_name},
};
use menagerie_view::tenants::{self as view, format_bytes};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{ConnectedClients, PolicyDecision, language::messages};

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

/// One thing that keeps tenants apart, or doesn't.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"outcome": "warns", "message": "Quotas aren't enforced."}))]
pub struct IsolationCheck {
    /// `passes`, `warns` or `unknown`.
    #[schema(value_type = String)]
    pub outcome: IsolationOutcome,
    pub message: String,
}

/// Whether something keeps tenants apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum IsolationOutcome {
    Passes,
    Warns,
    Unknown,
}

impl From<&IsolationFact> for IsolationCheck {
    fn from(fact: &IsolationFact) -> Self {
        let outcome = match fact.is_protective() {
            Some(true) => IsolationOutcome::Passes,
            Some(false) => IsolationOutcome::Warns,
            None => IsolationOutcome::Unknown,
        };
        Self { outcome, message: (messages().tenants.isolation_fact)(fact).join(" ") }
    }
}

/// An ensemble on which the caller can create a tenant.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "ensemble": "alpha/platform/zk",
        "namespaces": ["shop"],
        "defaultQuota": {"znodes": 10_000, "bytes": "16Mi"},
        "maxQuota": {"znodes": 100_000, "bytes": "128Mi"}
    })
)]
pub struct SharedEnsemble {
    pub ensemble: String,
    /// Where the caller can do so. If any of the cluster's namespaces will do, the list lacks
    /// those.
    pub namespaces: Vec<String>,
    pub default_quota: TenantQuota,
    pub max_quota: TenantQuota,
}

impl From<view::Offer> for SharedEnsemble {
    fn from(offer: view::Offer) -> Self {
        Self {
            ensemble: offer.host.to_string(),
            namespaces: offer.namespaces,
            default_quota: offer.default_quota.into(),
            max_quota: offer.max_quota.into(),
        }
    }
}

/// The terms on which an ensemble takes tenants. An absent number gets its default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"teams": ["shop", "billing"], "maxBytes": "64Mi", "spareLogins": 10}))]
pub struct SharingTerms {
    /// Namespaces of its cluster, or `*` for all. Without any, it takes no new tenants.
    pub teams: Vec<String>,
    pub default_znodes: Option<u64>,
    /// A Kubernetes quantity, like `maxBytes`.
    pub default_bytes: Option<String>,
    pub max_znodes: Option<u64>,
    pub max_bytes: Option<String>,
    /// The number of unused logins that a refill provides.
    pub spare_logins: Option<u16>,
}

impl From<model::Sharing> for SharingTerms {
    fn from(sharing: model::Sharing) -> Self {
        Self {
            teams: sharing
                .teams
                .iter()
                .map(|team| team.parts()[1].unwrap_or("*").to_owned())
                .collect(),
            default_znodes: Some(sharing.default_quota.znodes),
            default_bytes: Some(format_bytes(sharing.default_quota.bytes)),
            max_znodes: Some(sharing.max_quota.znodes),
            max_bytes: Some(format_bytes(sharing.max_quota.bytes)),
            spare_logins: Some(sharing.spare_logins),
        }
    }
}

/// An ensemble's terms, spare logins and tenants.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "terms": {"teams": ["shop"]},
        "readyLogins": 9,
        "addUsers": ["tenant-3f9a1c07be"],
        "removeUsers": [],
        "needsIsolation": false,
        "tenants": [],
        "isolation": []
    })
)]
pub struct Sharing {
    /// Null if it was never shared.
    pub terms: Option<SharingTerms>,
    /// The unused logins that every member accepts. Each new tenant takes one.
    pub ready_logins: u16,
    /// To refill the logins, pass this and `removeUsers` to `POST …/security`.
    pub add_users: Vec<String>,
    /// The logins of deleted tenants.
    pub remove_users: Vec<String>,
    /// Whether the members don't keep tenants apart yet. A change of security with `addUsers`, or
    /// with `requireSasl`, makes them do so.
    pub needs_isolation: bool,
    pub tenants: Vec<Tenant>,
    pub isolation: Vec<IsolationCheck>,
}

impl From<view::SharingPage> for Sharing {
    fn from(page: view::SharingPage) -> Self {
        let refill = page.refill.unwrap_or_default();
        Self {
            terms: page.sharing.map(Into::into),
            ready_logins: page.ready_logins,
            add_users: refill.add_users,
            remove_users: refill.remove_users,
            needs_isolation: refill.requires_sasl.is_some(),
            tenants: page.tenants.into_iter().map(Into::into).collect(),
            isolation: page.isolation.iter().map(Into::into).collect(),
        }
    }
}
