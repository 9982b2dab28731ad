//! Messages of the znode browser.

pub mod change;
pub mod clear;
pub mod compare;
pub mod import;
pub mod search;
pub mod usage;

use menagerie_model::znodes::{DataFormat, Stat};
use menagerie_view::znodes::{DisplayMode, explorer::ChildColumn, page::QueueKind};

use crate::Explained;

pub struct ZnodeMessages {
    pub title: &'static str,
    pub path: &'static str,
    pub open_path: &'static str,
    pub submit: &'static str,
    pub tree: &'static str,
    pub range: fn(u64, u64, u64) -> String,
    pub next: fn(u64) -> String,
    pub previous: fn(u64) -> String,
    pub prefix: &'static str,
    /// Takes the member that served the read, and the names of the credentials used.
    pub read_via: fn(&str, &[String]) -> String,
    pub read_at: &'static str,
    pub persistent: &'static str,
    pub ephemeral: &'static str,
    pub version: fn(i32) -> String,
    pub data: &'static str,
    pub show_as: &'static str,
    pub form: fn(DisplayMode) -> &'static str,
    /// The name of a recognised format, shown instead of "Decoded".
    pub format: fn(DataFormat) -> &'static str,
    pub bytes: fn(u64) -> String,
    pub truncated: fn(u64, u64) -> String,
    pub download: &'static str,
    pub no_data: &'static str,
    pub null_data: &'static str,
    pub denied: &'static str,
    pub holder: &'static str,
    pub holder_note: &'static str,
    pub session: &'static str,
    pub queue: fn(QueueKind) -> QueueLabels,
    pub waiting: &'static str,
    /// Precedes the time since a client joined the queue.
    pub joined: &'static str,
    /// Takes the number of waiting clients that are not listed.
    pub more_waiting: fn(u64) -> String,
    pub quota: &'static str,
    /// Takes the path on which the quota is set.
    pub quota_path: fn(&str) -> String,
    pub quota_znodes: &'static str,
    pub quota_bytes: &'static str,
    /// Takes the usage, the soft limit above which servers warn, and the hard limit above which
    /// they reject writes.
    pub quota_used: fn(String, Option<String>, Option<String>) -> String,
    pub deleted: &'static str,
    pub history: &'static str,
    pub show_history: &'static str,
    pub changed_mark: &'static str,
    pub bookmarks: &'static str,
    pub bookmark: &'static str,
    pub unbookmark: fn(&str) -> String,
    pub stat: &'static str,
    pub created: &'static str,
    pub changed: &'static str,
    pub never: &'static str,
    pub size: &'static str,
    pub child_count: &'static str,
    /// The label of the number that the next sequential child gets.
    pub next_sequence: &'static str,
    pub was_changed: fn(&Stat) -> bool,
    pub acl: &'static str,
    pub acl_caption: fn(i32) -> String,
    pub acl_denied: &'static str,
    /// The warning and its explanation for ensembles that skip ACL checks.
    pub acl_skipped: Explained,
    pub identity: &'static str,
    /// The five permissions, as letter and name.
    pub permissions: [(&'static str, &'static str); 5],
    pub yes: &'static str,
    pub no: &'static str,
    pub no_children: &'static str,
    pub no_match: fn(&str) -> String,
    pub children: &'static str,
    pub column: fn(ChildColumn) -> &'static str,
    pub filter: &'static str,
    /// Precedes the time at which a large table was sorted.
    pub sorted: &'static str,
    pub sort_again: &'static str,
    pub unsorted: Explained,
    pub unlisted: &'static str,
    pub unreadable: &'static str,
    pub loading: &'static str,
    pub row_gone: &'static str,
    pub stalled: &'static str,
    pub open_ancestor: fn(&str) -> String,
    pub selected: fn(u64) -> String,
    pub selection_limit: fn(u64) -> String,
    pub menu: &'static str,
    pub copy_path: &'static str,
    pub collapse_all: &'static str,
}

/// The title of a lock or election, and the label of the first client in its queue.
pub struct QueueLabels {
    pub title: &'static str,
    pub first: &'static str,
}

pub(crate) fn was_changed(stat: &Stat) -> bool {
    stat.version > 0
}
