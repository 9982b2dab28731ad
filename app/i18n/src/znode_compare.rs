//! Messages of the page that compares two znode trees.

pub struct ZnodeCompareWords {
    pub open: &'static str,
    pub open_with: &'static str,
    pub title: fn(&str) -> String,
    pub with: &'static str,
    pub other: &'static str,
    pub submit: &'static str,
    pub hint: &'static str,
    /// Takes the number of differences, the number of znodes compared, and whether the comparison is complete.
    pub found: fn(u64, u64, bool) -> String,
    pub same: &'static str,
    pub same_why: &'static str,
    pub denied: fn(u64) -> String,
    pub caption: &'static str,
    pub path: &'static str,
    pub missing: &'static str,
    pub choose: fn(&str) -> String,
    /// Precedes the name of the tree that the selected znodes are copied to.
    pub carry: &'static str,
    pub go_on: &'static str,
}
