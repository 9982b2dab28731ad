//! Kubernetes concepts that plans and pages need, without a Kubernetes client.

pub mod image;
pub mod no_access;
pub mod node;
pub mod object;
pub mod permission;
pub mod pod;
pub mod quantity;
pub mod selector;
pub mod update_strategy;
