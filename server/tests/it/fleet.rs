//! Tests of the fleet as a whole.

mod metrics;
mod notes;
mod search;
