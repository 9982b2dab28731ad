//! The permissions of a user or token: roles bound to scopes and, for a token, one binding that
//! limits them.

use serde::{Deserialize, Serialize};
use strum::IntoEnumIterator;

use super::{Role, Scope, Verb};
use crate::{EnsembleName, name::is_temporary, znodes::ZnodePath};

/// A role on a scope of the fleet.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Binding {
    pub role: Role,
    pub scope: Scope,
}

impl Binding {
    /// Returns the scope in which this binding grants `verb`, if any.
    pub fn scope_for(&self, verb: Verb) -> Option<Scope> {
        if !self.role.may(verb) {
            return None;
        }
        self.scope.for_verb(verb)
    }
}

/// Returns the least privileged role that is still useful for a token of an account with these
/// bindings.
pub fn minimal_role(bindings: &[Binding]) -> Role {
    if bindings.iter().any(|binding| binding.role.may(Verb::ZnodeRead)) {
        Role::Viewer
    } else {
        Role::Auditor
    }
}

/// An account's bindings, optionally limited by a token. Without a binding, nothing is allowed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rights {
    bindings: Vec<Binding>,
    limit: Option<Binding>,
}

impl Rights {
    pub const fn new(bindings: Vec<Binding>) -> Self {
        Self { bindings, limit: None }
    }

    /// Restricts the permissions to those that `limit` also grants, so a token never exceeds its
    /// account.
    #[must_use]
    pub fn with_limit(mut self, limit: Option<Binding>) -> Self {
        self.limit = limit;
        self
    }

    /// Returns the scopes in which `verb` is allowed. All other checks are derived from this.
    pub fn scopes(&self, verb: Verb) -> Vec<Scope> {
        let granted = self.bindings.iter().filter_map(|binding| binding.scope_for(verb));
        let Some(limit) = &self.limit else { return granted.collect() };
        let Some(limit) = limit.scope_for(verb) else { return Vec::new() };
        granted.filter_map(|scope| scope.intersect(&limit)).collect()
    }

    /// Returns the roots of the subtrees in which `verb` is allowed: `/` for the whole ensemble,
    /// and none if it is denied.
    pub fn paths(&self, verb: Verb, name: &EnsembleName) -> Vec<ZnodePath> {
        let granted = self.scopes(verb).into_iter().filter(|scope| scope.covers(name));
        let mut granted: Vec<ZnodePath> =
            granted.map(|scope| scope.path().cloned().unwrap_or_else(ZnodePath::root)).collect();
        // Sorting puts every ancestor before its descendants.
        granted.sort();
        let mut widest: Vec<ZnodePath> = Vec::new();
        for path in granted {
            if !widest.iter().any(|wider| wider.contains(&path)) {
                widest.push(path);
            }
        }
        widest
    }

    /// Returns whether `verb` is allowed on a znode.
    pub fn may_at(&self, verb: Verb, name: &EnsembleName, path: &ZnodePath) -> bool {
        !is_closed(verb, name)
            && self.paths(verb, name).iter().any(|granted| granted.contains(path))
    }

    /// Returns whether `verb` is allowed on an ensemble.
    pub fn may(&self, verb: Verb, name: &EnsembleName) -> bool {
        !is_closed(verb, name) && self.scopes(verb).iter().any(|scope| scope.covers(name))
    }

    /// Returns whether `verb` is allowed in at least one scope.
    pub fn may_somewhere(&self, verb: Verb) -> bool {
        !self.scopes(verb).is_empty()
    }

    /// Returns whether `verb` is allowed globally, which includes resources that belong to no
    /// ensemble.
    pub fn may_everywhere(&self, verb: Verb) -> bool {
        self.scopes(verb).contains(&Scope::Everything)
    }

    /// Returns whether `verb` is allowed throughout `scope`.
    pub fn may_within(&self, verb: Verb, scope: &Scope) -> bool {
        self.scopes(verb).iter().any(|granted| granted.contains(scope))
    }

    /// Returns whether these permissions include everything that `binding` grants.
    pub fn includes(&self, binding: &Binding) -> bool {
        Verb::iter()
            .all(|verb| binding.scope_for(verb).is_none_or(|scope| self.may_within(verb, &scope)))
    }

    /// Returns whether these permissions allow something that `other` doesn't.
    pub fn exceeds(&self, other: &Self) -> bool {
        Verb::iter()
            .any(|verb| self.scopes(verb).iter().any(|scope| !other.may_within(verb, scope)))
    }

    /// Returns the token's role if that lacks `verb`, although another role of the account has it.
    pub fn limiting_role(&self, verb: Verb) -> Option<Role> {
        let role = self.limit.as_ref()?.role;
        let is_granted = self.bindings.iter().any(|binding| binding.role.may(verb));
        (is_granted && !role.may(verb)).then_some(role)
    }

