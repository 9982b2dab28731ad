//! The queries for one ensemble.

mod configuration;
mod confirmed_workload;
mod data_difference;
mod recreation;
pub(crate) mod status_link;
