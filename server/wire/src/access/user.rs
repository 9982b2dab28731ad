//! Accounts, passwords and sessions.

use menagerie_model::access::{AccountKind, AccountRow};
use menagerie_view::access::{
    account::SessionRow,
    email::{EmailForm, EmailSettings},
};
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Binding, Time};

/// A user or a service account.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000003",
        "name": "mei",
        "kind": "person",
        "bindings": [{
            "id": "0199c0de-0000-7000-8000-000000000004",
            "role": "operator",
            "scope": "alpha/orders"
        }],
        "disabled": false,
        "seenAt": "2026-11-25T14:02:17Z"
    })
)]
pub struct Account {
    pub id: String,
    pub name: String,
    /// `person` or `service`.
    #[schema(value_type = String)]
    pub kind: AccountKind,
    pub bindings: Vec<Binding>,
    pub disabled: bool,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub seen_at: Option<Time>,
}

impl From<AccountRow> for Account {
    fn from(row: AccountRow) -> Self {
        let bindings = row.bindings.into_iter().map(Binding::from).collect();
        let seen_at = row.seen_at.map(Time::from);
        Self {
            id: row.id.0,
            name: row.name,
            kind: row.kind,
            bindings,
            disabled: row.disabled_at.is_some(),
            seen_at,
        }
    }
}

/// A request to add an account.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({"name": "mei", "kind": "person", "role": "operator", "scope": "alpha/orders"})
)]
pub struct NewAccount {
    #[schema(example = "mei", min_length = 1, max_length = 100)]
    pub name: String,
    /// `person` or `service`.
    #[schema(example = "person")]
    pub kind: String,
    /// The initial role. If omitted, the account has none.
    #[serde(default)]
    #[schema(nullable = false)]
    pub role: String,
    /// The scope of the initial role.
    #[serde(default)]
    #[schema(nullable = false)]
    pub scope: String,
}

/// A user's web session.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "key": "5f1c7a0e",
        "startedAt": "2026-11-25T14:02:17Z",
        "expiresAt": "2026-11-25T15:02:17Z",
        "origin": "10.0.3.7",
        "own": true
    })
)]
pub struct Session {
    /// An identifier for ending the session. It cannot be used to authenticate.
    pub key: String,
    #[schema(value_type = String, format = DateTime)]
    pub started_at: Time,
    /// When the session expires if it stays idle.
    #[schema(value_type = String, format = DateTime)]
    pub expires_at: Time,
    /// The IP address that the user signed in from.
    pub origin: String,
    /// Whether this is the caller's current session.
    pub own: bool,
}

impl From<SessionRow> for Session {
    fn from(row: SessionRow) -> Self {
        let started_at = row.started_at.into();
        let expires_at = row.expires_at.into();
        Self { key: row.key, started_at, expires_at, origin: row.origin, own: row.is_own }
    }
}

/// A request to change the caller's password.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"old": "correct horse", "new": "correct horse battery staple"}))]
pub struct NewPassword {
    #[schema(value_type = String)]
    pub old: SecretString,
    /// 12 to 200 characters.
    #[schema(value_type = String)]
    pub new: SecretString,
}

/// Your e-mail address, and whether you get mail about requests. A response can be sent back
/// unchanged.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"address": "mei@example.com", "enabled": true, "language": "en"}))]
pub struct Email {
    /// An address in an allowed domain. Empty for the one that the OIDC provider reports.
    #[serde(default)]
    pub address: String,
    pub enabled: bool,
    /// `en` (the default) or `zh-Hans`.
    #[serde(default)]
    pub language: String,
    /// Where mail goes; absent if you get none. Ignored in requests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub recipient: Option<String>,
}

impl From<EmailSettings> for Email {
    fn from(settings: EmailSettings) -> Self {
        Self {
            address: settings.typed,
            enabled: settings.is_wanted,
            language: settings.language,
            recipient: settings.recipient,
        }
    }
}

impl From<Email> for EmailForm {
    fn from(email: Email) -> Self {
        Self { address: email.address, wanted: email.enabled, language: email.language }
    }
}

/// A request to bind a role.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"role": "operator", "scope": "alpha/orders"}))]
pub struct NewBinding {
    #[schema(example = "operator")]
    pub role: String,
    #[schema(example = "alpha/orders")]
    pub scope: String,
    /// How long the role lasts, from `1m` to `365d`. If omitted, it is permanent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = "2h")]
    pub duration: Option<String>,
}

/// A request for a temporary role for the caller.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "role": "editor",
        "scope": "alpha/orders:/config",
        "duration": "2h",
        "reason": "Fix the feature flag"
    })
)]
pub struct NewRoleRequest {
    #[schema(example = "editor")]
    pub role: String,
    #[schema(example = "alpha/orders:/config")]
    pub scope: String,
    /// How long the role lasts after its approval, from `1m` to `365d`.
    #[schema(example = "2h")]
    pub duration: String,
    /// Why the role is needed.
    #[schema(min_length = 1)]
    pub reason: String,
}
