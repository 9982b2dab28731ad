//! The tasks for Kubernetes clusters.

pub mod added;
pub mod candidates;
pub mod watch;
