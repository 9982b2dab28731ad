//! The types of the fleet as a whole.

pub(crate) mod finding;
pub(crate) mod object;
