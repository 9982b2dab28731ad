//! Explains why a user has or lacks a permission.

use menagerie_core::context::RequestContext;
use menagerie_model::access::{AccountKind, Role, RoleMatch, Scope, Verb};
use menagerie_view::access::explain::{AccessExplanation, AccessQuery};

use super::AccessService;

/// The maximum number of administrators suggested as contacts.
const MAX_ADMINISTRATORS: usize = 10;

impl AccessService {
    /// Explains the caller's own access, which needs no permission. An unknown verb defaults to
    /// `view`, and an invalid scope to the whole fleet.
    pub fn explain_access(&self, cx: &RequestContext, query: &AccessQuery) -> AccessExplanation {
        let verb = query.verb.parse::<Verb>().unwrap_or(Verb::View);
        let scope: Scope = query.on.parse().unwrap_or(Scope::Everything);
        let rights = cx.rights();
        let bindings = rights
            .bindings()
            .iter()
            .map(|binding| (binding.clone(), binding.role_match(verb, &scope)))
            .collect();
        let cache = cx.access.subscribe().borrow().clone();
        let users = cache.accounts.values().filter(|account| account.kind == AccountKind::User);
        let admin_accounts = users.filter(|account| {
            account
                .bindings
                .iter()
                .any(|binding| binding.role_match(Verb::Admin, &scope) == RoleMatch::Grants)
        });
        let mut administrators: Vec<String> =
            admin_accounts.map(|account| account.name.clone()).collect();
        administrators.sort();
        administrators.truncate(MAX_ADMINISTRATORS);
        let roles = Role::ALL.into_iter().filter(|role| role.may(verb)).collect();
        AccessExplanation {
            allowed: rights.may_within(verb, &scope),
            verb,
            scope,
            bindings,
            roles,
            administrators,
        }
    }
}
