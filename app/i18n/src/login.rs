//! The sign-in page.

/// Its words.
pub struct Login {
    pub title: &'static str,
    pub name: &'static str,
    pub password: &'static str,
    pub submit: &'static str,
    /// In place of the title, the password and the button where the first administrator is made.
    pub first: [&'static str; 3],
    /// In place of a name and a password, with what people call it.
    pub company: fn(&str) -> String,
    pub or: &'static str,
    /// After signing out here: there somebody may still be signed in.
    pub left: fn(&str) -> String,
    pub leave: fn(&str) -> String,
    pub recorded: &'static str,
    pub version: fn(&str) -> String,
}
