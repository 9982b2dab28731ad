//! Parses the fields of the access forms. Reports the first error with its field.

use menagerie_core::error::{Error, Result};
use menagerie_model::{
    access::{AccountKind, Binding, Role, Scope},
    action::create::{Field, FieldFault},
};
use uuid::Uuid;

use super::super::operation::invalid;

/// Maximum characters in an account or token name.
const NAME: u16 = 100;
const GROUP: u16 = 300;
/// Minimum and maximum lifetime of a token.
const DAYS: (u16, u16) = (1, 365);
/// Length bounds for user-chosen passwords. NIST SP 800-63B requires at least 8 characters and favours length over other rules.
const PASSWORD: (u16, u16) = (12, 200);

pub fn name(typed: &str) -> Result<String> {
    text(Field::Name, NAME, typed)
}

/// Validates a group name, which is spelt as at the identity provider.
pub(super) fn group(typed: &str) -> Result<String> {
    text(Field::Group, GROUP, typed)
}

fn text(field: Field, limit: u16, typed: &str) -> Result<String> {
    match typed.trim() {
        "" => Err(invalid(field, FieldFault::Missing)),
        text if text.chars().count() > usize::from(limit) => Err(invalid(field, FieldFault::TooLong { limit })),
        text => Ok(text.to_owned()),
    }
}

pub(super) fn kind(typed: &str) -> Result<AccountKind> {
    AccountKind::from_key(typed.trim()).ok_or_else(|| not_offered(Field::Kind, typed))
}

pub fn binding(role: &str, scope: &str) -> Result<Binding> {
    let role = Role::from_key(role.trim()).ok_or_else(|| not_offered(Field::Role, role))?;
    Ok(Binding { role, scope: self::scope(scope)? })
}

pub fn scope(typed: &str) -> Result<Scope> {
    let not_a_scope = |_| invalid(Field::Scope, FieldFault::NotAScope { value: cut(typed) });
    if typed.trim().is_empty() { Err(invalid(Field::Scope, FieldFault::Missing)) } else { typed.parse().map_err(not_a_scope) }
}

pub fn days(typed: &str) -> Result<u16> {
    number(Field::Days, DAYS, typed)
}

/// Parses an integer within inclusive bounds.
pub fn number(field: Field, (least, most): (u16, u16), typed: &str) -> Result<u16> {
    let number: u64 = typed.trim().parse().map_err(|_| invalid(field, FieldFault::NotANumber { value: cut(typed) }))?;
    u16::try_from(number)
        .ok()
        .filter(|number| (least..=most).contains(number))
        .ok_or_else(|| invalid(field, FieldFault::OutOfBounds { least, most }))
}

pub fn password(typed: &str) -> Result<()> {
    let (least, limit) = PASSWORD;
    match typed.chars().count() {
        length if length < usize::from(least) => Err(invalid(Field::Password, FieldFault::TooShort { least })),
        length if length > usize::from(limit) => Err(invalid(Field::Password, FieldFault::TooLong { limit })),
        _ => Ok(()),
    }
}

/// Parses an ID from a URL. A malformed ID gives the same error as an unknown one.
pub(super) fn id(text: &str, missing: menagerie_model::error::AppError) -> Result<Uuid> {
    Uuid::parse_str(text).map_err(|_| Error::new(missing, "could not parse an ID"))
}

pub fn not_offered(field: Field, typed: &str) -> Error {
    invalid(field, FieldFault::NotOffered { value: cut(typed) })
}

fn cut(typed: &str) -> String {
    typed.trim().chars().take(200).collect()
}

#[cfg(test)]
mod tests {
    use menagerie_model::error::AppError;

    use super::*;

    fn field<T: std::fmt::Debug>(answer: Result<T>) -> Field {
        match answer.unwrap_err().kind {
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
