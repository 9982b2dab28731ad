//! Filters log entries. Secrets are masked first, so a search cannot be used to guess one.

use std::ops::Range;

use menagerie_core::error::Result;
use menagerie_model::{
    IntoEnumIterator, Timestamp,
    ensemble::log::{LogEntry, LogLevel},
};
use menagerie_view::ensemble::logs::LogQuery;
use menagerie_zookeeper::log::is_from_probe;
use regex::bytes::Regex;

use crate::{
    input::time::{bad_parameter, parse_time},
    znodes::search_pattern,
};

/// Reading starts this much earlier, so that the end of a stack trace isn't mistaken for an entry.
const LOOKBACK_MS: i64 = 3_000;

pub(super) struct Filter {
    level: LogLevel,
    text: Option<Regex>,
    with_probes: bool,
    range_ns: Range<i128>,
    /// The time from which lines must be read.
    pub since: Option<Timestamp>,
}

impl Filter {
    pub fn from_query(query: &LogQuery) -> Result<Self> {
        let level = LogLevel::iter().find(|level| {
            query.level.is_empty() || query.level.eq_ignore_ascii_case(level.into_str())
        });
        let since = parse_time("since", &query.since)?;
        let before = parse_time("before", &query.before)?;
        Ok(Self {
            level: level
                .ok_or_else(|| bad_parameter("level", "Expected debug, info, warn or error."))?,
            text: search_pattern(&query.text),
            with_probes: query.probes == "true",
            range_ns: since.map_or(0, |at| at.unix_timestamp_nanos())
                ..before.map_or(i128::MAX, |at| at.unix_timestamp_nanos()),
            since: since.map(|since| Timestamp::from(since).plus_ms(-LOOKBACK_MS)),
        })
    }

    pub fn matches(&self, entry: &LogEntry) -> bool {
        entry.level >= self.level
            && self.range_ns.contains(&entry.at_ns.into())
            && self.text.as_ref().is_none_or(|text| text.is_match(entry.text.as_bytes()))
            && (self.with_probes || !is_from_probe(&entry.text))
    }
}
