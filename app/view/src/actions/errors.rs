//! Collects the errors of a form, so that the user sees all of them at once.

use menagerie_model::form_field::{Field, FieldError, InvalidField};

/// The errors found so far, in form order.
#[derive(Default)]
pub(super) struct Errors(pub Vec<InvalidField>);

impl Errors {
    pub fn add(&mut self, field: Field, error: FieldError) {
        self.0.push(InvalidField { field, error });
    }

    pub fn record<T>(&mut self, field: Field, result: Result<T, FieldError>) -> Option<T> {
        result.map_err(|error| self.add(field, error)).ok()
    }

    pub fn record_all<T>(&mut self, result: Result<T, Vec<InvalidField>>) -> Option<T> {
        result.map_err(|errors| self.0.extend(errors)).ok()
    }
}
