//! Tests of Kubernetes clusters.

mod discovery;
mod forbidden;
mod port_forward;
mod rules;
