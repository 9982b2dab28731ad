//! Tests of Kubernetes clusters.

mod access;
mod forbidden;
mod outage;
