//! Messages of the page that shows the size of each branch of a znode tree.

use menagerie_model::znodes::usage::Measure;

pub struct ZnodeUsageMessages {
    pub open: &'static str,
    pub title: fn(&str) -> String,
    pub size_by: &'static str,
    pub measure: fn(Measure) -> &'static str,
    pub up: &'static str,
    pub browse: &'static str,
    pub counting: &'static str,
    pub largest: &'static str,
    pub largest_sampled: &'static str,
    pub no_children: &'static str,
    pub branches: &'static str,
    pub name: &'static str,
    pub total: &'static str,
    pub others: &'static str,
    pub change: &'static str,
    pub new: &'static str,
    pub since: fn(&str) -> String,
    pub no_baseline: &'static str,
    pub sampled: fn(u64) -> String,
    pub bytes_note: &'static str,
    pub partial: &'static str,
    pub partial_detail: &'static str,
    /// Takes the path, the number of children, and the percentage of the packet limit that their
    /// list uses.
    pub many_children: fn(&str, u64, u64) -> String,
    pub many_children_advice: &'static str,
    /// Takes the path, and the values of its sequence counter and its version.
    pub high_counter: fn(&str, u32, u32) -> String,
    pub high_counter_detail: &'static str,
}
