//! Sends alerts to receivers. Each has its own loop, so that a slow one doesn't delay the others.

use std::{
    collections::HashSet,
    time::{Duration, Instant},
};

use futures::{StreamExt, stream::FuturesUnordered};
use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use menagerie_model::{
    access::Scope,
    alerts::{Alert, Delivery, Severity, receiver::Topic},
};
use menagerie_notify::{Content, Message};
use menagerie_service::Services;
use tokio::{sync::Mutex, time::sleep};
use tracing::{info, warn};

use super::AlertState;

/// Alerts that fire within this interval share a message. It doubles on repeated failures, up to
/// `MAX_BACKOFF`.
const BATCH_INTERVAL: Duration = Duration::from_secs(5);
const MAX_BACKOFF: Duration = Duration::from_secs(60);
/// How often firing alerts are sent to Alertmanager again.
const RESEND_INTERVAL: Duration = Duration::from_secs(60);

/// Keeps one loop running for each receiver of alerts, as receivers come and go.
pub(super) async fn run_all(services: &Services, shared: &Mutex<AlertState>) {
    let mut changes = services.alerts().receivers().subscribe();
    let mut running = HashSet::new();
    let mut loops = FuturesUnordered::new();
    loop {
        for receiver in services.alerts().receivers().current().subscribed_to(Topic::Alerts) {
            let name = receiver.config.name.clone();
            if running.insert(name.clone()) {
                loops.push(async move {
                    run(services, &name, shared).await;
                    name
                });
            }
        }
        tokio::select! {
            Some(name) = loops.next() => {
                running.remove(&name);
            }
            _ = changes.changed() => {}
        }
    }
}

/// Sends alerts until the receiver is removed or unsubscribes.
async fn run(services: &Services, name: &str, shared: &Mutex<AlertState>) {
    let mut delay = BATCH_INTERVAL;
    let mut resent_at = Instant::now();
    let mut failed = None::<Delivery>;
    loop {
        sleep(std::mem::replace(&mut delay, BATCH_INTERVAL)).await;
        let receivers = services.alerts().receivers().current();
        let Some(entry) = receivers.get(name).filter(|entry| entry.is_subscribed_to(Topic::Alerts))
        else {
            return;
        };
        let receiver = &entry.config;
        // Alerts remember receivers by name, and another team may have had this one.
        let may_see = |alert: &Alert| entry.stored.is_none() || is_in_scope(receiver, alert);
        let now = services.clock.now();
        let mut state = shared.lock().await;
        if state.is_standby {
            continue;
        }
        let is_quiet = receiver.quiet.as_ref().is_some_and(|quiet| quiet.contains(now));
        let accepts = |alert: &Alert| {
            matches_receiver(services, receiver, alert)
                && services.alerts().cache().muted_until(alert, now).is_none()
        };
        let is_alertmanager = receiver.kind == ReceiverKind::Alertmanager;
        // Alerts that Alertmanager already has must be kept alive during quiet hours too.
        let is_urgent = |alert: &Alert| {
            alert.rule.severity() == Severity::Critical
                || (is_alertmanager && alert.notified.contains_key(&receiver.name))
        };
        let mut due = state.tracker.due(&receiver.name, accepts, |alert| {
            may_see(alert) && (!is_quiet || is_urgent(alert))
        });
        let is_muted = |alert: &Alert| services.alerts().cache().muted_until(alert, now).is_some();
        let is_open_in_alertmanager = |alert: &&Alert| {
            is_alertmanager
                && may_see(alert)
                && alert.resolved_at.is_none()
                && alert.notified.contains_key(&receiver.name)
        };
        // Alertmanager pages until it sees the alert resolved. The alert is sent again if it
        // outlasts the mute.
        let muted =
            state.tracker.alerts().filter(is_open_in_alertmanager).filter(|alert| is_muted(alert));
        due.extend(muted.map(|alert| Alert { resolved_at: Some(now), ..alert.clone() }));
        let is_resend_due = resent_at.elapsed() > RESEND_INTERVAL;
        let needs_resend = |alert: &&Alert| {
            is_resend_due
                && is_open_in_alertmanager(alert)
                && !is_muted(alert)
                && alert.notified.get(&receiver.name) == Some(&true)
        };
        let firing: Vec<Alert> = state.tracker.alerts().filter(needs_resend).cloned().collect();
        drop(state);
        if !firing.is_empty() {
            resent_at = Instant::now();
            let diagnosed = diagnose(services, &firing);
            let message = Message {
                receiver,
                content: Content::Alerts(&diagnosed),
                origin: services.config.origin(),
                now,
            };
            if message.send().await.error.is_some() {
                shared.lock().await.tracker.mark_repeat_failed(&receiver.name, &firing);
            }
        }
        if due.is_empty() {
            continue;
        }
        let diagnosed = diagnose(services, &due);
        let mut delivery = Message {
            receiver,
            content: Content::Alerts(&diagnosed),
            origin: services.config.origin(),
            now,
        }
        .send()
        .await;
        if let Some(failed) = failed.take()
            && failed.id == delivery.id
        {
            delivery.tries += failed.tries;
        }
        let mut state = shared.lock().await;
        match delivery.error {
            None => {
                info!(receiver = receiver.name, alerts = due.len(), "sent alerts");
                state.tracker.mark_sent(&receiver.name, &due, services.clock.now());
            }
            Some(error) => {
                if delivery.tries == 1 {
                    warn!(receiver = receiver.name, "could not send alerts: {error:?}");
                    state.tracker.mark_failed(&receiver.name, &due, error, services.clock.now());
                }
                delay = MAX_BACKOFF.min(BATCH_INTERVAL * (1 << (delivery.tries - 1).min(4)));
                failed = Some(delivery.clone());
            }
        }
        state.deliveries.insert(delivery.id.clone(), delivery);
    }
}

fn diagnose(services: &Services, alerts: &[Alert]) -> Vec<Alert> {
    alerts.iter().map(|alert| services.actions().diagnose_alert(None, alert)).collect()
}

/// Returns whether the receiver subscribes to this alert. Alerts on a cluster or on Menagerie
/// itself go to every receiver whose scopes overlap them.
fn matches_receiver(services: &Services, receiver: &ReceiverConfig, alert: &Alert) -> bool {
    if alert.rule.severity() > receiver.severity || !is_in_scope(receiver, alert) {
        return false;
    }
    match &alert.scope {
        Scope::Ensemble(name) if !receiver.labels.is_empty() => services
            .state
            .observed(name)
            .is_some_and(|observed| receiver.labels.selects(&observed.labels)),
        _ => true,
    }
}

fn is_in_scope(receiver: &ReceiverConfig, alert: &Alert) -> bool {
    receiver.scopes().iter().any(|scope| scope.intersect(&alert.scope).is_some())
}
