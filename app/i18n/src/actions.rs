//! The messages of the actions on an ensemble.

pub mod configure;
pub mod create;
pub mod delete;
pub mod expand_volumes;
pub mod plan;
pub mod pod_template;
pub mod replace;
pub mod restart;
pub mod security;
pub mod upgrade;
