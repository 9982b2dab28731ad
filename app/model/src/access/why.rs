//! Explains an access decision: how each of the user's bindings applies, which roles would grant the verb, and who can bind them.

use serde::{Deserialize, Serialize};

use super::{Binding, Role, Scope, Verb};

/// The URL parameters that select the decision to explain.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct WhyQuery {
    /// The key of a verb. Empty means `View`.
    pub verb: String,
    /// A scope; empty for everything.
    pub on: String,
}

/// An access decision with its reasons.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Why {
    pub verb: Verb,
    pub scope: Scope,
    pub allowed: bool,
    /// The user's bindings and how each applies.
    pub own: Vec<(Binding, Bearing)>,
    /// The roles that would grant the verb.
    pub roles: Vec<Role>,
    /// Up to ten users who can bind a role in this scope.
    pub administrators: Vec<String>,
}

/// How a binding applies to a requested verb and scope.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Bearing {
    /// Grants the verb in the scope.
    Gives,
    /// Covers the scope but doesn't grant the verb.
    LacksVerb,
    /// Grants the verb, but in another scope.
    Elsewhere,
    /// Matches neither the verb nor the scope.
    Nothing,
}

impl Binding {
    /// Returns how this binding applies to `verb` in `scope`.
    pub fn bearing(&self, verb: Verb, scope: &Scope) -> Bearing {
        match self.gives(verb) {
            Some(given) if given.contains(scope) => Bearing::Gives,
            Some(_) => Bearing::Elsewhere,
            None if self.scope.ensembles().contains(scope.ensembles()) => Bearing::LacksVerb,
            None => Bearing::Nothing,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn role_match_reports_what_is_missing() {
        let bearing =
            |role, on: &str| Binding { role, scope: on.parse().unwrap() }.bearing(Verb::Scale, &"alpha/orders/zk".parse().unwrap());
        assert_eq!(bearing(Role::Operator, "alpha"), Bearing::Gives);
        assert_eq!(bearing(Role::Viewer, "*"), Bearing::LacksVerb);
        assert_eq!(bearing(Role::Operator, "alpha/search"), Bearing::Elsewhere);
        assert_eq!(bearing(Role::Auditor, "beta"), Bearing::Nothing);
    }
}
