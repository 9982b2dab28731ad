//! Validates the input that several subjects share.

pub(crate) mod time;

use menagerie_core::error::{Error, Result};
use menagerie_model::{
    error::AppError,
    form_field::{Field, FieldError},
};

const MAX_REASON_LEN: u16 = 500;

pub(crate) fn invalid(field: Field, error: FieldError) -> Error {
    let message = format!("could not accept field `{}`: {error:?}", field.key());
    Error::new(AppError::Invalid { field, error }, message)
}

/// Trims a reason. Rejects one that is empty or too long, and never truncates it.
pub(crate) fn validate_reason(reason: &str) -> Result<&str> {
    validate_reason_in(Field::Reason, reason)
}

/// Like [`validate_reason`], but accepts an empty one.
pub(crate) fn validate_optional_reason(reason: &str) -> Result<&str> {
    if reason.trim().is_empty() { Ok("") } else { validate_reason(reason) }
}

pub(crate) fn validate_reason_in(field: Field, reason: &str) -> Result<&str> {
    match reason.trim() {
        "" => Err(invalid(field, FieldError::Missing)),
        reason if reason.chars().count() > usize::from(MAX_REASON_LEN) => {
            Err(invalid(field, FieldError::TooLong { limit: MAX_REASON_LEN }))
        }
        reason => Ok(reason),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error_kind(reason: &str) -> AppError {
        validate_reason(reason).unwrap_err().kind
    }

    #[test]
    fn reason_is_required_and_never_truncated() {
        assert_eq!(validate_reason("  CHG-1: new CA  ").unwrap(), "CHG-1: new CA");
        assert_eq!(validate_reason(&"ü".repeat(500)).unwrap().chars().count(), 500);
        assert_eq!(
            error_kind(" \n"),
            AppError::Invalid { field: Field::Reason, error: FieldError::Missing }
        );
        assert_eq!(
            error_kind(&"x".repeat(501)),
            AppError::Invalid { field: Field::Reason, error: FieldError::TooLong { limit: 500 } }
        );
    }
}
