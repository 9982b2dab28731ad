//! Users and their permissions.
//!
//! Roles grant verbs, and a binding applies a role to a scope of the fleet. Access is denied by default, and only bindings grant it.

mod account;
mod credential;
mod explain;
mod oidc;
mod one_time_secret;
mod rights;
mod role;
mod scope;
mod temporary;
mod token;
pub mod viewer;

pub use account::{
    AccountForm, AccountId, AccountKind, AccountRow, BindingId, BindingRow, SessionRow, SessionsPage, UsersPage, UsersQuery,
};
pub use credential::{Credential, CredentialForm, CredentialId, CredentialRow, CredentialsPage, PemError, Scheme, TlsError};
pub use explain::{AccessExplanation, AccessQuery, RoleMatch};
pub use oidc::{ANY_GROUP, GroupRule, GroupRuleForm, GroupRuleId, OidcPage, OidcQuery, OidcUser, Provider};
pub use one_time_secret::OneTimeSecret;
pub use rights::{Binding, Rights, minimal_role};
pub use role::{Role, Verb, role_table};
pub use scope::{Scope, ScopeError};
pub use temporary::{RoleDuration, RoleDurationError, RoleForm, RoleRequest, RolesPage, TemporaryBinding};
pub use token::{TokenForm, TokenId, TokenRow, TokensPage};
