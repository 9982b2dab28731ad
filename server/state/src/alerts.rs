//! Evaluates alert rules against the fleet's state, and tracks the notifications that each receiver is due.

mod delivery;
mod evaluation;
#[cfg(test)]
mod tests;
mod tracker;

pub use evaluation::{Evaluation, evaluate_cluster, evaluate_ensemble};
pub use tracker::{Now, Tracker, TrackerEvent};
