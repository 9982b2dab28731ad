//! The permissions of a user or token: roles bound to scopes and, for a token, one binding that limits them.

use serde::{Deserialize, Serialize};

use super::{Role, Scope, Verb};
use crate::{EnsembleName, znode::ZnodePath};

/// A role on a scope of the fleet.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Binding {
    pub role: Role,
    pub scope: Scope,
}

impl Binding {
    /// Returns the scope in which this binding grants `verb`, if any.
    pub fn gives(&self, verb: Verb) -> Option<Scope> {
        self.role.may(verb).then(|| self.scope.of(verb)).flatten()
    }
}

/// Returns the least privileged role that is still useful for a token of an account with these bindings.
pub fn least_of(own: &[Binding]) -> Role {
    if own.iter().any(|binding| binding.role.may(Verb::ZnodeRead)) { Role::Viewer } else { Role::Auditor }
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

    /// Restricts the permissions to those that `limit` also grants, so a token never exceeds its account.
    #[must_use]
    pub fn within(mut self, limit: Option<Binding>) -> Self {
        self.limit = limit;
        self
    }

    /// Returns the scopes in which `verb` is allowed. All other checks are derived from this.
    pub fn scopes(&self, verb: Verb) -> Vec<Scope> {
        let given = self.bindings.iter().filter_map(|binding| binding.gives(verb));
        match &self.limit {
            None => given.collect(),
            Some(limit) => limit.gives(verb).map_or_else(Vec::new, |limit| given.filter_map(|scope| scope.meet(&limit)).collect()),
        }
    }

    /// Returns the roots of the subtrees in which `verb` is allowed: `/` for the whole ensemble, and none if it is denied.
    pub fn paths(&self, verb: Verb, name: &EnsembleName) -> Vec<ZnodePath> {
        let given = self.scopes(verb).into_iter().filter(|scope| scope.covers(name));
        let mut given: Vec<ZnodePath> = given.map(|scope| scope.path().cloned().unwrap_or_else(ZnodePath::root)).collect();
        // Sorting puts every ancestor before its descendants.
        given.sort();
        let mut widest: Vec<ZnodePath> = Vec::new();
        for path in given {
            if !widest.iter().any(|wider| wider.holds(&path)) {
                widest.push(path);
            }
        }
        widest
    }

    /// Returns whether `verb` is allowed on a znode.
    pub fn may_at(&self, verb: Verb, name: &EnsembleName, path: &ZnodePath) -> bool {
        self.paths(verb, name).iter().any(|own| own.holds(path))
    }

    /// Returns whether `verb` is allowed on an ensemble.
    pub fn may(&self, verb: Verb, name: &EnsembleName) -> bool {
        self.scopes(verb).iter().any(|scope| scope.covers(name))
    }

    /// Returns whether `verb` is allowed in at least one scope.
    pub fn may_somewhere(&self, verb: Verb) -> bool {
        !self.scopes(verb).is_empty()
    }

    /// Returns whether `verb` is allowed globally, which includes resources that belong to no ensemble.
    pub fn may_everywhere(&self, verb: Verb) -> bool {
        self.scopes(verb).contains(&Scope::Everything)
    }

    /// Returns whether `verb` is allowed throughout `scope`.
    pub fn may_within(&self, verb: Verb, scope: &Scope) -> bool {
        self.scopes(verb).iter().any(|own| own.contains(scope))
    }

    /// Returns whether these permissions include everything that `binding` grants.
    pub fn reaches(&self, wanted: &Binding) -> bool {
        Verb::ALL.into_iter().all(|verb| wanted.gives(verb).is_none_or(|scope| self.may_within(verb, &scope)))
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

#[cfg(test)]
mod tests {
    use super::*;

    fn binding(role: Role, scope: &str) -> Binding {
        Binding { role, scope: scope.parse().unwrap() }
    }

    fn orders() -> EnsembleName {
        EnsembleName::new("alpha", "orders", "zk-orders")
    }

    #[test]
    fn empty_rights_allow_nothing() {
        assert!(Verb::ALL.iter().all(|verb| !Rights::default().may_somewhere(*verb)));
    }

    #[test]
    fn bindings_combine_per_scope() {
        let rights = Rights::new(vec![binding(Role::Viewer, "*"), binding(Role::Operator, "alpha/search")]);
        assert!(rights.may(Verb::View, &orders()) && !rights.may(Verb::Restart, &orders()));
        assert!(rights.may(Verb::Restart, &EnsembleName::new("alpha", "search", "zk")));
        assert!(rights.may_everywhere(Verb::View) && !rights.may_everywhere(Verb::Restart));
    }

    #[test]
    fn token_never_exceeds_its_account() {
        let person = Rights::new(vec![binding(Role::Operator, "alpha/orders")]);
        let token = person.clone().within(Some(binding(Role::Admin, "*")));
        assert!(token.may(Verb::Restart, &orders()));
        assert!(!token.may_somewhere(Verb::Admin) && !token.may_everywhere(Verb::View));
        let narrow = person.clone().within(Some(binding(Role::Viewer, "alpha")));
        assert!(narrow.may(Verb::View, &orders()) && !narrow.may_somewhere(Verb::Restart));
        assert!(!person.within(Some(binding(Role::Admin, "beta"))).may_somewhere(Verb::View));
    }

    #[test]
    fn includes_requires_every_verb_of_binding() {
        let rights = Rights::new(vec![binding(Role::Operator, "alpha"), binding(Role::Auditor, "*")]);
        assert!(rights.reaches(&binding(Role::Viewer, "alpha/orders")) && rights.reaches(&binding(Role::Auditor, "beta")));
        assert!(!rights.reaches(&binding(Role::Operator, "*")) && !rights.reaches(&binding(Role::Admin, "alpha/orders")));
        assert!(!Rights::default().reaches(&binding(Role::Viewer, "alpha")));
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
        assert!(rights.may_at(Verb::ZnodeDelete, &orders(), &path("/config/b")) && !rights.may_at(Verb::ZnodeRead, &orders(), &path("/")));
        let token = rights.within(Some(binding(Role::Editor, "*:/config/b")));
        assert_eq!(token.paths(Verb::ZnodeWrite, &orders()), [path("/config/b")]);
    }

    #[test]
    fn nested_paths_collapse_to_ancestor() {
        let rights = Rights::new(["/a", "/a-b", "/a/b", "/"].map(|path| binding(Role::Viewer, &format!("*:{path}"))).to_vec());
        assert_eq!(rights.paths(Verb::ZnodeRead, &orders()), [ZnodePath::root()]);
        let rights = Rights::new(["/a", "/a-b", "/a/b"].map(|path| binding(Role::Viewer, &format!("*:{path}"))).to_vec());
        assert_eq!(rights.paths(Verb::ZnodeRead, &orders()).len(), 2);
    }
}
