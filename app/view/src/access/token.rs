//! The page of API tokens.

use menagerie_model::{
    Timestamp,
    access::{AccountId, Binding, TokenRow},
};
use serde::{Deserialize, Serialize};

use super::one_time_secret::OneTimeSecret;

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
    pub bindings: Vec<Binding>,
    /// The scopes to choose from.
    pub scopes: Vec<String>,
    /// The token that was just created.
    pub new_secret: Option<OneTimeSecret>,
    /// Server time when the page was built.
    pub now: Timestamp,
}
