//! The logs of an ensemble's pods.

use std::collections::BTreeMap;

use menagerie_model::ensemble::log::{self, LogLevel};
use menagerie_view::ensemble::logs::LogPage;
use serde::Serialize;
use utoipa::ToSchema;

use crate::{Time, language::messages};

/// A page of log entries.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"items": [], "older": null, "unread": {"zk-orders-2": "timed out"}}))]
pub struct Logs {
    /// Newest first.
    pub items: Vec<LogEntry>,
    /// Send it as `before` for older entries; null at the end.
    pub older: Option<String>,
    /// The reason for each log that could not be read, by pod.
    pub unread: BTreeMap<String, String>,
}

/// A log line, with any stack trace.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "at": "2026-12-25T03:04:11Z",
        "pod": "zk-orders-1",
        "previous": false,
        "level": "info",
        "text": "LEADING",
        "explanation": null
    })
)]
pub struct LogEntry {
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    pub pod: String,
    /// Whether the entry is from before the container's last restart.
    pub previous: bool,
    /// `debug`, `info`, `warn` or `error`.
    #[schema(value_type = String)]
    pub level: LogLevel,
    pub text: String,
    /// The meaning of a recognised line, and the recommended action.
    pub explanation: Option<String>,
}

impl From<LogPage> for Logs {
    fn from(page: LogPage) -> Self {
        Self {
            older: page.next_cursor(),
            items: page.entries.into_iter().map(LogEntry::from).collect(),
            unread: page.unread.into_iter().collect(),
        }
    }
}

impl From<log::LogEntry> for LogEntry {
    fn from(entry: log::LogEntry) -> Self {
        let explanation = entry
            .known
            .as_ref()
            .map(|known_line| (messages().logs.explain)(entry.myid, known_line));
        Self {
            at: entry.at().into(),
            pod: entry.pod,
            previous: entry.previous,
            level: entry.level,
            text: entry.text,
            explanation,
        }
    }
}
