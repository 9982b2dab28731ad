//! Checks of the members that the polls can't make.

pub(crate) mod agreement;
pub mod canary;
