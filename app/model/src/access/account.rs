//! Accounts and web sessions, as shown on the access pages.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

use super::{Binding, OneTimeSecret};
use crate::{Timestamp, variants::variants};

/// An account's UUID.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AccountId(pub String);

/// A role binding's UUID.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BindingId(pub String);

/// The kind of an account's holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, EnumString, IntoStaticStr, VariantArray)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum AccountKind {
    /// A user who signs in.
    #[serde(rename = "person")]
    #[strum(serialize = "person")]
    User,
    /// A service account, which has tokens and no password.
    Service,
}

impl AccountKind {
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the key used in the database, forms and responses.
    pub const fn key(self) -> &'static str {
        self.into_str()
    }

    pub fn from_key(key: &str) -> Option<Self> {
        key.parse().ok()
    }
}

/// An account in the list of users.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AccountRow {
    pub id: AccountId,
    pub name: String,
    pub kind: AccountKind,
    /// The account's role bindings. A scoped administrator sees only those within their scope.
    pub bindings: Vec<BindingRow>,
    /// A disabled account can do nothing, but its name stays in the audit log.
    pub disabled_at: Option<Timestamp>,
    /// The time of the last known request by one of its web sessions or tokens.
    pub seen_at: Option<Timestamp>,
    /// The number of active web sessions.
    pub sessions: u32,
    /// The number of active tokens.
    pub tokens: u32,
}

/// A role binding of an account.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BindingRow {
    pub id: BindingId,
    pub binding: Binding,
    /// The OIDC group that the binding comes from. `None` if it was bound directly to the account.
    #[serde(default)]
    pub group: Option<String>,
    /// `None` for a permanent binding.
    #[serde(default)]
    pub expires_at: Option<Timestamp>,
    /// Whether the viewer may remove the binding.
    pub removable: bool,
}

/// The form that adds an account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct AccountForm {
    /// 1 to 100 characters.
    pub name: String,
    /// The key of an [`AccountKind`].
    pub kind: String,
    /// The key of the initial role. Empty for none.
    pub role: String,
    /// The scope of that role.
    pub scope: String,
}

/// The query parameters of the users page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct UsersQuery {
    /// A substring of the name. Empty matches all accounts.
    pub q: String,
    /// The page number, starting at 1.
    pub page: String,
    /// The ID of the account to open, or `new` for the form that adds one.
    pub open: String,
}

/// One page of accounts, sorted by name.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct UsersPage {
    /// At most 50.
    pub rows: Vec<AccountRow>,
    /// The account that [`UsersQuery::open`] selects.
    pub opened: Option<AccountRow>,
    /// Web sessions of the opened account.
    pub sessions: Vec<SessionRow>,
    /// The number of matching accounts on all pages.
    pub matched: u32,
    /// The page number, starting at 1.
    pub page: u32,
    /// The password that was just generated.
    #[serde(rename = "fresh")]
    pub new_secret: Option<OneTimeSecret>,
    /// The scopes that the form offers.
    pub scopes: Vec<String>,
    /// Whether the viewer is a global administrator, who may add, disable and enable accounts and end their sessions.
    pub can_manage: bool,
    /// The server's time when the page was built.
    pub now: Timestamp,
}

/// One web session.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SessionRow {
    /// The SHA-256 of the session ID, in hex. It is enough to end the session, but not to use it.
    pub key: String,
    /// The time of sign-in.
    pub started_at: Timestamp,
    /// The time at which the session expires if it stays idle.
    pub expires_at: Timestamp,
    /// The client address at sign-in.
    pub origin: String,
    /// Whether this is the viewer's current session.
    pub is_own: bool,
}

/// The viewer's web sessions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SessionsPage {
    /// Newest first.
    pub rows: Vec<SessionRow>,
    pub account: AccountId,
    /// Whether the viewer may see the users page.
    pub can_admin: bool,
    /// The server's time when the page was built.
    pub now: Timestamp,
}
