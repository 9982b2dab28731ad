//! Why somebody may do something, or not: what each of their roles has to do with it, which roles would give it, and who can bind one.

use serde::{Deserialize, Serialize};

use super::{Binding, Role, Scope, Verb};

/// What the address asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct WhyQuery {
    /// A verb's word; empty for seeing.
    pub verb: String,
    /// A scope; empty for everything.
    pub on: String,
}

/// The answer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Why {
    /// What is asked about.
    pub verb: Verb,
    /// On what.
    pub scope: Scope,
    /// Whether it is allowed.
    pub allowed: bool,
    /// Their roles, each with what it has to do with it.
    pub own: Vec<(Binding, Bearing)>,
    /// Roles that would give it.
    pub roles: Vec<Role>,
    /// People who can bind one there, at most ten.
    pub administrators: Vec<String>,
}

/// What a role has to do with a wish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Bearing {
    /// It gives it.
    Gives,
    /// It is bound there and does not give the verb.
    LacksVerb,
    /// It gives the verb, and is bound elsewhere.
    Elsewhere,
    /// Neither.
    Nothing,
}

impl Binding {
    /// What it has to do with a verb on a scope.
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
    fn a_role_says_what_it_lacks() {
        let bearing =
            |role, on: &str| Binding { role, scope: on.parse().unwrap() }.bearing(Verb::Scale, &"alpha/orders/zk".parse().unwrap());
        assert_eq!(bearing(Role::Operator, "alpha"), Bearing::Gives);
        assert_eq!(bearing(Role::Viewer, "*"), Bearing::LacksVerb);
        assert_eq!(bearing(Role::Operator, "alpha/search"), Bearing::Elsewhere);
        assert_eq!(bearing(Role::Auditor, "beta"), Bearing::Nothing);
    }
}
