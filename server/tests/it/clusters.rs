//! Tests of Kubernetes clusters.

mod access;
mod forbidden;
mod outage;
mod tenant_secret;
