//! The pages of change requests and bulk changes.

pub(super) mod bulk;
pub(super) mod changes;
pub(super) mod detail;
pub(super) mod list;
