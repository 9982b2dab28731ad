//! Integration tests that need no kubelet. Postgres, Kubernetes' control plane and ZooKeeper run as
//! plain processes on loopback.

#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    reason = "a test fails by panicking"
)]

#[path = "../support/mod.rs"]
mod support;

mod access;
mod actions;
mod addresses;
mod alerts;
mod audit;
mod backups;
mod chaos;
mod clusters;
mod ensemble;
mod fleet;
mod moves;
mod opensaola;
mod operations;
mod project;
mod released;
mod requests;
mod rest;
mod self_service;
mod server;
mod timeline;
mod znodes;

/// Tests against programs that only Debian or a Go compiler can provide. They are ignored by
/// default; `make test-external` runs them.
mod external {
    mod alert_receivers;
    mod forecasts;
    /// Slow to start, so only `make test-all` runs these.
    mod keycloak;
    mod mail;
    mod oidc;
    mod pgbouncer;
}

use support::environment::Tier;

const TIER: Tier = Tier::Loopback;
