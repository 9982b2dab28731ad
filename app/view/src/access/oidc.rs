//! The page of single sign-on.

use menagerie_model::{
    Timestamp,
    access::{GroupRule, OidcUser},
};
use serde::{Deserialize, Serialize};

/// The identity provider's configuration and last known state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Provider {
    /// The issuer URL.
    pub issuer: String,
    /// The claim that groups are read from.
    pub groups_claim: String,
    /// The error from the last attempt to use the provider, if it failed.
    pub failure: Option<String>,
}

/// The form that adds a group rule.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct GroupRuleForm {
    /// A group's name, or [`ANY_GROUP`].
    pub group: String,
    /// A role's key.
    pub role: String,
    pub scope: String,
}

/// The query parameters of the OIDC page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct OidcQuery {
    /// A substring of a user's name or group. Empty matches all users.
    pub q: String,
}

/// The data of the OIDC page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OidcPage {
    /// `None` if no provider is configured.
    pub provider: Option<Provider>,
    /// The rules within the viewer's scope, sorted by group.
    pub rules: Vec<GroupRule>,
    /// At most 50, most recent first. Empty for a scoped administrator, because claims are personal
    /// data.
    pub users: Vec<OidcUser>,
    /// The total number of matching users.
    pub matched: u32,
    /// The scopes that the form offers.
    pub scopes: Vec<String>,
    /// Whether the viewer is a global administrator.
    pub can_manage: bool,
    /// The server's time when the page was built.
    pub now: Timestamp,
}