    /// Returns the bindings, for display.
    pub fn bindings(&self) -> &[Binding] {
        &self.bindings
    }

    /// Returns the token's limit, if any.
    pub const fn limit(&self) -> Option<&Binding> {
        self.limit.as_ref()
    }
}

/// A rehearsal's ensemble holds the znodes of another, which the roles in its namespace don't
/// cover.
fn is_closed(verb: Verb, name: &EnsembleName) -> bool {
    verb.is_znode_verb() && is_temporary(name)
}

#[cfg(test)]
mod tests {
    use strum::VariantArray;

    use super::*;

    fn binding(role: Role, scope: &str) -> Binding {
        Binding { role, scope: scope.parse().unwrap() }
    }

    fn orders() -> EnsembleName {
        EnsembleName::new("alpha", "orders", "zk-orders")
    }

    #[test]
    fn empty_rights_allow_nothing() {
        assert!(Verb::VARIANTS.iter().all(|verb| !Rights::default().may_somewhere(*verb)));
    }

    #[test]
    fn bindings_combine_per_scope() {
        let rights =
            Rights::new(vec![binding(Role::Viewer, "*"), binding(Role::Operator, "alpha/search")]);
        assert!(rights.may(Verb::View, &orders()) && !rights.may(Verb::Restart, &orders()));
        assert!(rights.may(Verb::Restart, &EnsembleName::new("alpha", "search", "zk")));
        assert!(rights.may_everywhere(Verb::View) && !rights.may_everywhere(Verb::Restart));
    }

    #[test]
    fn token_never_exceeds_its_account() {
        let user = Rights::new(vec![binding(Role::Operator, "alpha/orders")]);
        let token = user.clone().with_limit(Some(binding(Role::Admin, "*")));
        assert!(token.may(Verb::Restart, &orders()));
        assert!(!token.may_somewhere(Verb::Admin) && !token.may_everywhere(Verb::View));
        let narrow = user.clone().with_limit(Some(binding(Role::Viewer, "alpha")));
        assert!(narrow.may(Verb::View, &orders()) && !narrow.may_somewhere(Verb::Restart));
        assert!(!user.with_limit(Some(binding(Role::Admin, "beta"))).may_somewhere(Verb::View));
    }

    #[test]
    fn includes_requires_every_verb_of_binding() {
        let rights =
            Rights::new(vec![binding(Role::Operator, "alpha"), binding(Role::Auditor, "*")]);
        assert!(
            rights.includes(&binding(Role::Viewer, "alpha/orders"))
                && rights.includes(&binding(Role::Auditor, "beta"))
        );
        assert!(
            !rights.includes(&binding(Role::Operator, "*"))
                && !rights.includes(&binding(Role::Admin, "alpha/orders"))
        );
        assert!(!Rights::default().includes(&binding(Role::Viewer, "alpha")));
    }

    #[test]
    fn cluster_admin_is_limited_to_cluster() {
        let rights = Rights::new(vec![binding(Role::Admin, "alpha")]);
        assert!(rights.may_within(Verb::Admin, &"alpha/orders".parse().unwrap()));
        assert!(!rights.may_within(Verb::Admin, &Scope::Everything));
    }

    #[test]
    fn path_scope_limits_znode_access() {
        let path = |text: &str| ZnodePath::parse(text).unwrap();
        let rights = Rights::new(vec![
            binding(Role::Editor, "alpha/orders:/config"),
            binding(Role::Editor, "alpha:/config/a"),
            binding(Role::Operator, "alpha/orders:/app"),
        ]);
        assert!(rights.may(Verb::View, &orders()) && !rights.may(Verb::Restart, &orders()));
        assert_eq!(rights.paths(Verb::ZnodeWrite, &orders()), [path("/config")]);
        assert_eq!(rights.paths(Verb::ZnodeRead, &orders()), [path("/app"), path("/config")]);
        assert!(
            rights.may_at(Verb::ZnodeDelete, &orders(), &path("/config/b"))
                && !rights.may_at(Verb::ZnodeRead, &orders(), &path("/"))
        );
        let token = rights.with_limit(Some(binding(Role::Editor, "*:/config/b")));
        assert_eq!(token.paths(Verb::ZnodeWrite, &orders()), [path("/config/b")]);
    }

    #[test]
    fn nested_paths_collapse_to_ancestor() {
        let rights = Rights::new(
            ["/a", "/a-b", "/a/b", "/"]
                .map(|path| binding(Role::Viewer, &format!("*:{path}")))
                .to_vec(),
        );
        assert_eq!(rights.paths(Verb::ZnodeRead, &orders()), [ZnodePath::root()]);
        let rights = Rights::new(
            ["/a", "/a-b", "/a/b"].map(|path| binding(Role::Viewer, &format!("*:{path}"))).to_vec(),
        );
        assert_eq!(rights.paths(Verb::ZnodeRead, &orders()).len(), 2);
    }
}
