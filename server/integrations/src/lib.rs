//! Integrations.

pub mod archive;
pub mod company;
pub mod notify;
pub mod prometheus;
