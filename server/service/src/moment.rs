//! Parses times as users type them, browsers submit them and links carry them.

use menagerie_core::error::{Error, Result};
use menagerie_model::error::AppError;
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

/// Parses a time, or returns `None` for an empty field. Defaults to UTC, like all times on pages.
pub(super) fn moment(field: &str, typed: &str) -> Result<Option<OffsetDateTime>> {
    // An unescaped `+` in a URL arrives as a space.
    let text: String = typed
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
    let read = ["", "Z", ":00Z", "T00:00:00Z"].iter().find_map(|rest| OffsetDateTime::parse(&format!("{text}{rest}"), &Rfc3339).ok());
    match read.filter(|at| (1970..2200).contains(&at.year())) {
        None if !text.is_empty() => Err(wrong(field, "Expected a time like 2026-12-25T03:10:00Z.")),
        read => Ok(read),
    }
}

pub(super) fn wrong(field: &str, why: &str) -> Error {
    Error::new(AppError::BadParameter { name: field.into(), why: why.into() }, format!("could not read `{field}`"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parse_time_accepts_common_formats() {
        for typed in [
            "2026-12-25T03:10:00Z",
            "2026-12-25T03:10",
            " 2026-12-25 03:10:00 UTC",
            "2026-12-25T11:10:00+08:00",
            "2026-12-25T11:10:00 08:00",
        ] {
            assert_eq!(moment("at", typed).unwrap(), Some(time::macros::datetime!(2026-12-25 03:10 UTC)), "{typed}");
        }
        assert_eq!(moment("at", " ").unwrap(), None);
        assert!(["yesterday", "2026-02-30", "9999-01-01", "03:10"].iter().all(|typed| moment("at", typed).is_err()));
    }
}
