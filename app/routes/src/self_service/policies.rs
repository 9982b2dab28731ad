//! URLs for policies and for onboarding a team.

use menagerie_model::access::Scope;
use menagerie_view::self_service::policy_form::PoliciesQuery;

use crate::{Href, query};

pub fn policies(query: &PoliciesQuery) -> Href {
    Href(format!("/policies{}", query::suffix(query)))
}

/// Links to the policies that apply in a scope.
pub fn policy(scope: &Scope) -> Href {
    with_scope("/policies/show", &scope.to_string())
}

/// Links to the editor of a scope's policy. With an empty scope, the editor asks for one.
pub fn edit_policy(scope: &str) -> Href {
    with_scope("/policies/edit", scope)
}

/// Returns the form target that deletes a policy.
pub fn delete_policy() -> Href {
    Href("/policies/delete".into())
}

/// Links to the form that onboards a team.
pub fn new_team() -> Href {
    Href("/teams/new".into())
}

fn with_scope(path: &str, scope: &str) -> Href {
    Href(format!("{path}{}", query::suffix(&[("scope", scope)])))
}
