//! The tasks for one ensemble.

pub mod agreement;
pub mod certificates;
pub mod client_checks;
pub mod committed_config;
pub mod crash_log;
pub mod data_loss;
pub mod default_password;
pub mod diagnostics;
pub mod formed;
pub mod open_snapshots;
pub mod pod_usage;
pub mod probe;
pub mod recreations;
