//! The page that explains why a user has or lacks a permission.

use menagerie_model::access::{Binding, Role, RoleMatch, Scope, Verb};
use serde::{Deserialize, Serialize};

use super::temporary::RoleForm;

/// The URL parameters that select the decision to explain.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct AccessQuery {
    /// The key of a verb. Empty means `View`.
    pub verb: String,
    /// A scope; empty for everything.
    pub on: String,
}

/// An access decision with its reasons.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AccessExplanation {
    pub verb: Verb,
    pub scope: Scope,
    pub allowed: bool,
    /// The user's bindings and how each applies.
    pub bindings: Vec<(Binding, RoleMatch)>,
    /// The roles that would grant the verb.
    pub roles: Vec<Role>,
    /// Up to ten users who can bind a role in this scope.
    pub administrators: Vec<String>,
}

impl AccessExplanation {
    /// Returns a request for a role that would grant the verb. It asks for `admin` only if no other
    /// role does.
    pub fn role_request(&self) -> RoleForm {
        let role =
            self.roles.iter().copied().find(|role| *role != Role::Admin).unwrap_or(Role::Admin);
        RoleForm {
            role: role.into_str().into(),
            scope: self.scope.to_string(),
            ..RoleForm::default()
        }
    }
}
