//! The search below a znode.

use menagerie_model::znode::search::FindPage;

/// Its words.
pub struct ZnodeSearchWords {
    pub open: &'static str,
    pub open_below: &'static str,
    pub title: fn(&str) -> String,
    pub hint: &'static str,
    pub below: &'static str,
    pub submit: &'static str,
    /// What a search would read.
    pub price: fn(Option<u64>) -> String,
    pub progress: fn(&FindPage) -> String,
    pub searched: &'static str,
    pub go_on: &'static str,
    pub stop: &'static str,
    pub nothing: &'static str,
    pub nothing_why: &'static str,
    pub caption: &'static str,
    /// Path, where it was found, size, version, changed.
    pub columns: [&'static str; 5],
    pub in_name: &'static str,
}
