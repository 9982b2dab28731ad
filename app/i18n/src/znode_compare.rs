//! Two trees beside each other.

/// Their words.
pub struct ZnodeCompareWords {
    pub open: &'static str,
    pub open_with: &'static str,
    pub title: fn(&str) -> String,
    pub with: &'static str,
    pub other: &'static str,
    pub submit: &'static str,
    pub hint: &'static str,
    /// Differences, znodes that were compared, and whether that was all.
    pub found: fn(u64, u64, bool) -> String,
    pub same: &'static str,
    pub same_why: &'static str,
    pub denied: fn(u64) -> String,
    pub caption: &'static str,
    pub path: &'static str,
    pub missing: &'static str,
    pub choose: fn(&str) -> String,
    /// Before the tree that gets them.
    pub carry: &'static str,
    pub go_on: &'static str,
}
