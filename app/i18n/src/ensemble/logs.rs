//! Messages of the page that shows members' logs.

use menagerie_model::{MyId, ensemble::log::KnownLine, ensemble::log::LogLevel};

pub struct LogMessages {
    pub title: &'static str,
    pub member: &'static str,
    pub all_members: &'static str,
    pub level: &'static str,
    /// Labels the option of the filter that shows this level and those above it.
    pub level_option: fn(LogLevel) -> &'static str,
    pub search: &'static str,
    pub probes: &'static str,
    pub submit: &'static str,
    pub follow: &'static str,
    pub download: &'static str,
    pub order: &'static str,
    pub listed: &'static str,
    pub widen: &'static str,
    pub older: &'static str,
    pub newest: &'static str,
    pub previous: &'static str,
    pub stalled: &'static str,
    pub none: &'static str,
    pub none_detail: &'static str,
    pub unreadable: fn(&str) -> String,
    pub last_lines: fn(&str) -> String,
    pub show: &'static str,
    pub explain: fn(MyId, &KnownLine) -> String,
}
