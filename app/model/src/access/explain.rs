//! Explains an access decision: how each of the user's bindings applies, which roles would grant
//! the verb, and who can bind them.

use serde::{Deserialize, Serialize};

use super::{Binding, Scope, Verb};

/// How a binding applies to a requested verb and scope.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RoleMatch {
    /// Grants the verb in the scope.
    #[serde(rename = "gives")]
    Grants,
    /// Covers the scope but doesn't grant the verb.
    #[serde(rename = "lacks_verb")]
    MissingVerb,
    /// Grants the verb, but in another scope.
    #[serde(rename = "elsewhere")]
    OtherScope,
    /// Matches neither the verb nor the scope.
    #[serde(rename = "nothing")]
    Unrelated,
}

impl Binding {
    /// Returns how this binding applies to `verb` in `scope`.
    pub fn role_match(&self, verb: Verb, scope: &Scope) -> RoleMatch {
        match self.scope_for(verb) {
            Some(granted) if granted.contains(scope) => RoleMatch::Grants,
            Some(_) => RoleMatch::OtherScope,
            None if self.scope.ensembles().contains(scope.ensembles()) => RoleMatch::MissingVerb,
            None => RoleMatch::Unrelated,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::access::Role;

    #[test]
    fn role_match_reports_what_is_missing() {
        let role_match = |role, bound_scope: &str| {
            Binding { role, scope: bound_scope.parse().unwrap() }
                .role_match(Verb::Scale, &"alpha/orders/zk".parse().unwrap())
        };
        assert_eq!(role_match(Role::Operator, "alpha"), RoleMatch::Grants);
        assert_eq!(role_match(Role::Viewer, "*"), RoleMatch::MissingVerb);
        assert_eq!(role_match(Role::Operator, "alpha/search"), RoleMatch::OtherScope);
        assert_eq!(role_match(Role::Auditor, "beta"), RoleMatch::Unrelated);
    }
}
