//! The queries for znodes.

mod bookmark;
pub(crate) mod change;
pub(crate) mod spool;
mod usage;
