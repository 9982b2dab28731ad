//! Tests of the drivers.

pub(crate) mod opensaola;
pub(crate) mod pravega;
mod pravega_votes;
pub(crate) mod stackable;
mod traps;
mod wild;
