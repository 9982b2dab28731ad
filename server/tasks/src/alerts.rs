//! Evaluates alert rules and notifies receivers, on the one replica that holds the lease.
//!
//! Neither waits for Postgres. Missed writes are made when it is back, and its outage is itself an
//! alert.

mod evaluate;
pub mod events;
mod notify;

use std::{
    collections::HashMap,
    sync::{Arc, atomic::Ordering},
    time::{Duration, Instant},
};

use futures::future::join4;
use menagerie_core::error::Result;
use menagerie_model::alerts::Delivery;
use menagerie_service::Services;
use menagerie_state::alerts::{Now, Tracker};
use menagerie_store::TimelineRow;
use tokio::{
    sync::Mutex,
    time::{sleep, timeout},
};
use tokio_util::sync::CancellationToken;
use tracing::debug;
use uuid::Uuid;

const EVALUATION_INTERVAL: Duration = Duration::from_secs(2);
const SYNC_INTERVAL: Duration = Duration::from_secs(2);
const PRUNE_INTERVAL: Duration = Duration::from_secs(3_600);
/// The time allowed for the final writes.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(3);
/// The maximum number of timeline entries buffered for Postgres. Beyond it, the oldest are dropped.
const MAX_PENDING_EVENTS: usize = 10_000;

/// The state shared by the alert loops.
#[derive(Default)]
struct AlertState {
    tracker: Tracker,
    /// Whether another replica held the lease at the last check. A replica that has never reached
    /// Postgres is active, because a duplicate alert is better than none.
    is_standby: bool,
    /// The latest delivery attempt of each message, until it is stored.
    deliveries: HashMap<String, Delivery>,
}

impl AlertState {
    /// Returns whether this replica evaluates and sends alerts. One that waits for earlier replicas
    /// leaves that to them, because it can read neither the lease nor the mutes.
    fn is_active(&self, services: &Services) -> bool {
        !self.is_standby && !services.has_earlier_replicas.load(Ordering::Relaxed)
    }
}

/// Runs the alert loops until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let holder = Uuid::now_v7();
    let state = Mutex::new(AlertState::default());
    let started_at = Instant::now();
    if !services.config.alerts.enabled {
        return;
    }
    let evaluate_loop = async {
        loop {
            sleep(EVALUATION_INTERVAL).await;
            let mut state = state.lock().await;
            if state.is_active(&services) {
                evaluate::evaluate_all(
                    &services,
                    &mut state.tracker,
                    Now { wall: services.clock.now(), monotonic: started_at.elapsed() },
                );
            }
        }
    };
    let sync_loop = async {
        loop {
            if let Err(error) = sync(&services, holder, &state).await {
                debug!("{}", error.chain());
                let state = state.lock().await;
                if !state.is_standby {
                    services
                        .alerts()
                        .cache()
                        .alerts
                        .send_replace(Arc::new(state.tracker.alerts().cloned().collect()));
                }
            }
            sleep(SYNC_INTERVAL).await;
        }
    };
    let prune_loop = async {
        loop {
            sleep(PRUNE_INTERVAL).await;
            state.lock().await.tracker.expire_undelivered(services.clock.now());
            drop(services.store.sweep_alerts(services.clock.now()).await);
        }
    };
    let notify_loops = notify::run_all(&services, &state);
    stop.run_until_cancelled(join4(evaluate_loop, sync_loop, prune_loop, notify_loops)).await;
    drop(
        timeout(SHUTDOWN_TIMEOUT, async {
            (flush(&services, &state).await, services.store.release_history(holder).await)
        })
        .await,
    );
}

/// Writes pending changes, renews the lease, and reads the changes made by users and other
/// replicas.
async fn sync(services: &Services, holder: Uuid, state: &Mutex<AlertState>) -> Result<()> {
    flush(services, state).await?;
    // Cluster names can't contain a slash. Replicas with a different set of clusters use a
    // different lease.
    let mut clusters: Vec<&str> =
        services.clusters.configured().iter().map(|cluster| cluster.name()).collect();
    clusters.sort_unstable();
    let is_standby = services
        .store
        .lease_history(holder, &[format!("alerts/{}", clusters.join("/"))])
        .await?
        .is_empty();
    let stored = services.alerts().refresh_alerts().await?;
    let mut state = state.lock().await;
    state.is_standby = is_standby;
    if is_standby {
        state.tracker.forget_stored();
    } else {
        state.tracker.adopt(&stored);
    }
    Ok(())
}

async fn flush(services: &Services, state: &Mutex<AlertState>) -> Result<()> {
    let (alerts, events, deliveries) = {
        let mut state = state.lock().await;
        let surplus = state.tracker.events.len().saturating_sub(MAX_PENDING_EVENTS);
        state.tracker.events.drain(..surplus);
        (state.tracker.changed(), state.tracker.events.clone(), state.deliveries.clone())
    };
    if !alerts.is_empty() {
        services.store.save_alerts(&alerts).await?;
        state.lock().await.tracker.mark_stored(&alerts);
    }
    if services.config.history.enabled && !events.is_empty() {
        let rows = events.iter().map(|(scope, at, rule, event)| {
            TimelineRow::alert(scope, *at, Some(*rule), event.clone())
        });
        services.store.save_timeline(&rows.collect::<Vec<_>>()).await?;
    }
    state.lock().await.tracker.events.drain(..events.len());
    for delivery in deliveries.into_values() {
        services.store.save_delivery(&delivery).await?;
        state.lock().await.deliveries.retain(|_, pending| *pending != delivery);
    }
    Ok(())
}
