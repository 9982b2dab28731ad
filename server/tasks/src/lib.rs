//! The server's background tasks: watching clusters, polling members, running operations, alerting,
//! recording history and housekeeping.
//!
//! [`start`] spawns them all. [`ensemble::probe::Prober`] polls members. `menagerie_engine` runs
//! operations. Each task is a supervised, cancellable loop that takes no requests, and each full
//! pass is idempotent. This crate must not depend on the HTTP layer or the pages.

mod access;
mod addresses;
pub mod alerts;
pub mod backups;
mod clusters;
pub mod ensemble;
pub mod fleet;
pub mod opensaola;
pub mod operations;
pub mod prepare;
pub mod requests;
mod retry;
pub mod sweep;
mod tenants;
pub mod timeline;
pub mod znodes;

use std::sync::Arc;

use menagerie_core::context::Denial;
use menagerie_service::Services;
use tokio::sync::mpsc;
use tokio_util::{sync::CancellationToken, task::TaskTracker};

/// Spawns all background tasks.
pub fn start(
    services: &Services,
    denials: mpsc::Receiver<Denial>,
    tasks: &TaskTracker,
    stop: &CancellationToken,
) {
    for cluster in services.clusters.configured() {
        tasks.spawn(clusters::watch::run(services.clone(), cluster.clone(), stop.clone()));
        tasks.spawn(clusters::candidates::run(services.clone(), cluster.clone(), stop.clone()));
    }
    let certificate_source = services.clone();
    let prober = ensemble::probe::Prober {
        certificates: Arc::new(move |name| {
            certificate_source.sessions().certificates_for_polls(name)
        }),
        state: services.state.clone(),
        connector: ensemble::probe::open::via_clusters(services.clusters.clone()),
        config: services.config.probe.clone(),
        clock: services.clock,
        metrics: services.metrics.clone(),
    };
    tasks.spawn(prober.run(stop.clone()));
    tasks.spawn(run_database_tasks(services.clone(), stop.clone()));
    tasks.spawn(ensemble::formed::run(services.clone(), stop.clone()));
    tasks.spawn(ensemble::open_snapshots::run(services.clone(), stop.clone()));
    tasks.spawn(ensemble::crash_log::run(services.clone(), stop.clone()));
    tasks.spawn(ensemble::default_password::run(services.clone(), stop.clone()));
    tasks.spawn(ensemble::committed_config::run(services.clone(), stop.clone()));
    tasks.spawn(access::oidc::run(services.clone(), stop.clone()));
    tasks.spawn(access::cache::run(services.clone(), stop.clone()));
    tasks.spawn(access::cache::audit_denials(services.clone(), denials, stop.clone()));
    tasks.spawn(ensemble::diagnostics::run(services.clone(), stop.clone()));
    tasks.spawn(ensemble::client_checks::run_surveys(services.clone(), stop.clone()));
    tasks.spawn(ensemble::client_checks::run_canaries(services.clone(), stop.clone()));
    tasks.spawn(ensemble::client_checks::run_tenant_checks(services.clone(), stop.clone()));
    tasks.spawn(ensemble::pod_usage::run(services.clone(), stop.clone()));
    tasks.spawn(alerts::run(services.clone(), stop.clone()));
    tasks.spawn(sweep::run(services.clone(), stop.clone()));
}

/// Migrates the schema, then runs the tasks that need it. A failure to create the first
/// administrator doesn't block operations.
async fn run_database_tasks(services: Services, stop: CancellationToken) {
    prepare::migrate_schema(&services, &stop).await;
    ensemble::recreations::load(&services, &stop).await;
    ensemble::committed_config::load_saved(&services).await;
    ensemble::agreement::load_saved(&services, &stop).await;
    tokio::join!(
        prepare::ensure_first_admin(&services, &stop),
        clusters::added::run(services.clone(), stop.clone()),
        addresses::run(services.clone(), stop.clone()),
        ensemble::agreement::run(services.clone(), stop.clone()),
        ensemble::data_loss::run(services.clone(), stop.clone()),
        operations::engine::run(services.clone(), stop.clone()),
        operations::run(services.clone(), stop.clone()),
        ensemble::recreations::run(services.clone(), stop.clone()),
        opensaola::run(services.clone(), stop.clone()),
        requests::run(services.clone(), stop.clone()),
        alerts::events::run(services.clone(), stop.clone()),
        fleet::run(services.clone(), stop.clone()),
        timeline::run(services.clone(), stop.clone()),
        ensemble::certificates::run(services.clone(), stop.clone()),
        tenants::run(services.clone(), stop.clone()),
        znodes::run(services.clone(), stop.clone()),
        backups::run(services.clone(), stop.clone())
    );
}
