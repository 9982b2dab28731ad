//! The server's background tasks: watching clusters, polling members, running operations, alerting, recording history and housekeeping.
//!
//! [`start`] spawns them all. [`probe::Prober`] polls members, and [`engine`] runs operations. Each task is a supervised, cancellable loop
//! that takes no requests, and each full pass is idempotent. This crate must not depend on the HTTP layer or the pages.

pub mod access;
pub mod actions;
pub mod alerts;
pub mod backups;
pub mod committed;
pub mod company;
pub mod copies;
pub mod doubts;
pub mod engine;
pub mod formed;
pub mod history;
pub mod last_words;
pub mod login;
pub mod notes;
pub mod open_operations;
pub mod pod_usage;
pub mod prepare;
pub mod probe;
pub mod survey;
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
    for cluster in services.clusters.iter() {
        tasks.spawn(watch::run(services.clone(), cluster.clone(), stop.clone()));
    }
    let of_certificates = services.clone();
    let prober = probe::Prober {
        certificates: Arc::new(move |name| of_certificates.certificates_for_polls(name)),
        present: services.present.clone(),
        open: probe::open::through(services.clusters.clone()),
        config: services.config.probe.clone(),
        clock: services.clock,
        metrics: services.metrics.clone(),
    };
    tasks.spawn(prober.run(stop.clone()));
    tasks.spawn(with_schema(services.clone(), stop.clone()));
    tasks.spawn(formed::run(services.clone(), stop.clone()));
    tasks.spawn(copies::run(services.clone(), stop.clone()));
    tasks.spawn(last_words::run(services.clone(), stop.clone()));
    tasks.spawn(login::run(services.clone(), stop.clone()));
    tasks.spawn(committed::run(services.clone(), stop.clone()));
    tasks.spawn(company::run(services.clone(), stop.clone()));
    tasks.spawn(doubts::run(services.clone(), stop.clone()));
    tasks.spawn(access::run(services.clone(), stop.clone()));
    tasks.spawn(access::audit_denials(services.clone(), denials, stop.clone()));
    tasks.spawn(survey::run(services.clone(), stop.clone()));
    tasks.spawn(pod_usage::run(services.clone(), stop.clone()));
    tasks.spawn(alerts::run(services.clone(), stop.clone()));
    tasks.spawn(sweep::run(services.clone(), stop.clone()));
}

/// Migrates the schema, then runs the tasks that need it. A failure to create the first administrator doesn't block operations.
async fn with_schema(services: Arc<Services>, stop: CancellationToken) {
    prepare::schema(&services, &stop).await;
    committed::recall(&services).await;
    tokio::join!(
        prepare::first_admin(&services, &stop),
        engine::run(services.clone(), stop.clone()),
        open_operations::run(services.clone(), stop.clone()),
        actions::run(services.clone(), stop.clone()),
        notes::run(services.clone(), stop.clone()),
        history::run(services.clone(), stop.clone()),
        usage::run(services.clone(), stop.clone()),
        backups::run(services.clone(), stop.clone())
    );
}
