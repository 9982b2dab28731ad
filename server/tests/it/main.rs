//! Integration tests that need no kubelet. Postgres, Kubernetes' control plane and ZooKeeper run as plain processes on loopback.

#![expect(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a test fails by panicking")]

#[path = "../support/mod.rs"]
mod support;

mod access;
mod access_matrix;
mod admin_commands;
mod agreement;
mod alerts;
mod architecture;
mod archive;
mod backups;
mod bad_input;
mod base;
mod build_script;
mod bundle;
mod candidates;
mod chart;
mod cluster_access;
mod cluster_outage;
mod cluster_writes;
mod command;
mod command_znodes;
mod configuration;
mod create_checks;
mod credentials;
mod credentials_tls;
mod endpoints;
mod environments;
mod expand_volumes;
mod forbidden;
mod group_roles;
mod helm_release;
mod help;
mod kustomize;
mod language;
mod least_privilege;
mod live;
mod local;
mod metrics;
mod nodes;
mod notes;
mod notify;
mod package_access;
mod page_routes;
mod past_znodes;
mod released;
mod rest;
mod rest_access;
mod rest_document;
mod rest_limits;
mod rest_retries;
mod rest_streams;
mod restored_files;
mod search;
mod self_service;
mod server_log;
mod sign_in;
mod static_assets;
mod status_page;
mod store_audit;
mod store_operations;
mod store_schema;
mod stored_backups;
mod tier_scripts;
mod timeline;
mod timeline_charts;
mod timeline_order;
mod unreadable_rows;
mod zk_members;
mod zk_probe;
mod zk_writes;
mod zk_znodes;
mod znode_changes;
mod znode_sessions;
mod znode_sizes;
mod znode_trees;
mod znode_usage;

/// Tests against programs that only Debian or a Go compiler can provide. They are ignored by default; `make test-external` runs them.
mod external {
    mod alert_receivers;
    mod forecasts;
    /// Slow to start, so only `make test-all` runs these.
    mod keycloak;
    mod oidc;
    mod pgbouncer;
}

use support::environment::Tier;

const TIER: Tier = Tier::Loopback;
