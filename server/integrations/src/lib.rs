//! Clients for external services: backup storage ([`archive::Archive`]), OpenID Connect
//! ([`oidc::OidcProvider`]) and Prometheus ([`prometheus::Prometheus`]).
//!
//! Callers decide when to use them and what the results mean. This crate must not depend on the
//! Kubernetes, ZooKeeper or Postgres clients, or on the fleet state.

pub mod archive;
pub mod oidc;
pub mod prometheus;
