//! Messages for errors and invalid fields: the problem, its consequence and the next step.

use menagerie_model::{
    action::create::{Field, FieldFault},
    error::AppError,
};
use menagerie_routes::Returned;

/// An error as it is shown to the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Said {
    pub what: String,
    /// The consequence and the recommended action.
    pub so: String,
}

pub struct Problems {
    pub of: fn(&AppError) -> Said,
    /// Explains why a form was rejected. Returns `None` if it was not.
    pub returned: fn(&Returned) -> Option<Said>,
    /// A link that is offered after an error, as are the next three fields.
    pub sign_in: &'static str,
    pub try_again: &'static str,
    pub see_operation: &'static str,
    pub open_parent: &'static str,
    pub request: &'static str,
    pub fault: fn(Field, &FieldFault) -> String,
    pub field: fn(Field) -> &'static str,
}
