//! API tokens, each with a scope and an expiry. The secret is shown once and stored as a hash.

use serde::{Deserialize, Serialize};

use super::{AccountId, Binding, OneTimeSecret};
use crate::Timestamp;

/// A token's id: a UUID.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TokenId(pub String);

/// One token in the list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TokenRow {
    pub id: TokenId,
    /// The token's purpose, as described by its owner.
    pub name: String,
    /// The first characters of the secret, to tell tokens apart in configuration files.
    pub hint: String,
    /// The account that owns the token.
    pub account: AccountId,
    pub account_name: String,
    /// The most that the token grants. The account's bindings limit it further.
    pub limit: Binding,
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
    pub revoked_at: Option<Timestamp>,
    /// Time of the last use, to the minute.
    pub last_used_at: Option<Timestamp>,
    /// Client address of the last use.
    pub last_used_origin: Option<String>,
    /// When the token loses permissions unless its owner signs in again. `None` if it has none that only OIDC groups grant.
    #[serde(default)]
    pub group_roles_end_at: Option<Timestamp>,
}

/// The form that creates a token.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct TokenForm {
    /// The token's purpose.
    pub name: String,
    /// The key of a role.
    pub role: String,
    pub scope: String,
    /// Days until expiry, from 1 to 365.
    pub days: String,
    /// The ID of the owning account. Empty for the caller's account.
    pub account: String,
}

/// The viewer's tokens, or all tokens for a global administrator.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TokensPage {
    /// Newest first, at most 200. Expired and revoked tokens stay listed for 30 days.
    pub rows: Vec<TokenRow>,
    /// The service accounts for which a global administrator can also create tokens.
    pub services: Vec<(AccountId, String)>,
    /// Whether the viewer can open the users page.
    pub can_admin: bool,
    /// The viewer's bindings, which a token cannot exceed.
    #[serde(rename = "own")]
    pub bindings: Vec<Binding>,
    /// The scopes to choose from.
    pub scopes: Vec<String>,
    /// The token that was just created.
    #[serde(rename = "fresh")]
    pub new_secret: Option<OneTimeSecret>,
    /// Server time when the page was built.
    pub now: Timestamp,
}
