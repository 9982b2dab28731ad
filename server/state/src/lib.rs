//! The present in memory: observed objects and the last answers, folded into one status per ensemble, and kept as the newest row of each.
//! Nothing here performs input or output or reads a clock.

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
