//! The caller, role bindings and API tokens.

pub(crate) mod credential;
pub(crate) mod group_rule;
pub(crate) mod user;

use menagerie_model::access::{self, Role, TokenRow, Verb};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// A role within a scope.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000004",
        "role": "operator",
        "scope": "alpha/orders"
    })
)]
pub struct Binding {
    /// The binding's ID; null for a token's limit or a role granted through a group.
    pub id: Option<String>,
    /// The OIDC group that grants the role. Absent if the role is bound directly to the account.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub group: Option<String>,
    /// `viewer`, `editor`, `operator`, `approver`, `admin` or `auditor`.
    #[schema(value_type = String)]
    pub role: Role,
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`.
    #[schema(example = "alpha/orders")]
    pub scope: String,
    /// When the role expires. Absent if it is permanent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, nullable = false, format = DateTime)]
    pub expires_at: Option<Time>,
}

impl From<&access::Binding> for Binding {
    fn from(binding: &access::Binding) -> Self {
        Self {
            id: None,
            group: None,
            role: binding.role,
            scope: binding.scope.to_string(),
            expires_at: None,
        }
    }
}

impl From<&access::TemporaryBinding> for Binding {
    fn from(temporary: &access::TemporaryBinding) -> Self {
        Self { expires_at: Some(temporary.expires_at.into()), ..(&temporary.binding).into() }
    }
}

impl From<access::BindingRow> for Binding {
    fn from(row: access::BindingRow) -> Self {
        let id = row.group.is_none().then_some(row.id.0);
        Self {
            id,
            group: row.group,
            expires_at: row.expires_at.map(Time::from),
            ..(&row.binding).into()
        }
    }
}

/// The caller's identity and permissions.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000003",
        "name": "mei",
        "token": "checkout-ci (mng_x7Qa)",
        "bindings": [{
            "id": "0199c0de-0000-7000-8000-000000000004",
            "role": "operator",
            "scope": "alpha/orders"
        }],
        "limit": {"id": null, "role": "viewer", "scope": "alpha/orders"},
        "verbs": ["view", "znode_read"]
    })
)]
pub struct Me {
    /// The account's ID.
    pub id: String,
    pub name: String,
    /// The name and hint of the token used for this request.
    pub token: Option<String>,
    /// The account's roles.
    pub bindings: Vec<Binding>,
    /// The role and scope that the token is limited to.
    pub limit: Option<Binding>,
    /// The verbs granted in at least one scope.
    #[schema(value_type = Vec<String>, example = json!(["view", "znode_read"]))]
    pub verbs: Vec<Verb>,
}

/// An API token, without its secret.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000005",
        "name": "checkout-ci",
        "hint": "mng_x7Qa",
        "account": "mei",
        "limit": {"id": null, "role": "viewer", "scope": "alpha/orders"},
        "createdAt": "2026-11-25T14:02:17Z",
        "expiresAt": "2026-12-25T14:02:17Z",
        "revokedAt": null,
        "lastUsedAt": null
    })
)]
pub struct Token {
    pub id: String,
    pub name: String,
    /// The first characters of the secret.
    pub hint: String,
    /// The name of the account that owns the token.
    pub account: String,
    pub limit: Binding,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    #[schema(value_type = String, format = DateTime)]
    pub expires_at: Time,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub revoked_at: Option<Time>,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub last_used_at: Option<Time>,
    /// When the token loses the roles that its owner has from groups, unless the owner signs in
    /// again. Absent if it needs none of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, nullable = false)]
    pub group_roles_end_at: Option<Time>,
}

impl From<TokenRow> for Token {
    fn from(row: TokenRow) -> Self {
        Self {
            id: row.id.0,
            name: row.name,
            hint: row.hint,
            account: row.account_name,
            limit: (&row.limit).into(),
            created_at: row.created_at.into(),
            expires_at: row.expires_at.into(),
            revoked_at: row.revoked_at.map(Time::from),
            last_used_at: row.last_used_at.map(Time::from),
            group_roles_end_at: row.group_roles_end_at.map(Time::from),
        }
    }
}

/// A request to create an API token. It requires a web session, because tokens cannot create
/// tokens.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({"name": "checkout-ci", "role": "viewer", "scope": "alpha/orders", "days": 30})
)]
pub struct NewToken {
    #[schema(example = "checkout-ci", min_length = 1, max_length = 100)]
    pub name: String,
    #[schema(example = "viewer")]
    pub role: String,
    #[schema(example = "alpha/orders")]
    pub scope: String,
    /// The lifetime in days, 1 to 365.
    #[schema(example = 30, minimum = 1, maximum = 365)]
    pub days: u16,
    /// The ID of the account that will own the token. Defaults to the caller's.
    #[serde(default)]
    #[schema(nullable = false)]
    pub account: String,
}

/// A secret that is returned only once.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({"id": "0199c0de-0000-7000-8000-000000000005", "secret": "mng_x7QaT4nS0vW1…"})
)]
pub struct Secret {
    /// The ID of the token or account.
    pub id: String,
    /// The token or password; null for a service account, which has no password.
    pub secret: Option<String>,
}
