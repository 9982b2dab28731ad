//! From the present to alerts, and from alerts to what each receiver still has to hear.

mod signs;
mod telling;
#[cfg(test)]
mod tests;
mod tracker;

pub use signs::{Sign, of_cluster, of_ensemble};
pub use tracker::{Happened, Now, Tracker};
