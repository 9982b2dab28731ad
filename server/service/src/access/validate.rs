//! Parses the fields of the access forms. Reports the first error with its field.

use std::ops::RangeInclusive;

use menagerie_core::error::{Error, Result};
use menagerie_model::{
    access::{AccountKind, Binding, Role, RoleDuration, Scope},
    form_field::{Field, FieldError},
};
use uuid::Uuid;

use crate::input::invalid;

/// Maximum characters in an account or token name.
const MAX_NAME_LEN: u16 = 100;
const MAX_GROUP_LEN: u16 = 300;
/// Minimum and maximum lifetime of a token.
const TOKEN_DAYS_RANGE: RangeInclusive<u16> = 1..=365;
/// Length bounds for user-chosen passwords. NIST SP 800-63B requires at least 8 characters and
/// favours length over other rules.
const PASSWORD_LEN_RANGE: (u16, u16) = (12, 200);

pub fn name(input: &str) -> Result<String> {
    text(Field::Name, MAX_NAME_LEN, input)
}

/// Validates a group name, which is spelt as at the identity provider.
pub(super) fn group(input: &str) -> Result<String> {
    text(Field::Group, MAX_GROUP_LEN, input)
}

fn text(field: Field, limit: u16, input: &str) -> Result<String> {
    match input.trim() {
        "" => Err(invalid(field, FieldError::Missing)),
        text if text.chars().count() > usize::from(limit) => {
            Err(invalid(field, FieldError::TooLong { limit }))
        }
        text => Ok(text.to_owned()),
    }
}

pub(super) fn kind(input: &str) -> Result<AccountKind> {
    input.trim().parse::<AccountKind>().map_err(|_| not_offered(Field::Kind, input))
}

pub fn binding(role: &str, scope: &str) -> Result<Binding> {
    let role = role.trim().parse::<Role>().map_err(|_| not_offered(Field::Role, role))?;
    Ok(Binding { role, scope: self::scope(scope)? })
}

pub fn scope(input: &str) -> Result<Scope> {
    let not_a_scope = |_| invalid(Field::Scope, FieldError::NotAScope { value: truncate(input) });
    if input.trim().is_empty() {
        Err(invalid(Field::Scope, FieldError::Missing))
    } else {
        input.parse().map_err(not_a_scope)
    }
}

pub fn duration(input: &str) -> Result<RoleDuration> {
    input.parse().map_err(|_| invalid(Field::Duration, FieldError::NotADuration))
}

pub fn days(input: &str) -> Result<u16> {
    number(Field::Days, TOKEN_DAYS_RANGE, input)
}

/// Parses an integer within bounds.
pub fn number(field: Field, bounds: RangeInclusive<u16>, input: &str) -> Result<u16> {
    let number: u64 = input
        .trim()
        .parse()
        .map_err(|_| invalid(field, FieldError::NotANumber { value: truncate(input) }))?;
    match u16::try_from(number) {
        Ok(number) if bounds.contains(&number) => Ok(number),
        _ => Err(invalid(
            field,
            FieldError::OutOfBounds { min: *bounds.start(), max: *bounds.end() },
        )),
    }
}

pub fn password(input: &str) -> Result<()> {
    let (min, limit) = PASSWORD_LEN_RANGE;
    match input.chars().count() {
        length if length < usize::from(min) => {
            Err(invalid(Field::Password, FieldError::TooShort { min }))
        }
        length if length > usize::from(limit) => {
            Err(invalid(Field::Password, FieldError::TooLong { limit }))
        }
        _ => Ok(()),
    }
}

/// Parses an ID from a URL. A malformed ID gives the same error as an unknown one.
pub(super) fn id(text: &str, not_found: menagerie_model::error::AppError) -> Result<Uuid> {
    Uuid::parse_str(text).map_err(|_| Error::new(not_found, "could not parse an ID"))
}

pub fn not_offered(field: Field, input: &str) -> Error {
    invalid(field, FieldError::NotOffered { value: truncate(input) })
}

fn truncate(input: &str) -> String {
    input.trim().chars().take(200).collect()
}

#[cfg(test)]
mod tests {
    use menagerie_model::error::AppError;

    use super::*;

    fn field<T: std::fmt::Debug>(result: Result<T>) -> Field {
        match result.unwrap_err().kind {
            AppError::Invalid { field, .. } => field,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn invalid_input_names_its_field() {
        assert_eq!(field(name(" ")), Field::Name);
        assert_eq!(field(kind("robot")), Field::Kind);
        assert_eq!(field(binding("root", "*")), Field::Role);
        assert_eq!(field(binding("viewer", "a/b/c/d")), Field::Scope);
        assert_eq!(field(days("0")), Field::Days);
        assert_eq!(field(days("9999")), Field::Days);
        assert_eq!(field(password("short")), Field::Password);
    }

    #[test]
    fn valid_input_is_trimmed() {
        assert_eq!(name(" Mei Lin ").unwrap(), "Mei Lin");
        assert_eq!(binding("viewer", " alpha/orders ").unwrap().scope.to_string(), "alpha/orders");
        assert_eq!(days("365").unwrap(), 365);
    }
}
