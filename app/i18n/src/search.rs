//! Messages of the global search.

use menagerie_model::fleet::search::Found;

pub struct SearchWords {
    pub title: &'static str,
    pub hint: &'static str,
    pub examples: &'static str,
    pub recent: &'static str,
    pub nothing: &'static str,
    pub nothing_why: &'static str,
    /// A search result's kind and main facts.
    pub about: fn(&Found) -> String,
    pub page: &'static str,
}
