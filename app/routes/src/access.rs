//! URLs for users, roles, tokens and sessions.

use menagerie_model::access::{AccountId, BindingId, CredentialId, GroupRuleId, TokenId, Verb};
use menagerie_view::access::{
    account::{AccountForm, UsersQuery},
    credential::CredentialForm,
    email::EmailForm,
    explain::AccessQuery,
    oidc::{GroupRuleForm, OidcQuery},
    temporary::RoleForm,
    token::TokenForm,
};

use super::{Href, encode_segment, query};

/// Links to the users and their permissions.
pub fn users(query: &UsersQuery) -> Href {
    Href(format!("/access{}", query::suffix(query)))
}

/// Links to the prefilled form for a new account.
pub fn add_account(form: &AccountForm) -> Href {
    Href(format!("/access?open=new&{}", query::encode(form)))
}

/// Links to a user's page, with the role binding form prefilled.
pub fn bind_form(id: &AccountId, form: &RoleForm) -> Href {
    let pairs = [
        ("open", id.0.clone()),
        ("role", form.role.clone()),
        ("scope", form.scope.clone()),
        ("duration", form.duration.clone()),
    ];
    Href(format!("/access?{}", query::encode_pairs(&pairs)))
}

/// Links to the tokens page, with its form prefilled.
pub fn token_form(form: &TokenForm) -> Href {
    Href(format!("/access/tokens{}", query::suffix(form)))
}

/// Links to the OIDC page.
pub fn oidc(query: &OidcQuery) -> Href {
    Href(format!("/access/company{}", query::suffix(query)))
}

/// Links to the OIDC page, with the group rule form prefilled.
pub fn oidc_rule_form(form: &GroupRuleForm) -> Href {
    Href(format!("/access/company{}", query::suffix(form)))
}

/// Returns the form target that adds a group rule.
pub fn oidc_rules() -> Href {
    Href("/access/company".into())
}

/// Returns the form target that changes a group rule. `change` is `enforce`, `suspend` or `remove`.
pub fn oidc_rule(id: &GroupRuleId, change: &str) -> Href {
    Href(format!("/access/company/{}/{change}", encode_segment(&id.0)))
}

/// Links to the ensemble credentials, with the form prefilled.
pub fn credentials(form: &CredentialForm) -> Href {
    Href(format!("/access/credentials{}", query::suffix(form)))
}

/// Returns the form target that confirms a credential for a new ensemble.
pub fn confirm_credential(id: &CredentialId) -> Href {
    Href(format!("/access/credentials/{}/confirm", encode_segment(&id.0)))
}

/// Returns the form target that removes a credential.
pub fn remove_credential(id: &CredentialId) -> Href {
    Href(format!("/access/credentials/{}/remove", encode_segment(&id.0)))
}

/// Links to the viewer's roles. The form that requests one posts there too.
pub fn own_roles() -> Href {
    role_request_form(&RoleForm::default())
}

/// Links to the viewer's roles, with the request form prefilled.
pub fn role_request_form(form: &RoleForm) -> Href {
    Href(format!("/access/roles{}", query::suffix(form)))
}

/// Links to the API tokens.
pub fn tokens() -> Href {
    Href("/access/tokens".into())
}

/// Links to the viewer's account, with a note that its password was changed.
pub fn password_changed() -> Href {
    Href("/access/sessions?changed=yes".into())
}

/// Returns the form target that saves the viewer's e-mail settings.
pub fn save_email() -> Href {
    Href("/access/email".into())
}

/// Links to the viewer's account, with that form filled in.
pub fn email_form(form: &EmailForm) -> Href {
    Href(format!("/access/sessions{}", query::suffix(form)))
}

/// Links to the viewer's web sessions and password.
pub fn sessions() -> Href {
    Href("/access/sessions".into())
}

/// Returns the form target that changes an account. `change` is `bind`, `password`, `disable` or
/// `enable`.
pub fn account_change(id: &AccountId, change: &str) -> Href {
    Href(format!("/access/accounts/{}/{change}", encode_segment(&id.0)))
}

/// Returns the form target that removes a binding.
pub fn unbind(id: &BindingId) -> Href {
    Href(format!("/access/bindings/{}/remove", encode_segment(&id.0)))
}

/// Returns the form target that changes the viewer's password.
pub fn password() -> Href {
    Href("/access/password".into())
}

/// Returns the form target that revokes a token.
pub fn revoke(id: &TokenId) -> Href {
    Href(format!("/access/tokens/{}/revoke", encode_segment(&id.0)))
}

/// Returns the form target that ends one of an account's web sessions.
pub fn end_session(account: &AccountId, key: &str) -> Href {
    Href(format!(
        "/access/accounts/{}/sessions/{}/end",
        encode_segment(&account.0),
        encode_segment(key)
    ))
}

/// Links to the explanation of why a verb is allowed or denied on a scope.
pub fn explain_access(verb: Verb, scope: &str) -> Href {
    Href(format!(
        "/access/why{}",
        query::suffix(&AccessQuery { verb: verb.into_str().into(), on: scope.into() })
    ))
}
