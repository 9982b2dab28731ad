//! Sends alerts to one receiver. Each receiver has its own loop, so that a slow one doesn't delay the others.

use std::time::{Duration, Instant};

use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use menagerie_integrations::notify::Message;
use menagerie_model::{
    access::Scope,
    alert::{Alert, Delivery, Severity},
};
use menagerie_service::Services;
use tokio::{sync::Mutex, time::sleep};
use tracing::{info, warn};

use super::Desk;

/// Alerts that fire within this interval share a message. It doubles on repeated failures, up to `MAX_BACKOFF`.
const GATHER: Duration = Duration::from_secs(5);
const LONGEST: Duration = Duration::from_secs(60);
/// How often firing alerts are sent to Alertmanager again.
const REPEAT: Duration = Duration::from_secs(60);

pub(super) async fn run(services: &Services, to: &ReceiverConfig, desk: &Mutex<Desk>) {
    let (mut pause, mut repeated, mut failed) = (GATHER, Instant::now(), None::<Delivery>);
    loop {
        sleep(std::mem::replace(&mut pause, GATHER)).await;
        let (now, mut own) = (services.clock.now(), desk.lock().await);
        if own.stands_by {
            continue;
        }
        let is_quiet = to.quiet.as_ref().is_some_and(|quiet| quiet.holds(now));
        let wants = |alert: &Alert| is_for(services, to, alert) && services.alerting.muted_until(alert, now).is_none();
        let is_alertmanager = to.kind == ReceiverKind::Alertmanager;
        // Alerts that Alertmanager already has must be kept alive during quiet hours too.
        let is_urgent =
            |alert: &Alert| alert.rule.severity() == Severity::Critical || (is_alertmanager && alert.told.contains_key(&to.name));
        let mut due = own.tracker.due(&to.name, wants, |alert| !is_quiet || is_urgent(alert));
        let is_muted = |alert: &Alert| services.alerting.muted_until(alert, now).is_some();
        let is_open_there = |alert: &&Alert| is_alertmanager && alert.resolved_at.is_none() && alert.told.contains_key(&to.name);
        // Alertmanager pages until it sees the alert resolved. The alert is sent again if it outlasts the mute.
        let muted = own.tracker.alerts().filter(is_open_there).filter(|alert| is_muted(alert));
        due.extend(muted.map(|alert| Alert { resolved_at: Some(now), ..alert.clone() }));
        let repeats = repeated.elapsed() > REPEAT;
        let stands = |alert: &&Alert| repeats && is_open_there(alert) && !is_muted(alert) && alert.told.get(&to.name) == Some(&true);
        let standing: Vec<Alert> = own.tracker.alerts().filter(stands).cloned().collect();
        drop(own);
        if !standing.is_empty() {
            repeated = Instant::now();
            let repetition = Message { to, alerts: &standing, address: services.config.address(), now };
            if repetition.send().await.fault.is_some() {
                desk.lock().await.tracker.not_repeated(&to.name, &standing);
            }
        }
        if due.is_empty() {
            continue;
        }
        let mut delivery = Message { to, alerts: &due, address: services.config.address(), now }.send().await;
        delivery.tries += failed.take().filter(|failed| failed.id == delivery.id).map_or(0, |failed| failed.tries);
        let mut own = desk.lock().await;
        match delivery.fault {
            None => {
                info!(receiver = to.name, alerts = due.len(), "sent alerts");
                own.tracker.sent(&to.name, &due, services.clock.now());
            }
            Some(fault) => {
                if delivery.tries == 1 {
                    warn!(receiver = to.name, "could not send alerts: {fault:?}");
                    own.tracker.not_sent(&to.name, &due, fault, services.clock.now());
                }
                (pause, failed) = (LONGEST.min(GATHER * (1 << (delivery.tries - 1).min(4))), Some(delivery.clone()));
            }
        }
        own.deliveries.insert(delivery.id.clone(), delivery);
    }
}

/// Returns whether the receiver subscribes to this alert. Alerts on a cluster or on Menagerie itself go to every receiver whose scopes
/// overlap them.
fn is_for(services: &Services, to: &ReceiverConfig, alert: &Alert) -> bool {
    let is_within = to.ensembles.is_empty() || to.ensembles.iter().any(|scope| scope.meet(&alert.on).is_some());
    let has_labels = || match &alert.on {
        Scope::Ensemble(name) if !to.labels.is_empty() => services.present.observed(name).is_some_and(|one| to.labels.selects(&one.labels)),
        _ => true,
    };
    alert.rule.severity() <= to.severity && is_within && has_labels()
}
