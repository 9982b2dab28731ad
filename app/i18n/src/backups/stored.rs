//! Messages about the backups of deleted ensembles, scans of the store, and uploads.

use menagerie_model::backups::stored::StoreScan;
use menagerie_view::backups::stored::EarlierBackups;

pub struct StoredBackupMessages {
    pub title: &'static str,
    pub hint: &'static str,
    pub none: &'static str,
    pub summary: fn(&EarlierBackups) -> String,
    pub open: &'static str,
    pub of_earlier: &'static str,
    pub assigned: &'static str,
    /// Takes their number.
    pub earlier: fn(u32) -> String,
    pub may_still_run: &'static str,
    pub backup: &'static str,
    pub assign: &'static str,
    pub assign_hint: &'static str,
    pub count: &'static str,
    pub count_hint: fn(u32) -> String,
    pub reason: &'static str,
    pub delete: &'static str,
    pub assigned_title: &'static str,
    pub scan_title: &'static str,
    pub scan_hint: &'static str,
    pub scope: &'static str,
    pub scope_hint: &'static str,
    pub scan: &'static str,
    pub scan_result: fn(&StoreScan) -> String,
    pub upload_title: &'static str,
    pub folder: &'static str,
    pub folder_hint: &'static str,
    pub log_folder: &'static str,
    pub log_folder_hint: &'static str,
    pub without_logs: &'static str,
    pub upload: &'static str,
    pub delete_upload: &'static str,
}
