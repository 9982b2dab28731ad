//! The operation engine: leases an operation, runs its steps, records their evidence and finishes
//! it.
//!
//! It never decides which steps an operation has. It changes nothing without a stored record, or
//! without holding the lease.
//!
//! This crate must not depend on the services, the messages or the types of pages.

mod adopt;
mod cluster_lease;
mod conditions;
mod contact;
mod create;
mod data;
mod data_loss;
mod delete;
mod deployment;
mod eviction;
mod expand_volumes;
mod guard;
mod halt;
mod heartbeat;
mod last_known_good;
mod margin;
mod observers;
mod operator_scale;
mod outage;
mod password;
mod pods;
mod preflight;
mod recreate;
mod repair;
mod replace;
mod restart;
mod restore;
mod rollback;
mod rollout;
mod run;
mod scale;
mod security;
pub mod services;
mod settings;
mod snapshot;
mod stop;
mod tenants;
mod trigger;
mod upgrade;
mod votes;
mod wait;
pub mod work;
mod write;

use std::{sync::Arc, time::Duration};

use menagerie_core::{clock::Clock, config::Config, span};
use menagerie_kubernetes::Clusters;
use menagerie_model::Operation;
use menagerie_model::addresses::BY_ADDRESS;
use menagerie_state::{FleetState, metrics::Metrics};
use menagerie_store::{Room, Store};
use tokio::{sync::Notify, task::JoinSet, time::timeout};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument, error, info, warn};

use self::{halt::Halt, run::Run, services::Services};

/// How often to look for operations left by dead replicas. Local requests wake the loop
/// immediately.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The limit per replica, for the operations on members and for data operations each. So no number
/// of clean-ups delays a recovery.
const MAX_CONCURRENT_OPERATIONS: usize = 32;

/// The connections and state that operations run on.
pub struct Engine {
    pub config: Config,
    pub clock: Clock,
    pub store: Store,
    pub clusters: Clusters,
    pub state: Arc<FleetState>,
    pub metrics: Arc<Metrics>,
    /// Notified when an operation is requested, changes or ends.
    pub wake: Arc<Notify>,
    pub services: Box<dyn Services>,
}

impl Engine {
    /// Runs operations until cancelled, then lets their current checks finish and releases the
    /// leases.
    pub async fn run(self, stop: CancellationToken) {
        let engine = Arc::new(self);
        let holder: Arc<str> = format!("{}-{}", std::process::id(), uuid::Uuid::now_v7()).into();
        let (mut on_members, mut on_data) = (JoinSet::new(), JoinSet::new());
        while !stop.is_cancelled() {
            // Made first, so that it sees an operation which is recorded during the query.
            let woken = engine.wake.notified();
            loop {
                let room = Room {
                    for_members: on_members.len() < MAX_CONCURRENT_OPERATIONS,
                    for_data: on_data.len() < MAX_CONCURRENT_OPERATIONS,
                };
                let Some(operation) = lease_next(&engine, &holder, room).await else { break };
                let span = span::operation(&operation.row.id, &operation.row.ensemble);
                let running =
                    if operation.row.action.is_data() { &mut on_data } else { &mut on_members };
                running.spawn(
                    execute(engine.clone(), holder.clone(), operation, stop.clone())
                        .instrument(span),
                );
            }
            tokio::select! {
                () = stop.cancelled() => {}
                Some(result) = on_members.join_next() => log_join_error(result),
                Some(result) = on_data.join_next() => log_join_error(result),
                _ = timeout(POLL_INTERVAL, woken) => {}
            }
        }
        for mut running in [on_members, on_data] {
            while let Some(result) = running.join_next().await {
                log_join_error(result);
            }
        }
    }

    fn notify_operations_changed(&self) {
        self.wake.notify_waiters();
    }
}

async fn lease_next(engine: &Engine, holder: &str, room: Room) -> Option<Operation> {
    let duration = heartbeat::lease_duration(&engine.config.operation);
    // In a cluster that isn't synced yet, or isn't configured on this replica, every ensemble would
    // appear to be gone.
    let mut ready_clusters: Vec<String> = engine
        .clusters
        .iter()
        .filter(|cluster| cluster.state().ready)
        .map(|cluster| cluster.name().to_owned())
        .collect();
    if engine.state.is_listed(BY_ADDRESS) {
        ready_clusters.push(BY_ADDRESS.to_owned());
    }
    match engine.store.lease_next(holder, engine.clock.now(), duration, &ready_clusters, room).await
    {
        Ok(leased) => leased,
        Err(error) if error.is_unavailable() => None,
        Err(error) => {
            error!(
                error = %menagerie_core::error::Error::from(error).chain(),
                "could not lease the next operation"
            );
            None
        }
    }
}

/// Runs a leased operation, concurrently with its heartbeats.
///
/// If a lease is lost, the work is dropped at its next await point. That is safe because the next
/// engine checks the state before it acts.
async fn execute(
    engine: Arc<Engine>,
    holder: Arc<str>,
    operation: Operation,
    stop: CancellationToken,
) {
    let id = operation.row.id.clone();
    let name = operation.row.ensemble.clone();
    let is_data = operation.row.action.is_data();
    // A step that waits is leased again and again.
    if !is_data || operation.steps.iter().all(|record| record.started_at.is_none()) {
        info!(
            operation.id = %id,
            ensemble.name = %name,
            "running {} on `{name}`",
            operation.row.action.into_str()
        );
    }
    let mut run = Run::new(&engine, &holder, operation, &stop);
    let halt = tokio::select! {
        biased;
        () = heartbeat::renew_until_lost(&engine, &holder, &id) => Halt::LeaseLost,
        () = cluster_lease::renew_until_lost(&engine, &name, &id), if !is_data => Halt::LeaseLost,
        halt = run.finish() => halt,
    };
    match &halt {
        Halt::LeaseLost => {
            warn!(
                operation.id = %id,
                "lost the lease of operation {id}: this replica stops working on it"
            )
        }
        Halt::Deferred(_) => {}
        halt => info!(operation.id = %id, ensemble.name = %name, "operation {id} {halt}"),
    }
    engine.notify_operations_changed();
}

fn log_join_error(result: Result<(), tokio::task::JoinError>) {
    if let Err(error) = result {
        // The lease will expire, and an engine will resume from the recorded steps.
        error!(error = %error, "an operation's task ended unexpectedly");
    }
}
