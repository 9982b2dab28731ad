//! Messages about users, roles, tokens, credentials and web sessions.

use menagerie_model::access::{AccountKind, Bearing, Binding, Scheme, Scope, Verb};

/// The access pages.
pub struct AccessWords {
    pub title: &'static str,
    pub sections: &'static str,
    pub people: &'static str,
    pub tokens: &'static str,
    pub company: &'static str,
    pub credentials: &'static str,
    pub you: &'static str,
    pub kind: fn(AccountKind) -> &'static str,
    /// A binding's scope, with `*` spelt out as "everything".
    pub scope: fn(&Binding) -> String,
    /// A scope, with `*` spelt out as "everything".
    pub part: fn(&Scope) -> String,
    pub verb: fn(Verb) -> &'static str,
    pub scope_hint: &'static str,
    pub never: &'static str,
    pub people_page: People,
    pub token_page: Tokens,
    pub company_page: Company,
    pub credential_page: Credentials,
    pub you_page: You,
    pub rules: Rules,
    pub fresh: FreshWords,
    pub why: WhyWords,
}

/// The page that explains why the user has or lacks a permission.
pub struct WhyWords {
    pub title: &'static str,
    /// The text of links to this page.
    pub open: &'static str,
    pub verdict: fn(bool, Verb, &Scope) -> String,
    pub needs: fn(&[String]) -> String,
    pub ask: fn(&[String]) -> String,
    pub own: &'static str,
    pub bearing: fn(Bearing) -> &'static str,
    pub no_role: &'static str,
}

/// The users page.
pub struct People {
    pub count: fn(u64) -> String,
    pub caption: &'static str,
    pub search: &'static str,
    pub apply: &'static str,
    pub nothing: &'static str,
    pub nothing_why: &'static str,
    pub person: &'static str,
    pub bindings: &'static str,
    pub no_binding: &'static str,
    pub holds: &'static str,
    pub holding: fn(u32, u32) -> String,
    pub seen: &'static str,
    pub disabled: &'static str,
    pub add: &'static str,
    pub add_why: &'static str,
    pub name: &'static str,
    pub name_hint: &'static str,
    pub kind: &'static str,
    pub kind_hint: &'static str,
    pub role: &'static str,
    pub role_later: &'static str,
    pub scope: &'static str,
    pub submit: &'static str,
    pub cancel: &'static str,
    pub bind: &'static str,
    pub unbind: &'static str,
    pub unbind_which: fn(&str) -> String,
    /// Names the group that a binding comes from.
    pub by_group: fn(&str) -> String,
    pub partial: &'static str,
    pub reset: &'static str,
    pub reset_why: &'static str,
    pub disable: &'static str,
    pub disable_why: &'static str,
    pub enable: &'static str,
    pub sessions: &'static str,
    pub end: &'static str,
    pub close: &'static str,
}

/// The API tokens page.
pub struct Tokens {
    pub note: &'static str,
    pub caption: &'static str,
    pub empty: &'static str,
    pub empty_why: &'static str,
    pub name: &'static str,
    pub name_hint: &'static str,
    pub may: &'static str,
    pub used: &'static str,
    pub ends: &'static str,
    pub ends_in: fn(&str) -> String,
    pub expired: &'static str,
    pub revoked: &'static str,
    pub revoke: &'static str,
    pub actions: &'static str,
    pub new: &'static str,
    pub role: &'static str,
    pub scope: &'static str,
    pub days: &'static str,
    pub days_hint: &'static str,
    pub account: &'static str,
    pub own: fn(&str) -> String,
    pub submit: &'static str,
}

/// The OpenID Connect page.
pub struct Company {
    pub title: &'static str,
    pub none: &'static str,
    pub none_why: &'static str,
    /// Takes the provider's display name, its issuer URL and the groups claim.
    pub well: fn(&str, &str, &str) -> String,
    pub trouble: fn(&str) -> String,
    pub rules: &'static str,
    pub rules_note: &'static str,
    pub no_rules: &'static str,
    pub caption: &'static str,
    pub group: &'static str,
    pub group_hint: &'static str,
    pub everybody: &'static str,
    pub state: &'static str,
    pub in_force: &'static str,
    pub tried: &'static str,
    pub enforce: &'static str,
    pub suspend: &'static str,
    pub add: &'static str,
    pub people: &'static str,
    pub people_caption: &'static str,
    /// Takes the number of users listed and the total.
    pub shown: fn(u64, u64) -> String,
    pub nobody: &'static str,
    pub search: &'static str,
    pub groups: &'static str,
    pub no_groups: &'static str,
    pub rule_for: &'static str,
    pub claims: &'static str,
    pub gives: &'static str,
    pub gives_nothing: &'static str,
    pub would_add: fn(&str) -> String,
}

/// The ZooKeeper credentials page.
pub struct Credentials {
    pub unconfirmed: fn(u64) -> String,
    pub confirm: &'static str,
    pub note: &'static str,
    pub caption: &'static str,
    pub empty: &'static str,
    pub empty_why: &'static str,
    pub new: &'static str,
    pub kind: &'static str,
    pub kind_hint: &'static str,
    pub scheme: fn(Scheme) -> &'static str,
    pub name: &'static str,
    pub name_hint: &'static str,
    pub password: &'static str,
    pub password_hint: &'static str,
    pub certificates: &'static str,
    pub certificates_hint: &'static str,
    pub scope: &'static str,
    pub scope_hint: &'static str,
    pub used_for: &'static str,
    pub used_for_hint: &'static str,
    /// Describes the users who hold a verb.
    pub people: fn(Verb) -> &'static str,
    pub add: &'static str,
    pub remove: &'static str,
    pub actions: &'static str,
    /// The message and advice for when no encryption key is configured.
    pub no_key: [&'static str; 2],
}

/// The page with the user's own web sessions and password.
pub struct You {
    pub sessions: &'static str,
    pub sessions_note: &'static str,
    pub caption: &'static str,
    pub since: &'static str,
    pub from: &'static str,
    pub ends: &'static str,
    pub this: &'static str,
    pub end: &'static str,
    pub actions: &'static str,
    pub password: &'static str,
    pub password_why: &'static str,
    pub old: &'static str,
    pub new: &'static str,
    pub new_hint: &'static str,
    pub submit: &'static str,
}

/// The table of roles and verbs.
pub struct Rules {
    pub title: &'static str,
    pub note: &'static str,
    pub caption: &'static str,
    pub role: &'static str,
    pub yes: &'static str,
    pub no: &'static str,
}

/// The notice that shows a new token or password once.
pub struct FreshWords {
    pub token: fn(&str) -> String,
    pub token_how: &'static str,
    pub password: fn(&str) -> String,
    pub password_how: &'static str,
}
