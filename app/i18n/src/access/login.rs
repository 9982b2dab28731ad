//! Messages of the sign-in page.

use crate::Explained;

pub struct LoginMessages {
    pub title: &'static str,
    pub name: &'static str,
    pub password: &'static str,
    pub submit: &'static str,
    /// The form that creates the first administrator.
    pub first_admin: SignInLabels,
    /// The title and the explanation of the step that replaces a password which someone else has
    /// set.
    pub choose_password: Explained,
    /// The OpenID Connect button. Takes the provider's display name.
    pub oidc_sign_in: fn(&str) -> String,
    pub or: &'static str,
    /// Warns after sign-out that the user may still be signed in at the provider.
    pub signed_out: fn(&str) -> String,
    pub oidc_sign_out: fn(&str) -> String,
    pub audit_note: &'static str,
    pub version: fn(&str) -> String,
}

#[derive(Clone, Copy)]
pub struct SignInLabels {
    pub title: &'static str,
    pub password: &'static str,
    pub submit: &'static str,
}
