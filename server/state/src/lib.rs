//! The state of the fleet in memory.
//!
//! [`FleetState`] combines observed Kubernetes objects and poll results into one status per
//! ensemble, and [`StatusTable`] holds the latest of each. This crate must not perform I/O or read
//! a clock, so it doesn't depend on the store, Kubernetes or ZooKeeper crates.

pub mod agreement;
pub mod alerts;
mod change;
pub mod client_trends;
mod costs;
#[cfg(any(test, feature = "fixtures"))]
pub mod example;
mod findings;
mod fleet_state;
mod leader_watch;
mod maintenance;
pub mod metrics;
mod poll_requests;
pub mod projection;
mod status_table;
pub mod timeline;
mod tree_watch;
mod verdict;

pub use change::differs;
pub use costs::PollCosts;
pub use findings::clients::is_finding as is_client_finding;
pub use fleet_state::FleetState;
pub use leader_watch::{LeaderStats, LeaderWatch};
pub use maintenance::OpenOperations;
pub use poll_requests::PollRequests;
#[cfg(any(test, feature = "fixtures"))]
pub use projection::fixtures;
pub use projection::{LEADER_LOSS_TIMEOUT_S, project};

pub use status_table::{Revision, Row, StatusTable};
pub use tree_watch::TreeWatch;
