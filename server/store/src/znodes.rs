//! The queries for znodes.

mod bookmark;
pub(crate) mod change;
mod usage;
