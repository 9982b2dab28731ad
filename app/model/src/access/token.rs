//! API tokens, each with a scope and an expiry. The secret is shown once and stored as a hash.

use serde::{Deserialize, Serialize};

use super::{AccountId, Binding};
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
    /// When the token loses permissions unless its owner signs in again. `None` if it has none that
    /// only OIDC groups grant.
    #[serde(default)]
    pub group_roles_end_at: Option<Timestamp>,
}
