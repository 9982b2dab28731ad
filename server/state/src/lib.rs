//! The state of the fleet in memory.
//!
//! [`FleetState`] combines observed Kubernetes objects and poll results into one status per ensemble, and [`StatusTable`] holds the latest
//! of each. This crate must not perform I/O or read a clock, so it doesn't depend on the store, Kubernetes or ZooKeeper crates.

pub mod alerts;
pub mod availability;
mod board;
mod change;
mod costs;
#[cfg(test)]
mod example;
mod findings;
pub mod fleet;
pub mod found;
pub mod history;
mod hurry;
mod leader_watch;
pub mod metrics;
mod present;
mod projection;
mod search;
mod underway;
mod verdict;
pub mod what_if;

pub use board::{Board, Revision, Row};
pub use change::differs;
pub use costs::Costs;
pub use hurry::Hurry;
pub use leader_watch::{LeaderWatch, Leaderless};
pub use present::Present;
#[cfg(any(test, feature = "fixtures"))]
pub use projection::example as ensembles;
pub use projection::project;
pub use search::search;
pub use underway::OpenOperations;
