//! Reads times from the fields of forms and queries.

use menagerie_core::{
    error::{Error, Result},
    typed_time::TypedTime,
};
use menagerie_model::error::AppError;
use time::OffsetDateTime;

/// Parses a time, or returns `None` for an empty field. Defaults to UTC.
pub(crate) fn parse_time(field: &str, input: &str) -> Result<Option<OffsetDateTime>> {
    Ok(parse_typed_time(field, input)?.map(|time| time.at))
}

/// Like [`parse_time`], for a caller that has another default zone.
pub(crate) fn parse_typed_time(field: &str, input: &str) -> Result<Option<TypedTime>> {
    if input.trim().is_empty() {
        return Ok(None);
    }
    TypedTime::parse(input)
        .map(Some)
        .ok_or_else(|| bad_parameter(field, "Expected a time like 2026-12-25T03:10:00Z."))
}

pub(crate) fn bad_parameter(field: &str, reason: &str) -> Error {
    Error::new(
        AppError::BadParameter { name: field.into(), reason: reason.into() },
        format!("could not read `{field}`"),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn empty_field_is_no_error() {
        assert_eq!(parse_time("at", " ").unwrap(), None);
        assert!(matches!(
            parse_time("at", "yesterday").unwrap_err().kind,
            AppError::BadParameter { name, .. } if name == "at"
        ));
    }
}
