//! Problems in words: what is so, what it means, and where to go from there. Also what is wrong with a field.

use menagerie_model::{
    action::create::{Field, FieldFault},
    error::AppError,
};
use menagerie_routes::Returned;

/// A problem as shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Said {
    /// What is so.
    pub what: String,
    /// What it means, and what to do.
    pub so: String,
}

/// Words about problems.
pub struct Problems {
    pub of: fn(&AppError) -> Said,
    /// What a form was refused for; `None` where it was not.
    pub returned: fn(&Returned) -> Option<Said>,
    /// The way out.
    pub sign_in: &'static str,
    pub try_again: &'static str,
    /// The program of a page did not arrive.
    pub see_operation: &'static str,
    pub open_parent: &'static str,
    pub request: &'static str,
    pub fault: fn(Field, &FieldFault) -> String,
    pub field: fn(Field) -> &'static str,
}
