//! Timestamps. The model takes the time as a parameter and never reads a clock.

use serde::{Deserialize, Serialize};
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

/// A minute in milliseconds.
pub const MINUTE: i64 = 60_000;
/// An hour in milliseconds.
pub const HOUR: i64 = 60 * MINUTE;
/// A day in milliseconds.
pub const DAY: i64 = 24 * HOUR;

/// Milliseconds since 1970-01-01T00:00:00Z.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Timestamp(i64);

impl Timestamp {
    pub const fn from_ms(ms: i64) -> Self {
        Self(ms)
    }

    pub const fn ms(self) -> i64 {
        self.0
    }

    /// Returns the whole seconds until `now`, or zero if clock skew puts this timestamp in the
    /// future.
    pub const fn seconds_until(self, now: Timestamp) -> i64 {
        let seconds = (now.0 - self.0) / 1000;
        if seconds < 0 { 0 } else { seconds }
    }

    pub const fn plus_ms(self, ms: i64) -> Self {
        Self(self.0.saturating_add(ms))
    }

    pub const fn floor_to_second(self) -> Self {
        self.floor(1000)
    }

    /// Rounds down to a multiple of `ms` since the epoch.
    pub const fn floor(self, ms: i64) -> Self {
        Self(self.0 - self.0.rem_euclid(ms))
    }

    /// Formats as RFC 3339 in UTC to the second, for `<time datetime>`, logs and the command line.
    pub fn rfc3339(self) -> String {
        self.to_datetime()
            .replace_nanosecond(0)
            .ok()
            .and_then(|t| t.format(&Rfc3339).ok())
            .unwrap_or_default()
    }

    /// Formats as `2026-11-23 14:02:17 UTC`, for tooltips.
    pub fn format_utc(self) -> String {
        let t = self.to_datetime();
        format!("{} {} UTC", t.date(), self.format_time())
    }

    /// Formats as `14:02:17`, for sequences in which the date is obvious.
    pub fn format_time(self) -> String {
        let t = self.to_datetime();
        format!("{:02}:{:02}:{:02}", t.hour(), t.minute(), t.second())
    }

    /// Converts to an `OffsetDateTime`. A value outside its range becomes the epoch.
    pub fn to_datetime(self) -> OffsetDateTime {
        OffsetDateTime::from_unix_timestamp_nanos(i128::from(self.0) * 1_000_000)
            .unwrap_or(OffsetDateTime::UNIX_EPOCH)
    }
}

impl From<OffsetDateTime> for Timestamp {
    fn from(t: OffsetDateTime) -> Self {
        Self((t.unix_timestamp_nanos() / 1_000_000) as i64)
    }
}

/// A time zone's offsets during some period. The default is UTC.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZoneOffsets(
    /// Seconds east of UTC, each with the time from which it applies. Oldest first.
    pub Vec<(Timestamp, i32)>,
);

impl ZoneOffsets {
    pub fn seconds(&self, at: Timestamp) -> i32 {
        self.0
            .iter()
            .rfind(|(since, _)| *since <= at)
            .or(self.0.first())
            .map_or(0, |(_, seconds)| *seconds)
    }

    /// Returns the timestamp that reads in UTC as `at` reads in this zone.
    pub fn wall_time(&self, at: Timestamp) -> Timestamp {
        at.plus_ms(i64::from(self.seconds(at)) * 1_000)
    }

    /// Formats as `2026-11-23T15:02:17`, for form fields.
    pub fn format_input(&self, at: Timestamp) -> String {
        self.wall_time(at).rfc3339().replace('Z', "")
    }

    /// Formats as `2026-11-23 15:02:17 UTC+1`.
    pub fn format(&self, at: Timestamp) -> String {
        self.wall_time(at).format_utc() + &self.format_offset(at)
    }

    /// Formats as `+1` or `-3:30`. Empty for no offset.
    pub fn format_offset(&self, at: Timestamp) -> String {
        let minutes = self.seconds(at) / 60;
        let sign = if minutes < 0 { '-' } else { '+' };
        match (minutes.abs() / 60, minutes.abs() % 60) {
            (0, 0) => String::new(),
            (hours, 0) => format!("{sign}{hours}"),
            (hours, minutes) => format!("{sign}{hours}:{minutes:02}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_formats_show_same_time() {
        let t = Timestamp::from_ms(1_795_442_537_250);
        assert_eq!(t.rfc3339(), "2026-11-23T14:02:17Z");
        assert_eq!(t.format_utc(), "2026-11-23 14:02:17 UTC");
        assert_eq!(t.format_time(), "14:02:17");
    }

    #[test]
    fn seconds_until_is_never_negative() {
        assert_eq!(Timestamp::from_ms(5000).seconds_until(Timestamp::from_ms(1000)), 0);
    }
}
