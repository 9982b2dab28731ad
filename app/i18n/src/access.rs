//! Messages about users, roles, tokens, credentials and web sessions.

pub mod login;
pub mod roles;

use menagerie_model::access::{AccountKind, Binding, RoleMatch, Scheme, Scope, Verb};
use menagerie_view::access::email::EmailSettings;

use crate::Explained;

/// The access pages.
pub struct AccessMessages {
    pub title: &'static str,
    pub sections: &'static str,
    pub users: &'static str,
    pub tokens: &'static str,
    pub oidc: &'static str,
    pub credentials: &'static str,
    pub profile: &'static str,
    pub kind: fn(AccountKind) -> &'static str,
    /// A binding's scope, with `*` spelt out as "everything".
    pub binding_scope: fn(&Binding) -> String,
    /// A scope, with `*` spelt out as "everything".
    pub scope: fn(&Scope) -> String,
    pub verb: fn(Verb) -> &'static str,
    pub scope_hint: &'static str,
    pub never: &'static str,
    pub users_page: UserMessages,
    pub token_page: TokenMessages,
    pub oidc_page: OidcMessages,
    pub credential_page: CredentialMessages,
    pub profile_page: ProfileMessages,
    pub role_table: RoleTableMessages,
    pub one_time_secret: OneTimeSecretMessages,
    pub permissions: PermissionMessages,
}

/// The page that explains why the user has or lacks a permission.
pub struct PermissionMessages {
    pub title: &'static str,
    /// The text of links to this page.
    pub open: &'static str,
    pub verdict: fn(bool, Verb, &Scope) -> String,
    pub required_roles: fn(&[String]) -> String,
    pub assignable_by: fn(&[String]) -> String,
    pub your_roles: &'static str,
    pub role_match: fn(RoleMatch) -> &'static str,
    pub no_role: &'static str,
}

/// The users page.
pub struct UserMessages {
    pub count: fn(u64) -> String,
    pub caption: &'static str,
    pub search: &'static str,
    pub apply: &'static str,
    pub no_match: &'static str,
    pub no_match_detail: &'static str,
    pub account: &'static str,
    pub bindings: &'static str,
    pub no_binding: &'static str,
    pub usage: &'static str,
    pub usage_counts: fn(u32, u32) -> String,
    pub last_seen: &'static str,
    pub disabled: &'static str,
    pub add: &'static str,
    pub add_detail: &'static str,
    pub name: &'static str,
    pub name_hint: &'static str,
    pub kind: &'static str,
    pub kind_hint: &'static str,
    pub role: &'static str,
    pub no_role: &'static str,
    pub scope: &'static str,
    pub submit: &'static str,
    pub cancel: &'static str,
    pub bind: &'static str,
    pub unbind: &'static str,
    pub unbind_label: fn(&str) -> String,
    /// Names the group that a binding comes from.
    pub by_group: fn(&str) -> String,
    pub partial: &'static str,
    pub reset: &'static str,
    pub reset_detail: &'static str,
    pub disable: &'static str,
    pub disable_detail: &'static str,
    pub enable: &'static str,
    pub sessions: &'static str,
    pub end: &'static str,
    pub close: &'static str,
}

/// The API tokens page.
pub struct TokenMessages {
    pub note: &'static str,
    pub caption: &'static str,
    pub empty: &'static str,
    pub empty_detail: &'static str,
    pub name: &'static str,
    pub name_hint: &'static str,
    pub max_role: &'static str,
    pub last_used: &'static str,
    pub expires: &'static str,
    pub expires_in: fn(&str) -> String,
    /// Takes the time that is left.
    pub group_roles_end: fn(&str) -> String,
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
    pub your_account: fn(&str) -> String,
    pub submit: &'static str,
}

/// The OpenID Connect page.
pub struct OidcMessages {
    pub title: &'static str,
    pub none: &'static str,
    pub none_detail: &'static str,
    /// Takes the provider's display name, its issuer URL and the groups claim.
    pub provider: fn(&str, &str, &str) -> String,
    pub failure: fn(&str) -> String,
    pub rules: &'static str,
    pub rules_note: &'static str,
    pub no_rules: &'static str,
    pub caption: &'static str,
    pub group: &'static str,
    pub group_hint: &'static str,
    pub all_users: &'static str,
    pub state: &'static str,
    pub enforced: &'static str,
    pub trial: &'static str,
    pub enforce: &'static str,
    pub suspend: &'static str,
    pub add: &'static str,
    pub users: &'static str,
    pub users_caption: &'static str,
    /// Takes the number of users listed and the total.
    pub count: fn(u64, u64) -> String,
    pub no_users: &'static str,
    pub search: &'static str,
    pub groups: &'static str,
    pub no_groups: &'static str,
    pub add_group_rule: &'static str,
    pub claims: &'static str,
    pub granted_roles: &'static str,
    pub no_granted_roles: &'static str,
    pub would_add: fn(&str) -> String,
}

/// The ZooKeeper credentials page.
pub struct CredentialMessages {
    pub unconfirmed: fn(u64) -> String,
    pub confirm: &'static str,
    pub note: &'static str,
    pub caption: &'static str,
    pub empty: &'static str,
    pub empty_detail: &'static str,
    pub new: &'static str,
    pub kind: &'static str,
    pub scheme_hint: fn(Scheme) -> &'static str,
    pub remove_warning: &'static str,
    pub confirm_removal: &'static str,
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
    pub users: fn(Verb) -> &'static str,
    pub add: &'static str,
    pub remove: &'static str,
    pub actions: &'static str,
    /// The message and advice for when no encryption key is configured.
    pub no_key: Explained,
}

/// The page with the user's own web sessions and password.
pub struct ProfileMessages {
    pub sessions: &'static str,
    pub sessions_note: &'static str,
    pub caption: &'static str,
    pub since: &'static str,
    pub from: &'static str,
    pub expires: &'static str,
    pub current: &'static str,
    pub end: &'static str,
    pub actions: &'static str,
    pub password: &'static str,
    pub password_detail: &'static str,
    pub old: &'static str,
    pub new: &'static str,
    pub new_hint: &'static str,
    pub repeat: &'static str,
    pub submit: &'static str,
    pub submit_and_continue: &'static str,
    pub password_changed: &'static str,
    pub email: &'static str,
    /// Says where mail goes, or why the user gets none.
    pub email_status: fn(&EmailSettings) -> String,
    pub email_hint: fn(&EmailSettings) -> String,
    pub wants_email: &'static str,
    pub save_email: &'static str,
}

/// The table of roles and verbs.
pub struct RoleTableMessages {
    pub title: &'static str,
    pub note: &'static str,
    pub caption: &'static str,
    pub role: &'static str,
    pub yes: &'static str,
    pub no: &'static str,
}

/// The notice that shows a new token or password once.
pub struct OneTimeSecretMessages {
    pub token: fn(&str) -> String,
    pub token_hint: &'static str,
    pub password: fn(&str) -> String,
    pub password_hint: &'static str,
}
