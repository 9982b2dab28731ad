//! Znodes from a file.

/// Their words.
pub struct ZnodeImportWords {
    pub open: &'static str,
    pub title: &'static str,
    pub file: &'static str,
    /// The most that is read.
    pub file_hint: fn(u64) -> String,
    pub to: &'static str,
    pub to_hint: &'static str,
    pub replace: &'static str,
    pub check: &'static str,
    pub found: &'static str,
    pub in_file: &'static str,
    pub now: &'static str,
    pub import_chosen: &'static str,
    pub chosen_hint: &'static str,
    pub first_only: &'static str,
    pub skipped: fn(&str) -> String,
    /// Znodes that are created, replaced, and the same.
    pub counts: fn([u64; 3]) -> String,
    pub conflicts: fn(u64) -> String,
    /// The button that writes so many.
    pub import: fn(u64) -> String,
}
