//! Integration tests on real pods of a local Kubernetes node.

#![expect(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a test fails by panicking")]

#[path = "../support/mod.rs"]
mod support;

mod api_audit;
mod bulk_change;
mod cluster_bundle;
mod cluster_discovery;
mod cluster_rules;
mod command_platform;
mod create_data;
mod create_first;
mod credentials;
mod diagnosis;
mod driver_opensaola;
mod driver_pravega;
mod driver_pravega_votes;
mod driver_stackable;
mod exact_backups;
mod forbidden;
mod getting_started;
mod installed;
mod logs;
mod operation_adopt;
mod operation_api_outage;
mod operation_configure;
mod operation_data_loss;
mod operation_expand_volumes;
mod operation_late_start;
mod operation_lease;
mod operation_observers;
mod operation_outage;
mod operation_pod_template;
mod operation_preflight;
mod operation_quorum;
mod operation_refused;
mod operation_repair;
mod operation_replace;
mod operation_resume;
mod operation_security;
mod operation_stop;
mod operation_trigger;
mod operation_upgrade;
mod operation_votes;
mod operators;
mod packages;
mod port_forward;
mod request_election;
mod rest_curl;
mod rest_retries;
mod retained_volumes;
mod traps;
mod wild;
mod zk_reconfig;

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
