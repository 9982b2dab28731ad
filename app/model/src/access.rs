//! Users and their permissions.
//!
//! Roles grant verbs, and a binding applies a role to a scope of the fleet. Access is denied by
//! default, and only bindings grant it.

mod account;
mod credential;
mod explain;
mod oidc;
mod rights;
mod role;
mod scope;
mod temporary;
mod token;

pub use account::{AccountId, AccountKind, AccountRow, BindingId, BindingRow};
pub use credential::{Credential, CredentialId, PemError, Scheme, TlsError};
pub use explain::RoleMatch;
pub use oidc::{ANY_GROUP, GroupRule, GroupRuleId, OidcUser};

pub use rights::{Binding, Rights, minimal_role};
pub use role::{Role, Verb, role_table};
pub use scope::{Scope, ScopeError};
pub use temporary::{RoleDuration, RoleDurationError, RoleRequest, TemporaryBinding};
pub use token::{TokenId, TokenRow};
