//! Sends alerts to receivers. Each has its own loop, so that a slow one doesn't delay the others.

use std::{
    collections::HashSet,
    time::{Duration, Instant},
};

use futures::{StreamExt, stream::FuturesUnordered};
use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use menagerie_model::{
    Timestamp,
    access::Scope,
    alerts::{Alert, Delivery, Severity, receiver::Topic},
};
use menagerie_notify::{Content, Message};
use menagerie_service::Services;
use menagerie_state::alerts::Tracker;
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
        let round = Round {
            services,
            receiver: &entry.config,
            is_stored: entry.stored.is_some(),
            now: services.clock.now(),
        };
        let mut state = shared.lock().await;
        if !state.is_active(services) {
            continue;
        }
        let due = round.take_due(&mut state.tracker);
        let is_resend_due = resent_at.elapsed() > RESEND_INTERVAL;
        let firing = if is_resend_due { round.list_to_resend(&state.tracker) } else { Vec::new() };
        drop(state);

        if !firing.is_empty() {
            resent_at = Instant::now();
            if round.send(&firing).await.error.is_some() {
                shared.lock().await.tracker.mark_repeat_failed(&round.receiver.name, &firing);
            }
        }
        if due.is_empty() {
            continue;
        }
        let mut delivery = round.send(&due).await;
        if let Some(failed) = failed.take()
            && failed.id == delivery.id
        {
            delivery.tries += failed.tries;
        }
        let mut state = shared.lock().await;
        round.record(&mut state.tracker, &due, &delivery);
        if delivery.error.is_some() {
            delay = MAX_BACKOFF.min(BATCH_INTERVAL * (1 << (delivery.tries - 1).min(4)));
            failed = Some(delivery.clone());
        }
        state.deliveries.insert(delivery.id.clone(), delivery);
    }
}

/// One turn of a receiver's loop.
struct Round<'a> {
    services: &'a Services,
    receiver: &'a ReceiverConfig,
    /// Whether the receiver is in Postgres, and not in the configuration file.
    is_stored: bool,
    now: Timestamp,
}

impl Round<'_> {
    /// Returns the alerts that the receiver has yet to hear of, and records the attempt.
    fn take_due(&self, tracker: &mut Tracker) -> Vec<Alert> {
        let is_quiet = self.receiver.quiet.as_ref().is_some_and(|quiet| quiet.contains(self.now));
        let mut due = tracker.due(
            &self.receiver.name,
            |alert| matches_receiver(self.services, self.receiver, alert) && !self.is_muted(alert),
            |alert| self.may_see(alert) && (!is_quiet || self.is_urgent(alert)),
        );
        // Alertmanager pages until it sees the alert resolved. The alert is sent again if it
        // outlasts the mute.
        for alert in tracker.alerts() {
            if self.is_open_in_alertmanager(alert) && self.is_muted(alert) {
                due.push(Alert { resolved_at: Some(self.now), ..alert.clone() });
            }
        }
        due
    }

    /// Returns the firing alerts that Alertmanager has confirmed, and must hear of again.
    fn list_to_resend(&self, tracker: &Tracker) -> Vec<Alert> {
        tracker
            .alerts()
            .filter(|alert| self.is_open_in_alertmanager(alert) && !self.is_muted(alert))
            .filter(|alert| alert.notified.get(&self.receiver.name) == Some(&true))
            .cloned()
            .collect()
    }

    async fn send(&self, alerts: &[Alert]) -> Delivery {
        let diagnosed = diagnose(self.services, alerts);
        let message = Message {
            receiver: self.receiver,
            content: Content::Alerts(&diagnosed),
            origin: self.services.config.origin(),
            now: self.now,
        };
        message.send().await
    }

    /// Records a success, or the first failure of a message.
    fn record(&self, tracker: &mut Tracker, alerts: &[Alert], delivery: &Delivery) {
        let receiver = self.receiver;
        match delivery.error {
            None => {
                info!(receiver = receiver.name, alerts = alerts.len(), "sent alerts");
                tracker.mark_sent(&receiver.name, alerts, self.services.clock.now());
            }
            Some(error) if delivery.tries == 1 => {
                warn!(receiver = receiver.name, "could not send alerts: {error:?}");
                tracker.mark_failed(&receiver.name, alerts, error, self.services.clock.now());
            }
            Some(_) => {}
        }
    }

    /// Alerts remember receivers by name, and another team may have had this one.
    fn may_see(&self, alert: &Alert) -> bool {
        !self.is_stored || is_in_scope(self.receiver, alert)
    }

    fn is_muted(&self, alert: &Alert) -> bool {
        self.services.alerts().cache().muted_until(alert, self.now).is_some()
    }

    /// Alerts that Alertmanager already has must be kept alive during quiet hours too.
    fn is_urgent(&self, alert: &Alert) -> bool {
        alert.rule.severity() == Severity::Critical || self.is_known_to_alertmanager(alert)
    }

    fn is_open_in_alertmanager(&self, alert: &Alert) -> bool {
        self.is_known_to_alertmanager(alert) && self.may_see(alert) && alert.resolved_at.is_none()
    }

    fn is_known_to_alertmanager(&self, alert: &Alert) -> bool {
        self.receiver.kind == ReceiverKind::Alertmanager
            && alert.notified.contains_key(&self.receiver.name)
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
