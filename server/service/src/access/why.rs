//! Explains why a user has or lacks a permission.

use menagerie_core::context::OpContext;
use menagerie_model::access::{AccountKind, Bearing, Role, Scope, Verb, Why, WhyQuery};

use super::Services;

/// The maximum number of administrators suggested as contacts.
const NAMED: usize = 10;

impl Services {
    /// Explains the caller's own access, which needs no permission. An unknown verb defaults to `view`, and an invalid scope to the whole
    /// fleet.
    pub fn why(&self, cx: &OpContext, query: &WhyQuery) -> Why {
        let verb = Verb::from_key(&query.verb).unwrap_or(Verb::View);
        let scope: Scope = query.on.parse().unwrap_or(Scope::Everything);
        let rights = cx.rights();
        let own = rights.bindings().iter().map(|binding| (binding.clone(), binding.bearing(verb, &scope))).collect();
        let book = cx.access.watch().borrow().clone();
        let people = book.accounts.values().filter(|account| account.kind == AccountKind::Person);
        let binds = people.filter(|account| account.bindings.iter().any(|binding| binding.bearing(Verb::Admin, &scope) == Bearing::Gives));
        let mut administrators: Vec<String> = binds.map(|account| account.name.clone()).collect();
        administrators.sort();
        administrators.truncate(NAMED);
        let roles = Role::ALL.into_iter().filter(|role| role.may(verb)).collect();
        Why { allowed: rights.may_within(verb, &scope), verb, scope, own, roles, administrators }
    }
}
