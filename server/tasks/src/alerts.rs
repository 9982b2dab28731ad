//! Evaluates alert rules and notifies receivers, on the one replica that holds the lease.
//!
//! Neither waits for Postgres. Missed writes are made when it is back, and its outage is itself an alert.

mod look;
mod tell;

use std::{
    collections::HashMap,
    sync::Arc,
    time::{Duration, Instant},
};

use futures::future::{join_all, join4};
use menagerie_core::error::Result;
use menagerie_model::alert::Delivery;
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

const LOOK: Duration = Duration::from_secs(2);
const WRITE: Duration = Duration::from_secs(2);
const AGE: Duration = Duration::from_secs(3_600);
/// The time allowed for the final writes.
const FAREWELL: Duration = Duration::from_secs(3);
/// The maximum number of timeline entries buffered for Postgres. Beyond it, the oldest are dropped.
const MOST_WAITING: usize = 10_000;

/// The state shared by the alert loops.
#[derive(Default)]
struct Desk {
    tracker: Tracker,
    /// Whether another replica held the lease at the last check. A replica that has never reached Postgres is active, because a duplicate
    /// alert is better than none.
    stands_by: bool,
    /// The latest delivery attempt of each message, until it is stored.
    deliveries: HashMap<String, Delivery>,
}

/// Runs the alert loops until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    let (holder, desk, began) = (Uuid::now_v7(), Mutex::new(Desk::default()), Instant::now());
    if !services.config.alerts.enabled {
        return;
    }
    let look = async {
        loop {
            sleep(LOOK).await;
            let mut desk = desk.lock().await;
            if !desk.stands_by {
                look::at_all(&services, &mut desk.tracker, Now { wall: services.clock.now(), steady: began.elapsed() });
            }
        }
    };
    let write = async {
        loop {
            if let Err(error) = exchange(&services, holder, &desk).await {
                debug!("{}", error.chain());
                let desk = desk.lock().await;
                if !desk.stands_by {
                    services.alerting.alerts.send_replace(Arc::new(desk.tracker.alerts().cloned().collect()));
                }
            }
            sleep(WRITE).await;
        }
    };
    let age = async {
        loop {
            sleep(AGE).await;
            desk.lock().await.tracker.give_up(services.clock.now());
            drop(services.store.age_alerts(services.clock.now()).await);
        }
    };
    let tell = join_all(services.config.alerts.receivers.iter().map(|receiver| tell::run(&services, receiver, &desk)));
    stop.run_until_cancelled(join4(look, write, age, tell)).await;
    drop(timeout(FAREWELL, async { (store(&services, &desk).await, services.store.release_history(holder).await) }).await);
}

/// Writes pending changes, renews the lease, and reads the changes made by users and other replicas.
async fn exchange(services: &Services, holder: Uuid, desk: &Mutex<Desk>) -> Result<()> {
    store(services, desk).await?;
    // Cluster names can't contain a slash. Replicas with a different set of clusters use a different lease.
    let mut clusters: Vec<&str> = services.clusters.iter().map(|cluster| cluster.name()).collect();
    clusters.sort_unstable();
    let stands_by = services.store.lease_history(holder, &[format!("alerts/{}", clusters.join("/"))]).await?.is_empty();
    let stored = services.refresh_alerts().await?;
    let mut desk = desk.lock().await;
    desk.stands_by = stands_by;
    if stands_by {
        desk.tracker.forget_stored();
    } else {
        desk.tracker.adopt(&stored);
    }
    Ok(())
}

async fn store(services: &Services, desk: &Mutex<Desk>) -> Result<()> {
    let (alerts, happened, deliveries) = {
        let mut desk = desk.lock().await;
        let surplus = desk.tracker.happened.len().saturating_sub(MOST_WAITING);
        desk.tracker.happened.drain(..surplus);
        (desk.tracker.changed(), desk.tracker.happened.clone(), desk.deliveries.clone())
    };
    if !alerts.is_empty() {
        services.store.keep_alerts(&alerts).await?;
        desk.lock().await.tracker.stored(&alerts);
    }
    if services.config.history.enabled && !happened.is_empty() {
        let rows = happened.iter().map(|(on, at, rule, what)| TimelineRow::alert(on, *at, Some(*rule), what.clone()));
        services.store.keep_timeline(&rows.collect::<Vec<_>>()).await?;
    }
    desk.lock().await.tracker.happened.drain(..happened.len());
    for delivery in deliveries.into_values() {
        services.store.keep_delivery(&delivery).await?;
        desk.lock().await.deliveries.retain(|_, waiting| *waiting != delivery);
    }
    Ok(())
}
