//! The znode page.

use menagerie_model::znode::{DataForm, DataFormat, Stat, page::QueueKind};

/// Its words.
pub struct Znodes {
    pub title: &'static str,
    pub path: &'static str,
    pub open_path: &'static str,
    pub go: &'static str,
    pub tree: &'static str,
    pub children: fn(u64) -> String,
    pub range: fn(u64, u64, u64) -> String,
    pub next: fn(u64) -> String,
    pub previous: fn(u64) -> String,
    pub prefix: &'static str,
    /// The member, and the names of the credentials.
    pub read_through: fn(&str, &[String]) -> String,
    pub read: &'static str,
    pub persistent: &'static str,
    pub ephemeral: &'static str,
    pub version: fn(i32) -> String,
    pub data: &'static str,
    pub show_as: &'static str,
    pub form: fn(DataForm) -> &'static str,
    /// In place of "decoded".
    pub format: fn(DataFormat) -> &'static str,
    pub bytes: fn(u64) -> String,
    pub cut: fn(u64, u64) -> String,
    pub download: &'static str,
    pub no_data: &'static str,
    pub null_data: &'static str,
    pub denied: &'static str,
    pub holder: &'static str,
    pub holder_note: &'static str,
    pub session: &'static str,
    /// The server that made the session, from its top byte.
    pub session_by: fn(u8) -> String,
    /// Of a lock or an election: its name, and what the first one in line is.
    pub queue: fn(QueueKind) -> [&'static str; 2],
    pub waits: &'static str,
    /// Before how long somebody is in line.
    pub joined: &'static str,
    /// So many more wait.
    pub wait_too: fn(u64) -> String,
    pub quota: &'static str,
    /// Whose it is.
    pub quota_of: fn(&str) -> String,
    pub quota_znodes: &'static str,
    pub quota_bytes: &'static str,
    /// So much is used, and above which amounts the servers warn and reject writes.
    pub quota_used: fn(String, Option<String>, Option<String>) -> String,
    /// It has changed, or gone, since the page was read.
    pub newer: &'static str,
    pub gone: &'static str,
    pub show_newer: &'static str,
    pub marked: &'static str,
    pub changed_mark: &'static str,
    pub gone_mark: &'static str,
    pub bookmarks: &'static str,
    pub bookmark: &'static str,
    pub unbookmark: fn(&str) -> String,
    pub stat: &'static str,
    pub created: &'static str,
    pub changed: &'static str,
    pub never: &'static str,
    pub size: &'static str,
    pub count: &'static str,
    pub was_changed: fn(&Stat) -> bool,
    pub acl: &'static str,
    pub acl_caption: fn(i32) -> String,
    pub acl_denied: &'static str,
    /// Where members check no ACL: that, and what follows.
    pub acl_skipped: [&'static str; 2],
    pub who: &'static str,
    /// The five permissions: letter and word.
    pub permissions: [(&'static str, &'static str); 5],
    pub yes: &'static str,
    pub no: &'static str,
    pub no_children: &'static str,
    pub no_match: fn(&str) -> String,
}
