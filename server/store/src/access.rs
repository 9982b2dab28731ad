//! Accounts, role bindings and tokens: loading the access cache, paged lists, and changes. Each
//! change is one transaction with its audit rows.

pub(crate) mod account;
pub(crate) mod attempt;
mod cache;
mod change;
mod control;
pub(crate) mod credential;
pub(crate) mod email;
mod group_rule;
mod insert;
mod list;
pub(crate) mod oidc;
pub(crate) mod session;
mod temporary;
mod tokens;

pub(crate) use change::apply_change;
use menagerie_model::{
    Timestamp,
    access::{AccountKind, Binding, Role, Scope, TemporaryBinding},
    znodes::ZnodePath,
};
use sqlx::types::Uuid;

use super::{Error, Result, Store};
pub(crate) use temporary::grant_requested_role;
pub use tokens::GroupMember;

/// A change to accounts or permissions.
#[derive(Clone, Debug)]
pub enum AccessChange {
    /// Creates an account, optionally with its first binding. A user has a password hash, and a
    /// service account has none.
    AddAccount {
        id: Uuid,
        name: String,
        kind: AccountKind,
        password_hash: Option<String>,
        binding: Option<Binding>,
        /// The account that is shown the password. `None` in the terminal.
        created_by: Option<Uuid>,
    },
    /// Sets a new password and ends all of the account's sessions.
    SetPassword {
        account: Uuid,
        password_hash: String,
        /// `None` if the password stays the same, and so is known to the same people.
        set_by: Option<Uuid>,
    },
    /// Disables an account and ends its sessions.
    Disable {
        account: Uuid,
    },
    /// Re-enables an account with its previous permissions.
    Enable {
        account: Uuid,
    },
    /// Grants a role within a scope.
    Bind {
        id: Uuid,
        account: Uuid,
        binding: Binding,
    },
    /// Grants a role for a time, whatever other bindings the account has.
    BindTemporarily {
        id: Uuid,
        account: Uuid,
        temporary: TemporaryBinding,
    },
    /// Removes a permanent or temporary binding.
    Unbind {
        id: Uuid,
    },
    /// Ends one web session of an account.
    EndSession {
        account: Uuid,
        key: [u8; 32],
    },
    CreateToken(NewToken),
    /// Revokes a token immediately.
    RevokeToken {
        id: Uuid,
    },
    /// Adds a rule that grants a role to the members of an OIDC group. The rule starts disabled.
    AddRule {
        id: Uuid,
        group: String,
        binding: Binding,
    },
    /// Enables or disables a group rule.
    SetRuleEnabled {
        id: Uuid,
        is_enabled: bool,
    },
    /// Removes a group rule.
    RemoveRule {
        id: Uuid,
    },
}

/// A token to store.
#[derive(Clone, Debug)]
pub struct NewToken {
    pub id: Uuid,
    /// The account that owns the token.
    pub account: Uuid,
    /// The token's purpose, in 1 to 100 characters. Unique among the account's active tokens.
    pub name: String,
    /// SHA-256 of the secret.
    pub secret_hash: [u8; 32],
    /// The first characters of the secret.
    pub hint: String,
    /// The upper bound of the token's permissions.
    pub limit: Binding,
    /// The expiry time, at most 366 days ahead.
    pub expires_at: Timestamp,
    /// The account that is shown the secret. `None` in the terminal.
    pub issued_by: Option<Uuid>,
}

/// The outcome of an [`AccessChange`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeOutcome {
    /// The change was applied and audited.
    Done,
    /// There is no such account, binding, session or token.
    NotFound,
    /// The entry already exists, or the name is taken.
    AlreadyExists,
    /// The change would remove the last global administrator.
    LastAdmin,
}

impl Store {
    /// Parses an account's kind, and records the row if that fails.
    fn account_kind(&self, id: Uuid, key: &str) -> Result<AccountKind> {
        let kind = key
            .parse::<AccountKind>()
            .map_err(|_| Error::Unreadable { what: "an account kind", value: key.to_owned() });
        self.unreadable.check("account", id, kind)
    }
}

/// Parses a binding from its columns. `scope_columns` are the cluster, namespace and ensemble.
fn parse_binding(
    role: String,
    scope_columns: [Option<String>; 3],
    path: Option<String>,
) -> Result<Binding> {
    let [cluster, namespace, ensemble] = scope_columns;
    let path = path
        .map(|path| ZnodePath::parse(&path).map_err(|_| Error::unreadable("a path", &path)))
        .transpose()?;
    let scope = Scope::from_parts(cluster, namespace, ensemble)
        .map_err(|_| Error::unreadable("a scope", &role))?;
    Ok(Binding {
        role: role.parse::<Role>().map_err(|_| Error::unreadable("a role", &role))?,
        scope: scope.with_path(path),
    })
}

/// Returns the table that a row of the `account_grant` view comes from.
fn role_table(group_name: Option<&str>, is_temporary: bool) -> &'static str {
    match group_name {
        Some(_) => "group_rule",
        None if is_temporary => "temporary_binding",
        None => "access_binding",
    }
}
