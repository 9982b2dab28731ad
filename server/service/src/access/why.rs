//! Why somebody may do something, or not.

use menagerie_core::context::OpContext;
use menagerie_model::access::{AccountKind, Bearing, Role, Scope, Verb, Why, WhyQuery};

use super::Services;

/// So many are named to ask.
const NAMED: usize = 10;

impl Services {
    /// Everybody may ask about themselves. What is not a word means seeing, and what is not a scope everything.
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
