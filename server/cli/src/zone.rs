//! Says how the server reads a time that was typed without a zone.

use menagerie_model::Timestamp;
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

use crate::progress;

/// Prints the time with its zone to standard error, if it was typed without one.
pub fn note_if_assumed(text: &str) {
    if let Some(time) = assume_utc(text) {
        progress::note(&format!("note: the time has no zone, so it is read as {}", time.format_utc()));
    }
}

fn assume_utc(text: &str) -> Option<Timestamp> {
    let text = text.trim().replacen(' ', "T", 1);
    let complete = |suffix| OffsetDateTime::parse(&format!("{text}{suffix}"), &Rfc3339).ok();
    ["Z", ":00Z", "T00:00:00Z"].into_iter().find_map(complete).map(Timestamp::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_time_without_a_zone_is_completed() {
        let shown = |text| assume_utc(text).map(Timestamp::format_utc);
        for text in ["2027-01-01 00:00:00", " 2027-01-01T00:00", "2027-01-01"] {
            assert_eq!(shown(text).as_deref(), Some("2027-01-01 00:00:00 UTC"), "{text}");
        }
        for text in ["2027-01-01T15:29:02Z", "2027-01-01 15:29:02 UTC", "2027-01-01T15:29:02+08:00", "0x2000000a5", "yesterday"] {
            assert_eq!(shown(text), None, "{text}");
        }
    }
}
