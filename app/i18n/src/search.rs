//! The search over everything.

use menagerie_model::fleet::search::Found;

/// Its words.
pub struct SearchWords {
    pub title: &'static str,
    pub hint: &'static str,
    pub examples: &'static str,
    pub recent: &'static str,
    pub nothing: &'static str,
    pub nothing_why: &'static str,
    /// What kind of thing it is, and what is worth knowing of it.
    pub about: fn(&Found) -> String,
    pub page: &'static str,
}
