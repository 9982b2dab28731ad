//! Messages of the page that compares two znode trees.

pub struct ZnodeCompareMessages {
    pub open: &'static str,
    pub open_with: &'static str,
    pub title: fn(&str) -> String,
    pub other_ensemble: &'static str,
    pub other_path: &'static str,
    pub submit: &'static str,
    pub hint: &'static str,
    /// Takes the number of differences, the number of znodes compared, and whether the comparison
    /// is complete.
    pub summary: fn(u64, u64, bool) -> String,
    pub identical: &'static str,
    pub identical_detail: &'static str,
    pub denied: fn(u64) -> String,
    pub caption: &'static str,
    pub path: &'static str,
    pub missing: &'static str,
    pub select: fn(&str) -> String,
    /// Precedes the name of the tree that the selected znodes are copied to.
    pub copy_to: &'static str,
    pub resume: &'static str,
}
