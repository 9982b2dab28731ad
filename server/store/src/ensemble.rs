//! The queries for one ensemble.

mod client_session;
mod configuration;
mod confirmed_workload;
mod data_difference;
mod data_loss;
mod recreation;
pub(crate) mod status_link;
