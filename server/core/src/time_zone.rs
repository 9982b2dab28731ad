//! The time zones in which pages show and accept times.

use std::ops::Range;

use jiff::tz::{Offset, TimeZone};
use menagerie_model::{Timestamp, timestamp::ZoneOffsets};

/// A zone of the IANA database.
pub struct Zone(TimeZone);

impl Zone {
    /// Looks up a zone, ignoring case. An empty name means UTC.
    pub fn find(name: &str) -> Option<Self> {
        if name.is_empty() { Some(Self::utc()) } else { TimeZone::get(name).ok().map(Self) }
    }

    pub fn utc() -> Self {
        Self(TimeZone::UTC)
    }

    /// Returns the database's spelling, or an empty string for UTC.
    pub fn name(&self) -> &str {
        self.0.iana_name().filter(|name| *name != "UTC").unwrap_or_default()
    }

    /// Returns the earlier and the later instant for a wall time that was parsed as UTC. They
    /// differ if a clock change repeats or skips it.
    pub fn instants(&self, wall_time: Timestamp) -> [Timestamp; 2] {
        let candidates = self.0.to_ambiguous_timestamp(Offset::UTC.to_datetime(to_jiff(wall_time)));
        [candidates.earlier(), candidates.later()]
            .map(|instant| instant.map_or(wall_time, from_jiff))
    }

    pub fn offsets(&self, period: &Range<Timestamp>) -> ZoneOffsets {
        let start = to_jiff(period.start);
        let mut offsets = vec![(period.start, self.0.to_offset(start).seconds())];
        let changes = self
            .0
            .following(start)
            .map(|change| (from_jiff(change.timestamp()), change.offset().seconds()));
        offsets.extend(changes.take_while(|(at, _)| *at < period.end));
        ZoneOffsets(offsets)
    }
}

fn to_jiff(at: Timestamp) -> jiff::Timestamp {
    jiff::Timestamp::from_millisecond(at.ms()).unwrap_or_default()
}

fn from_jiff(at: jiff::Timestamp) -> Timestamp {
    Timestamp::from_ms(at.as_millisecond())
}
