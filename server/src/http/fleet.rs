//! The handlers of the fleet as a whole.

pub(super) mod notes;
pub(super) mod objects;
