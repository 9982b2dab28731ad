//! Tracks the notifications that each receiver is due.
//!
//! There is no queue: each alert records which receivers were notified. When a mute or quiet hours
//! end, or a receiver recovers, it gets one message with the current state.

use menagerie_model::{
    Timestamp,
    alerts::{Alert, AlertEvent, DeliveryError},
    timestamp::DAY,
};

use super::Tracker;

impl Tracker {
    /// Returns the alerts for a receiver's next message, most urgent first.
    ///
    /// These are the firing alerts that it `wants` and hasn't confirmed, and the resolved alerts
    /// that it may have been notified of.
    pub fn due(
        &mut self,
        receiver: &str,
        wants: impl Fn(&Alert) -> bool,
        can_notify: impl Fn(&Alert) -> bool,
    ) -> Vec<Alert> {
        let mut due = Vec::new();
        for alert in self.subjects.values_mut().flat_map(|subject| &mut subject.alerts) {
            let delivery = alert.notified.get(receiver).copied();
            let is_due = if alert.resolved_at.is_some() {
                delivery.is_some()
            } else {
                delivery != Some(true) && wants(alert)
            };
            if is_due && can_notify(alert) {
                if delivery.is_none() {
                    // Record the attempt first: a message may arrive even if there is no response.
                    alert.notified.insert(receiver.into(), false);
                    self.changed.insert(alert.id.clone());
                }
                due.push(alert.clone());
            }
        }
        due.sort_by(|a, b| {
            (a.resolved_at.is_some(), a.rule.severity(), &a.id).cmp(&(
                b.resolved_at.is_some(),
                b.rule.severity(),
                &b.id,
            ))
        });
        due
    }

    /// Records that the receiver accepted a message.
    pub fn mark_sent(&mut self, receiver: &str, message: &[Alert], now: Timestamp) {
        for sent in message {
            let is_resolved = sent.resolved_at.is_some();
            let tracked = self
                .subjects
                .get_mut(&sent.scope)
                .and_then(|subject| subject.alerts.iter_mut().find(|alert| alert.id == sent.id));
            if let Some(alert) = tracked {
                if is_resolved {
                    alert.notified.remove(receiver)
                } else {
                    alert.notified.insert(receiver.into(), true)
                };
                self.changed.insert(alert.id.clone());
            }
            self.events.push((
                sent.scope.clone(),
                now,
                sent.rule,
                AlertEvent::Sent { receiver: receiver.into(), is_resolved },
            ));
        }
    }

    /// Records that a message could not be delivered.
    pub fn mark_failed(
        &mut self,
        receiver: &str,
        message: &[Alert],
        error: DeliveryError,
        now: Timestamp,
    ) {
        let event = |alert: &Alert| {
            (
                alert.scope.clone(),
                now,
                alert.rule,
                AlertEvent::NotSent { receiver: receiver.into(), error },
            )
        };
        self.events.extend(message.iter().map(event));
    }

    /// Marks alerts as due again after a repeat notification failed.
    pub fn mark_repeat_failed(&mut self, receiver: &str, message: &[Alert]) {
        for alert in self.subjects.values_mut().flat_map(|subject| &mut subject.alerts) {
            if let Some(is_confirmed) = alert.notified.get_mut(receiver)
                && message.iter().any(|sent| sent.id == alert.id)
            {
                *is_confirmed = false;
                self.changed.insert(alert.id.clone());
            }
        }
    }

    /// Drops resolution notices that have been undeliverable for a day, for example because the
    /// receiver was removed.
    pub fn expire_undelivered(&mut self, now: Timestamp) {
        for alert in self.subjects.values_mut().flat_map(|subject| &mut subject.alerts) {
            if !alert.notified.is_empty()
                && alert.resolved_at.is_some_and(|at| at.plus_ms(DAY) < now)
            {
                alert.notified.clear();
                self.changed.insert(alert.id.clone());
            }
        }
    }
}
