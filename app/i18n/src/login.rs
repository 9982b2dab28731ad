//! Messages of the sign-in page.

pub struct Login {
    pub title: &'static str,
    pub name: &'static str,
    pub password: &'static str,
    pub submit: &'static str,
    /// The title, password label and button text for creating the first administrator.
    pub first: [&'static str; 3],
    /// The OpenID Connect button. Takes the provider's display name.
    pub company: fn(&str) -> String,
    pub or: &'static str,
    /// Warns after sign-out that the user may still be signed in at the provider.
    pub left: fn(&str) -> String,
    pub leave: fn(&str) -> String,
    pub recorded: &'static str,
    pub version: fn(&str) -> String,
}
