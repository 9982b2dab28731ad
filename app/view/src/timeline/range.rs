//! The time range and time zone that the timeline, the logs and the alerts share.
//!
//! The server resolves a [`TimeQuery`] into a [`TimeWindow`]. That lists the zone's offsets, so the
//! browser needs no zone database.

use menagerie_model::{
    Timestamp,
    timeline::series::Series,
    timestamp::{DAY, HOUR, MINUTE, ZoneOffsets},
};
use serde::{Deserialize, Serialize};

pub const MIN_SPAN_MS: i64 = 5 * MINUTE;
pub const MAX_SPAN_MS: i64 = 365 * DAY;
/// The preset ranges, shortest first.
pub const RANGES: [(&str, i64); 8] = [
    ("5m", MIN_SPAN_MS),
    ("15m", 15 * MINUTE),
    ("1h", HOUR),
    ("6h", 6 * HOUR),
    ("24h", DAY),
    ("7d", 7 * DAY),
    ("30d", 30 * DAY),
    ("1y", MAX_SPAN_MS),
];
/// The number of points in a chart, unless the range is too short for that.
pub const CHART_POINTS: i64 = 180;
/// The finest resolution of recorded metrics.
const MIN_STEP_MS: i64 = 10_000;

/// Returns the length of one point in a chart of this span.
pub const fn chart_step_ms(span_ms: i64) -> i64 {
    ((span_ms - 1) / (CHART_POINTS * MIN_STEP_MS) + 1) * MIN_STEP_MS
}

/// The URL parameters of a time range. Times without an offset are in the zone `tz`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct TimeQuery {
    /// One of [`RANGES`]. `from` and `to` take precedence.
    pub range: String,
    pub from: String,
    pub to: String,
    /// An IANA time zone. Empty for UTC.
    pub tz: String,
    /// The selected point in time, which a preset range surrounds.
    pub at: String,
}

/// The part of a [`TimeQuery`] that was invalid, and replaced by its default.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TimeError {
    Range,
    Zone,
}

/// A resolved time range.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimeWindow {
    pub from: Timestamp,
    /// Exclusive.
    pub to: Timestamp,
    pub at: Option<Timestamp>,
    /// The query with its times in UTC, so that they stay the same instants in another zone.
    pub query: TimeQuery,
    pub zone: ZoneOffsets,
    pub error: Option<TimeError>,
    pub now: Timestamp,
}

impl TimeWindow {
    pub const fn span_ms(&self) -> i64 {
        self.to.ms() - self.from.ms()
    }

    /// Returns whether the window moves with the clock.
    pub fn is_live(&self) -> bool {
        self.query.to.is_empty() && self.at.is_none()
    }

    pub fn zone_name(&self) -> &str {
        if self.query.tz.is_empty() { "UTC" } else { &self.query.tz }
    }

    /// Returns an empty series that covers the window.
    pub const fn series(&self) -> Series {
        let step = chart_step_ms(self.span_ms());
        let from = self.from.floor(MIN_STEP_MS);
        Series::new(from, self.to.ms() - from.ms() + step - 1, step)
    }

    /// Returns the query for a preset range that ends now.
    pub fn preset(&self, range: &str) -> TimeQuery {
        TimeQuery { range: range.into(), tz: self.query.tz.clone(), ..TimeQuery::default() }
    }

    /// Returns the query for a fixed range.
    pub fn between(&self, from: Timestamp, to: Timestamp) -> TimeQuery {
        TimeQuery { from: from.rfc3339(), to: to.rfc3339(), ..self.preset("") }
    }

    /// Returns the query for a period with a margin on both sides.
    pub fn around(&self, from: Timestamp, to: Timestamp) -> TimeQuery {
        let margin = ((to.ms() - from.ms()) / 10).max(MINUTE);
        self.between(from.plus_ms(-margin), to.plus_ms(margin))
    }

    /// Returns the query that selects a point in time. A fixed range is kept only if it contains
    /// that time.
    pub fn select(&self, at: Timestamp) -> TimeQuery {
        let range = if self.series().span().contains(&at) {
            self.query.clone()
        } else {
            self.preset(&self.query.range)
        };
        TimeQuery { at: at.rfc3339(), ..range }
    }

    /// Returns the query for the same span, moved by `halves` halves of it.
    pub fn shifted(&self, halves: i64) -> TimeQuery {
        let ms = self.span_ms() / 2 * halves;
        self.between(self.from.plus_ms(ms), self.to.plus_ms(ms))
    }

    /// Returns the query for the next shorter preset span, if there is one.
    pub fn zoomed_in(&self) -> Option<TimeQuery> {
        RANGES
            .into_iter()
            .rfind(|(_, span)| *span < self.chosen_span_ms())
            .map(|range| self.resized(range))
    }

    /// Returns the query for the next longer preset span, if there is one.
    pub fn zoomed_out(&self) -> Option<TimeQuery> {
        RANGES
            .into_iter()
            .find(|(_, span)| *span > self.chosen_span_ms())
            .map(|range| self.resized(range))
    }

    /// Returns the span of the preset, which is longer than the window if that starts with the
    /// data.
    fn chosen_span_ms(&self) -> i64 {
        RANGES
            .into_iter()
            .find(|(key, _)| *key == self.query.range)
            .map_or(self.span_ms(), |(_, span)| span)
    }

    /// Keeps the present, the selected time or else the middle in view.
    fn resized(&self, (range, span): (&str, i64)) -> TimeQuery {
        if self.is_live() || self.at.is_some() {
            return TimeQuery { at: self.query.at.clone(), ..self.preset(range) };
        }
        let from = self.from.plus_ms((self.span_ms() - span) / 2);
        self.between(from, from.plus_ms(span))
    }

    /// Formats the time of a row: `15:02:17`, with the date unless it is today.
    pub fn format(&self, at: Timestamp) -> String {
        self.format_relative_to(at, self.now)
    }

    /// Formats a period. Its end has a date unless it is on the day of its start.
    pub fn format_range(&self, from: Timestamp, to: Timestamp) -> String {
        format!("{} – {}", self.format(from), self.format_relative_to(to, from))
    }

    fn format_relative_to(&self, at: Timestamp, reference: Timestamp) -> String {
        let is_same_day =
            self.zone.wall_time(at).floor(DAY) == self.zone.wall_time(reference).floor(DAY);
        self.format_part(at, if is_same_day { 11..19 } else { 0..19 })
            + &self.offset_suffix(at, at, at)
    }

    /// Formats a label of the time axis, as precisely as the span needs.
    pub fn format_tick(&self, at: Timestamp) -> String {
        match self.span_ms() {
            ..HOUR => self.format_part(at, 11..19),
            HOUR..=DAY => {
                self.format_part(at, 11..16) + &self.offset_suffix(at, self.from, self.to)
            }
            span if span <= 7 * DAY => self.format_part(at, 5..16),
            _ => self.format_part(at, 0..10),
        }
    }

    fn format_part(&self, at: Timestamp, part: std::ops::Range<usize>) -> String {
        self.zone.format(at).get(part).unwrap_or_default().into()
    }

    /// Names the offset if the clocks change in or near a period, because times then repeat or
    /// jump.
    fn offset_suffix(&self, at: Timestamp, from: Timestamp, to: Timestamp) -> String {
        let is_steady =
            self.zone.seconds(from.plus_ms(-2 * HOUR)) == self.zone.seconds(to.plus_ms(2 * HOUR));
        if is_steady { String::new() } else { format!(" UTC{}", self.zone.format_offset(at)) }
    }
}
