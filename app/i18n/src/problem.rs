//! Messages for errors and invalid fields: the problem, its consequence and the next step.

use menagerie_model::{
    action::create::{Field, FieldError},
    error::AppError,
};
use menagerie_routes::FormError;

/// An error as it is shown to the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProblemText {
    pub message: String,
    /// The consequence and the recommended action.
    pub advice: String,
}

pub struct ProblemMessages {
    pub describe: fn(&AppError) -> ProblemText,
    /// Explains why a form was rejected. Returns `None` if it was not.
    pub form_error: fn(&FormError) -> Option<ProblemText>,
    /// A link that is offered after an error, as are the next three fields.
    pub sign_in: &'static str,
    pub try_again: &'static str,
    pub see_operation: &'static str,
    pub open_parent: &'static str,
    pub request: &'static str,
    pub field_error: fn(Field, &FieldError) -> String,
    pub field: fn(Field) -> &'static str,
}
