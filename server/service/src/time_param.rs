//! Parses times as users type them, browsers submit them and links carry them.

use menagerie_core::error::{Error, Result};
use menagerie_model::error::AppError;
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

/// Parses a time, or returns `None` for an empty field. Defaults to UTC.
pub(super) fn parse_time(field: &str, input: &str) -> Result<Option<OffsetDateTime>> {
    // An unescaped `+` in a URL arrives as a space.
    let text: String = input
        .trim()
        .trim_end_matches(" UTC")
        .char_indices()
        .map(|(at, c)| {
            if c != ' ' {
                c
            } else if at == 10 {
                'T'
            } else {
                '+'
            }
        })
        .collect();
    let parsed = ["", "Z", ":00Z", "T00:00:00Z"].iter().find_map(|suffix| OffsetDateTime::parse(&format!("{text}{suffix}"), &Rfc3339).ok());
    match parsed.filter(|at| (1970..2200).contains(&at.year())) {
        None if !text.is_empty() => Err(bad_parameter(field, "Expected a time like 2026-12-25T03:10:00Z.")),
        parsed => Ok(parsed),
    }
}

pub(super) fn bad_parameter(field: &str, reason: &str) -> Error {
    Error::new(AppError::BadParameter { name: field.into(), reason: reason.into() }, format!("could not read `{field}`"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parse_time_accepts_common_formats() {
        for input in [
            "2026-12-25T03:10:00Z",
            "2026-12-25T03:10",
            " 2026-12-25 03:10:00 UTC",
            "2026-12-25T11:10:00+08:00",
            "2026-12-25T11:10:00 08:00",
        ] {
            assert_eq!(parse_time("at", input).unwrap(), Some(time::macros::datetime!(2026-12-25 03:10 UTC)), "{input}");
        }
        assert_eq!(parse_time("at", " ").unwrap(), None);
        assert!(["yesterday", "2026-02-30", "9999-01-01", "03:10"].iter().all(|input| parse_time("at", input).is_err()));
    }
}
