//! The ensembles that tenants share: their terms, logins and isolation.

use menagerie_model::tenants::{self as model, IsolationFact};
use menagerie_view::tenants::{self as view, format_bytes};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Tenant, TenantQuota, language::messages};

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
