//! Messages of the global search.

use menagerie_view::fleet::search::SearchHit;

pub struct SearchMessages {
    pub title: &'static str,
    pub hint: &'static str,
    pub examples: &'static str,
    pub recent: &'static str,
    pub no_match: &'static str,
    pub no_match_detail: &'static str,
    /// A search result's kind and main facts.
    pub describe: fn(&SearchHit) -> String,
}
