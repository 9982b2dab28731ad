//! Injection of realistic faults.
//!
//! Two loops run concurrently: one for Menagerie and its dependencies, and one for members and
//! manual changes. They never take down more members at once than an ensemble tolerates.

mod members;
mod server;

use std::{sync::Arc, time::Duration};

use tokio::{task::JoinHandle, time::sleep};

use crate::{event_log::ALL, harness::Harness, proxy::Mode, rng::Rng};

/// Injects faults until the task is aborted.
pub async fn run(harness: Arc<Harness>) {
    tokio::join!(inject_loop(&harness, "panel"), inject_loop(&harness, "members"));
}

async fn inject_loop(harness: &Arc<Harness>, target: &str) {
    for n in 0..u32::MAX {
        let mut rng = Rng::new(harness.args.seed, target, n);
        sleep(if target == "panel" { rng.seconds(1.0, 6.0) } else { rng.seconds(3.0, 15.0) }).await;
        let guard = harness.fault_gate.begin_fault().await;
        let result = if target == "panel" {
            server::inject(harness, &mut rng).await
        } else {
            members::inject(harness, &mut rng).await
        };
        drop(guard);
        if let Err(error) = result {
            harness.log.print(ALL, format!("could not inject a fault: {error}"));
        }
    }
}

/// Stops injecting faults and restores all connections.
pub async fn stop(harness: &Harness, injector: JoinHandle<()>) {
    // Wait for active faults to end, so that none is left half done.
    let _quiet = harness.fault_gate.pause_faults().await;
    injector.abort();
    for replica in &harness.replicas {
        replica.set_proxy_mode(Mode::Normal);
    }
}

/// Picks a random ensemble that is healthy and allowed to lose a member now. Returns its namespace
/// and label.
fn choose_victim(harness: &Harness, rng: &mut Rng) -> Option<(String, &'static str)> {
    let activities = harness.activities.lock().clone();
    let eligible = activities.into_iter().filter(|(namespace, activity)| {
        (activity.allows_faults || activity.action.is_empty()) && is_steady(harness, namespace)
    });
    let victims: Vec<_> =
        eligible.map(|(namespace, activity)| (1, (namespace, activity.ensemble))).collect();
    rng.choose_weighted(&victims)
}

/// Returns whether the ensemble has at least three members, all serving.
fn is_steady(harness: &Harness, namespace: &str) -> bool {
    harness.is_healthy(namespace)
        && harness.monitor.with(|timeline| timeline.current_pods(namespace)).len() >= 3
}

async fn wait_until_steady(harness: &Harness, namespace: &str, timeout: Duration) -> bool {
    for _ in 0..timeout.as_millis() / 500 {
        if is_steady(harness, namespace) {
            return true;
        }
        sleep(Duration::from_millis(500)).await;
    }
    false
}
