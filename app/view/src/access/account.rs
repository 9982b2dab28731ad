//! The pages of accounts and their sessions.

use menagerie_model::{
    Timestamp,
    access::{AccountId, AccountRow},
};
use serde::{Deserialize, Serialize};

use super::{email::EmailSettings, one_time_secret::OneTimeSecret};
use crate::checkbox;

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
    pub new_secret: Option<OneTimeSecret>,
    /// The scopes that the form offers.
    pub scopes: Vec<String>,
    /// Whether the viewer is a global administrator, who may add, disable and enable accounts and
    /// end their sessions.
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

/// The query parameters of the viewer's account page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SessionsQuery {
    /// Whether the password was just changed.
    #[serde(with = "checkbox")]
    pub changed: bool,
}

/// The viewer's web sessions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SessionsPage {
    /// Newest first.
    pub rows: Vec<SessionRow>,
    pub account: AccountId,
    /// `None` without a mail server.
    pub email: Option<EmailSettings>,
    /// Whether the viewer may see the users page.
    pub can_admin: bool,
    /// The server's time when the page was built.
    pub now: Timestamp,
}
