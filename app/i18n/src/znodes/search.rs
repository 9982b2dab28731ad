//! Messages of the page that searches a subtree of znodes.

use menagerie_view::znodes::search::FindPage;

pub struct ZnodeSearchMessages {
    pub open: &'static str,
    pub open_below: &'static str,
    pub title: fn(&str) -> String,
    pub hint: &'static str,
    pub below: &'static str,
    pub submit: &'static str,
    /// Describes what a search would read. Takes the number of znodes, if known.
    pub cost: fn(Option<u64>) -> String,
    pub progress: fn(&FindPage) -> String,
    pub searched: &'static str,
    pub resume: &'static str,
    pub stop: &'static str,
    pub no_match: &'static str,
    pub no_match_detail: &'static str,
    pub caption: &'static str,
    pub columns: HitColumns,
    pub in_name: &'static str,
}

pub struct HitColumns {
    pub path: &'static str,
    pub excerpt: &'static str,
    pub size: &'static str,
    pub version: &'static str,
    pub changed: &'static str,
}

pub(crate) fn total_if_unfinished(page: &FindPage) -> Option<u64> {
    if page.next.is_some() { page.total } else { None }
}
