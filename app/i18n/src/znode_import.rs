//! Messages of the page that imports znodes from a file.

pub struct ZnodeImportWords {
    pub open: &'static str,
    pub title: &'static str,
    pub file: &'static str,
    /// Takes the maximum unpacked size in bytes.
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
    /// Takes the numbers of znodes to create, to replace and to leave unchanged.
    pub counts: fn([u64; 3]) -> String,
    pub conflicts: fn(u64) -> String,
    /// The import button. Takes the number of znodes to write.
    pub import: fn(u64) -> String,
}
