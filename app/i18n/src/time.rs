//! Messages for durations and timestamps.
//!
//! All languages round alike: seconds under a minute, minutes under an hour, hours under two days.

use menagerie_model::Timestamp;

/// A duration, rounded down to one unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Span {
    Seconds(i64),
    Minutes(i64),
    Hours(i64),
    Days(i64),
}

impl Span {
    /// Returns the span between two timestamps, or zero if `from` is later than `to`.
    pub const fn between(from: Timestamp, to: Timestamp) -> Self {
        Self::from_secs(from.seconds_until(to))
    }

    pub const fn from_secs(seconds: i64) -> Self {
        match seconds {
            ..60 => Span::Seconds(seconds),
            60..3_600 => Span::Minutes(seconds / 60),
            3_600..172_800 => Span::Hours(seconds / 3_600),
            _ => Span::Days(seconds / 86_400),
        }
    }
}

pub struct TimeMessages {
    /// For example `38 min`.
    pub span: fn(Span) -> String,
    /// For example `38 min ago`.
    pub ago: fn(Span) -> String,
    /// Takes milliseconds: `0.4 s`, `1 min 28 s`.
    pub duration: fn(u64) -> String,
    /// Takes milliseconds: `about 33 s`.
    pub about: fn(u64) -> String,
    /// Takes milliseconds: `21 s so far`.
    pub so_far: fn(u64) -> String,
    /// Takes a timestamp and the current time. Includes the date only if the timestamp is at least
    /// a day old.
    pub timestamp: fn(Timestamp, Timestamp) -> String,
}

/// A duration in at most two units.
pub(crate) enum DurationParts {
    FractionalSeconds(f64),
    Seconds(u64),
    Minutes(u64),
    MinutesSeconds(u64, u64),
    HoursMinutes(u64, u64),
}

impl DurationParts {
    pub(crate) fn from_ms(ms: u64) -> Self {
        match (ms / 60_000, ms / 1000 % 60) {
            (0, 0..10) if !ms.is_multiple_of(1000) => Self::FractionalSeconds(ms as f64 / 1000.0),
            (0, seconds) => Self::Seconds(seconds),
            (minutes @ 60.., _) => Self::HoursMinutes(minutes / 60, minutes % 60),
            (minutes, 0) => Self::Minutes(minutes),
            (minutes, seconds) => Self::MinutesSeconds(minutes, seconds),
        }
    }
}

pub(crate) fn timestamp(at: Timestamp, now: Timestamp) -> String {
    if at.seconds_until(now) < 86_400 { at.format_time() } else { at.format_utc() }
}
