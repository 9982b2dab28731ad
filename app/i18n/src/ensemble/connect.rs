//! Messages of the Connect panel.

use menagerie_view::ensemble::connect::Authentication;

pub struct ConnectMessages {
    pub title: &'static str,
    pub connect_string: &'static str,
    pub inside: fn(&str) -> String,
    pub no_address: &'static str,
    pub members: &'static str,
    pub members_hint: &'static str,
    pub forward: &'static str,
    pub forward_hint: &'static str,
    pub forward_tls_hint: &'static str,
    pub no_member: &'static str,
    pub tls_required: &'static str,
    pub tls_optional: fn(u16) -> String,
    /// Introduces TLS that Menagerie has set up, with or without an open plaintext port.
    pub own_tls: fn(bool) -> &'static str,
    pub ca: &'static str,
    pub ca_hint: &'static str,
    /// Names the Secrets with the users' passwords.
    pub secrets_hint: fn(&str) -> String,
    pub client: &'static str,
    pub authentication: &'static str,
    pub method: fn(Authentication) -> &'static str,
    pub example: &'static str,
    pub anonymous_hint: &'static str,
    pub password_hint: &'static str,
    pub unsupported: &'static str,
}
