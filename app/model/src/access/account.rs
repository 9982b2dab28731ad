//! Accounts and web sessions, as shown on the access pages.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

use super::Binding;
use crate::Timestamp;

/// An account's UUID.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AccountId(pub String);

/// A role binding's UUID.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BindingId(pub String);

/// The kind of an account's holder.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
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
