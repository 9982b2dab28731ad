//! Tests of the fleet as a whole.

mod installation;
mod metrics;
mod notes;
mod search;
