//! The pages of operations.

pub(super) mod detail;
pub(super) mod list;
