//! Evaluates alert rules against the fleet's state, and tracks the notifications that each receiver
//! is due.
//!
//! # Invariants
//!
//! - A problem is notified once, by its worst rule, and so is its resolution, even if another
//!   replica takes over.
//! - An unknown value never resolves an alert.

mod delivery;
mod evaluation;
#[cfg(test)]
mod tests;
mod tracker;

pub use evaluation::{Evaluation, evaluate_cluster, evaluate_ensemble};
pub use tracker::{Now, Tracker, TrackerEvent};
