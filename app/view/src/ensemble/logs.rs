//! The logs of an ensemble's members, merged by time, a page at a time.

use menagerie_model::{EnsembleName, MyId, Timestamp, ensemble::log::LogEntry};
use serde::{Deserialize, Serialize};

use crate::timeline::range::TimeWindow;

/// The URL parameters of the log page. An empty field filters nothing out, except for `probes`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct LogQuery {
    /// One member's pod.
    pub pod: String,
    /// The minimum level.
    pub level: String,
    /// A case-insensitive substring.
    pub text: String,
    /// `true` adds the lines that health checks cause.
    pub probes: String,
    /// Inclusive start time.
    pub since: String,
    /// Exclusive end time.
    pub before: String,
}

impl LogQuery {
    /// Returns these filters for a whole window. A live one has no end, because a node's clock may
    /// be ahead.
    #[must_use]
    pub fn within(&self, window: &TimeWindow) -> Self {
        let before = if window.is_live() { String::new() } else { window.to.rfc3339() };
        Self { since: window.from.rfc3339(), before, ..self.clone() }
    }
}

/// The newest entries that match.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogPage {
    pub ensemble: EnsembleName,
    /// Newest first.
    pub entries: Vec<LogEntry>,
    /// Whether more entries match.
    pub has_older: bool,
    /// Pods whose log could not be read, each with the reason.
    pub unread: Vec<(String, String)>,
    pub read_at: Timestamp,
}

impl LogPage {
    /// Maximum number of entries per page.
    pub const SIZE: usize = 200;

    /// Adds entries. An existing entry is replaced, because its stack trace might have grown.
    pub fn add(&mut self, mut entries: Vec<LogEntry>) {
        entries.append(&mut self.entries);
        entries.sort_by(|a, b| b.key().cmp(&a.key()));
        entries.dedup_by(|a, b| a.key() == b.key());
        self.has_older |= entries.len() > Self::SIZE;
        entries.truncate(Self::SIZE);
        self.entries = entries;
    }

    /// Merges a newer page into this one. If any log was unreadable, `read_at` doesn't advance, so
    /// that its entries are requested again.
    pub fn merge(&mut self, newer: Self) {
        self.add(newer.entries);
        self.has_older |= newer.has_older;
        self.unread = newer.unread;
        if self.unread.is_empty() {
            self.read_at = newer.read_at;
        }
    }

    /// Returns the `before` parameter for the next page.
    pub fn next_cursor(&self) -> Option<String> {
        if !self.has_older {
            return None;
        }
        let last = self.entries.last()?;
        Some(format!(
            "{}.{:09}Z",
            last.at().rfc3339().trim_end_matches('Z'),
            last.at_ns % 1_000_000_000
        ))
    }
}

/// The content of the log page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogsInRange {
    pub page: LogPage,
    /// The pods of all members.
    pub members: Vec<(String, MyId)>,
    pub window: TimeWindow,
}
