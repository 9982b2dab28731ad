//! URLs for users, roles, tokens and sessions.

use menagerie_model::access::{
    AccountForm, AccountId, BindingId, CompanyQuery, CredentialForm, CredentialId, GroupRuleForm, GroupRuleId, PeopleQuery, TokenForm,
    TokenId, Verb, WhyQuery,
};

use super::{Address, part, query};

/// Links to the users and their permissions.
pub fn people(query: &PeopleQuery) -> Address {
    Address(format!("/access{}", query::of(query)))
}

/// Links to the prefilled form for a new account.
pub fn add_account(form: &AccountForm) -> Address {
    Address(format!("/access?open=new&{}", query::filled(form)))
}

/// Links to a user's page, with the role binding form prefilled.
pub fn bind_again(id: &AccountId, role: &str, scope: &str) -> Address {
    let pairs = [("open", id.0.clone()), ("role", role.to_owned()), ("scope", scope.to_owned())];
    Address(format!("/access?{}", query::write(&pairs)))
}

/// Links to the tokens page, with its form prefilled.
pub fn token_again(form: &TokenForm) -> Address {
    Address(format!("/access/tokens{}", query::of(form)))
}

/// Links to the OIDC page.
pub fn company(query: &CompanyQuery) -> Address {
    Address(format!("/access/company{}", query::of(query)))
}

/// Links to the OIDC page, with the group rule form prefilled.
pub fn company_again(form: &GroupRuleForm) -> Address {
    Address(format!("/access/company{}", query::of(form)))
}

/// Returns the form target that adds a group rule.
pub fn company_rules() -> Address {
    Address("/access/company".into())
}

/// Returns the form target that changes a group rule. `change` is `enforce`, `suspend` or `remove`.
pub fn company_rule(id: &GroupRuleId, change: &str) -> Address {
    Address(format!("/access/company/{}/{change}", part(&id.0)))
}

/// Links to the ensemble credentials, with the form prefilled.
pub fn credentials(form: &CredentialForm) -> Address {
    Address(format!("/access/credentials{}", query::of(form)))
}

/// Returns the form target that confirms a credential for a new ensemble.
pub fn confirm_credential(id: &CredentialId) -> Address {
    Address(format!("/access/credentials/{}/confirm", part(&id.0)))
}

/// Returns the form target that removes a credential.
pub fn remove_credential(id: &CredentialId) -> Address {
    Address(format!("/access/credentials/{}/remove", part(&id.0)))
}

/// Links to the API tokens.
pub fn tokens() -> Address {
    Address("/access/tokens".into())
}

/// Links to the viewer's web sessions and password.
pub fn sessions() -> Address {
    Address("/access/sessions".into())
}

/// Returns the form target that changes an account. `change` is `bind`, `password`, `disable` or `enable`.
pub fn account_change(id: &AccountId, change: &str) -> Address {
    Address(format!("/access/accounts/{}/{change}", part(&id.0)))
}

/// Returns the form target that removes a binding.
pub fn unbind(id: &BindingId) -> Address {
    Address(format!("/access/bindings/{}/remove", part(&id.0)))
}

/// Returns the form target that changes the viewer's password.
pub fn password() -> Address {
    Address("/access/password".into())
}

/// Returns the form target that revokes a token.
pub fn revoke(id: &TokenId) -> Address {
    Address(format!("/access/tokens/{}/revoke", part(&id.0)))
}

/// Returns the form target that ends one of an account's web sessions.
pub fn end_session(account: &AccountId, key: &str) -> Address {
    Address(format!("/access/accounts/{}/sessions/{}/end", part(&account.0), part(key)))
}

/// Links to the explanation of why a verb is allowed or denied on a scope.
pub fn why(verb: Verb, on: &str) -> Address {
    Address(format!("/access/why{}", query::of(&WhyQuery { verb: verb.key().into(), on: on.into() })))
}
