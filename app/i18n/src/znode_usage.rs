//! Messages of the page that shows the size of each branch of a znode tree.

use menagerie_model::znode::usage::Measure;

pub struct ZnodeUsageWords {
    pub open: &'static str,
    pub title: fn(&str) -> String,
    pub by: &'static str,
    pub measure: fn(Measure) -> &'static str,
    pub up: &'static str,
    pub browse: &'static str,
    pub branches: &'static str,
    pub name: &'static str,
    pub total: &'static str,
    pub rest: &'static str,
    pub change: &'static str,
    pub new: &'static str,
    pub since: fn(&str) -> String,
    pub no_earlier: &'static str,
    pub sampled: fn(u64) -> String,
    pub bytes_are: &'static str,
    pub partial: &'static str,
    pub partial_so: &'static str,
    /// Takes the path, the number of children, and the percentage of the packet limit that their list uses.
    pub wide: fn(&str, u64, u64) -> String,
    pub wide_so: &'static str,
}
