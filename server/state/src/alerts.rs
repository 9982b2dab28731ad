//! Evaluates alert rules against the fleet's state, and tracks the notifications that each receiver is due.

mod signs;
mod telling;
#[cfg(test)]
mod tests;
mod tracker;

pub use signs::{Sign, of_cluster, of_ensemble};
pub use tracker::{Happened, Now, Tracker};
