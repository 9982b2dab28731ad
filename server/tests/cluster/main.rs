//! Integration tests on real pods of a local Kubernetes node.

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
mod api_audit;
mod backups;
mod clusters;
mod drivers;
mod ensemble;
mod getting_started;
mod installed;
mod moves;
mod opensaola;
mod operations;
mod requests;
mod rest;
mod tenants;

/// Create, scale, restart, secure and delete: the tests of this binary that `.ci/run` runs.
mod smoke {
    mod operation_delete;
    mod operation_lifecycle;
    mod operation_restart;
    mod operation_security;
}

/// Tests that disturb a whole cluster, and so get a node of their own.
mod lone {
    mod alert_faults;
    mod operation_idle;
    mod operation_lost_node;
}

use support::environment::Tier;

const TIER: Tier = Tier::Node;
