//! The endpoints of the fleet as a whole.

pub(crate) mod findings;
pub(crate) mod objects;
pub(crate) mod what_if;
