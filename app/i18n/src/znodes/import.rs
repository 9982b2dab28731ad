//! Messages of the page that imports znodes from a file or a backup.

use menagerie_view::{backups::restore::BringBackQuery, znodes::import::ImportPreview};

pub struct ZnodeImportMessages {
    pub open: &'static str,
    pub title: &'static str,
    pub bring_back: &'static str,
    /// Says which backup the znodes come from.
    pub origin: fn(&BringBackQuery) -> String,
    pub partial_backup: &'static str,
    pub options: &'static str,
    pub file: &'static str,
    /// Takes the maximum unpacked size in bytes, if there is one.
    pub file_hint: fn(u64) -> String,
    /// Replaces that hint once a file has been uploaded.
    pub file_kept: &'static str,
    pub uploading: &'static str,
    pub destination: &'static str,
    pub destination_hint: &'static str,
    pub replace: &'static str,
    pub check: &'static str,
    pub result: &'static str,
    pub in_file: &'static str,
    pub current: &'static str,
    pub import_selected: &'static str,
    pub selected_hint: &'static str,
    pub truncated: &'static str,
    pub skipped: fn(&str) -> String,
    pub counts: fn(&ImportPreview) -> String,
    pub conflicts: fn(u64) -> String,
    /// The import button. Takes the number of znodes to write.
    pub import: fn(u64) -> String,
    /// The same button, if that number is unknown.
    pub import_all: &'static str,
}
