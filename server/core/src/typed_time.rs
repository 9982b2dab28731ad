//! Parses times as users type them, browsers submit them and links carry them.

use time::{OffsetDateTime, format_description::well_known::Rfc3339};

const DATE_LEN: usize = "2026-12-25".len();

/// A time that a user has given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TypedTime {
    pub at: OffsetDateTime,
    /// Without one, `at` is the time as read in UTC.
    pub has_zone: bool,
}

impl TypedTime {
    /// Accepts RFC 3339, also with a space for the `T`, and without the zone, the seconds or the
    /// time of day.
    pub fn parse(input: &str) -> Option<Self> {
        let input = input.trim();
        let without_utc = input.strip_suffix(" UTC");
        let text: String = without_utc.unwrap_or(input).char_indices().map(replace_space).collect();
        let (suffix, at) = ["", "Z", ":00Z", "T00:00:00Z"].into_iter().find_map(|suffix| {
            Some((suffix, OffsetDateTime::parse(&format!("{text}{suffix}"), &Rfc3339).ok()?))
        })?;
        if !(1970..2200).contains(&at.year()) {
            return None;
        }
        Some(Self { at, has_zone: suffix.is_empty() || without_utc.is_some() })
    }
}

const fn replace_space((index, character): (usize, char)) -> char {
    match character {
        ' ' if index == DATE_LEN => 'T',
        // An unescaped `+` in a URL arrives as a space.
        ' ' => '+',
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use time::macros::datetime;

    use super::*;

    #[test]
    fn common_formats_give_the_time_and_whether_it_has_a_zone() {
        for (input, has_zone) in [
            ("2026-12-25T00:00:00Z", true),
            (" 2026-12-25 00:00:00 UTC", true),
            ("2026-12-25 00:00 UTC", true),
            ("2026-12-25T08:00:00+08:00", true),
            ("2026-12-25T08:00:00 08:00", true),
            ("2026-12-25 00:00:00", false),
            ("2026-12-25T00:00", false),
            ("2026-12-25", false),
        ] {
            assert_eq!(
                TypedTime::parse(input),
                Some(TypedTime { at: datetime!(2026-12-25 00:00 UTC), has_zone }),
                "{input}"
            );
        }
    }

    #[test]
    fn other_text_is_no_time() {
        for input in ["", "yesterday", "2026-02-30", "9999-01-01", "03:10", "0x2000000a5"] {
            assert_eq!(TypedTime::parse(input), None, "{input}");
        }
    }
}
