//! The server's background tasks: watching clusters, polling members, running operations, alerting, recording history and housekeeping.
//!
//! [`start`] spawns them all. [`probe::Prober`] polls members, and [`engine`] runs operations. Each task is a supervised, cancellable loop
//! that takes no requests, and each full pass is idempotent. This crate must not depend on the HTTP layer or the pages.

// Proving that a rehearsal's future is `Send` descends through planning, down to the HTTP client.
#![recursion_limit = "256"]

pub mod access;
pub mod actions;
pub mod added_clusters;
pub mod agreement;
pub mod alerts;
pub mod backups;
pub mod candidates;
pub mod certificates;
pub mod committed_config;
pub mod crash_log;
pub mod default_password;
pub mod diagnostics;
pub mod engine;
pub mod events;
pub mod formed;
pub mod history;
pub mod notes;
pub mod oidc;
pub mod open_operations;
pub mod open_snapshots;
pub mod pod_usage;
pub mod prepare;
pub mod probe;
pub mod recreations;
pub mod requests;
pub mod sweep;
pub mod usage;
pub mod watch;

use std::sync::Arc;

use menagerie_core::context::Denial;
use menagerie_service::Services;
use tokio::sync::mpsc;
use tokio_util::{sync::CancellationToken, task::TaskTracker};

/// Spawns all background tasks.
pub fn start(services: &Arc<Services>, denials: mpsc::Receiver<Denial>, tasks: &TaskTracker, stop: &CancellationToken) {
    for cluster in services.clusters.configured() {
        tasks.spawn(watch::run(services.clone(), cluster.clone(), stop.clone()));
        tasks.spawn(candidates::run(services.clone(), cluster.clone(), stop.clone()));
    }
    let certificate_source = services.clone();
    let prober = probe::Prober {
        certificates: Arc::new(move |name| certificate_source.certificates_for_polls(name)),
        state: services.state.clone(),
        connector: probe::open::via_clusters(services.clusters.clone()),
        config: services.config.probe.clone(),
        clock: services.clock,
        metrics: services.metrics.clone(),
    };
    tasks.spawn(prober.run(stop.clone()));
    tasks.spawn(run_database_tasks(services.clone(), stop.clone()));
    tasks.spawn(formed::run(services.clone(), stop.clone()));
    tasks.spawn(open_snapshots::run(services.clone(), stop.clone()));
    tasks.spawn(crash_log::run(services.clone(), stop.clone()));
    tasks.spawn(default_password::run(services.clone(), stop.clone()));
    tasks.spawn(committed_config::run(services.clone(), stop.clone()));
    tasks.spawn(oidc::run(services.clone(), stop.clone()));
    tasks.spawn(access::run(services.clone(), stop.clone()));
    tasks.spawn(access::audit_denials(services.clone(), denials, stop.clone()));
    tasks.spawn(diagnostics::run(services.clone(), stop.clone()));
    tasks.spawn(pod_usage::run(services.clone(), stop.clone()));
    tasks.spawn(alerts::run(services.clone(), stop.clone()));
    tasks.spawn(sweep::run(services.clone(), stop.clone()));
}

/// Migrates the schema, then runs the tasks that need it. A failure to create the first administrator doesn't block operations.
async fn run_database_tasks(services: Arc<Services>, stop: CancellationToken) {
    prepare::migrate_schema(&services, &stop).await;
    recreations::load(&services, &stop).await;
    committed_config::load_saved(&services).await;
    agreement::load_saved(&services, &stop).await;
    tokio::join!(
        prepare::ensure_first_admin(&services, &stop),
        added_clusters::run(services.clone(), stop.clone()),
        agreement::run(services.clone(), stop.clone()),
        engine::run(services.clone(), stop.clone()),
        open_operations::run(services.clone(), stop.clone()),
        recreations::run(services.clone(), stop.clone()),
        actions::run(services.clone(), stop.clone()),
        requests::run(services.clone(), stop.clone()),
        events::run(services.clone(), stop.clone()),
        notes::run(services.clone(), stop.clone()),
        history::run(services.clone(), stop.clone()),
        certificates::run(services.clone(), stop.clone()),
        usage::run(services.clone(), stop.clone()),
        backups::run(services.clone(), stop.clone())
    );
}
