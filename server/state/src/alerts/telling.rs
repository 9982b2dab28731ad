//! What a receiver still has to hear. There is no queue: each alert knows who has heard of it, so a mute that ends, a night that is over and a receiver
//! that comes back all lead to one message of what is so then.

use menagerie_model::{
    Timestamp,
    alert::{Alert, AlertEvent, DeliveryFault},
    timestamp::DAY,
};

use super::Tracker;

impl Tracker {
    /// The next message, the most urgent first: alerts that it `wants` and has not confirmed, and the ends of those that it may have heard of.
    pub fn due(&mut self, receiver: &str, wants: impl Fn(&Alert) -> bool, may_hear: impl Fn(&Alert) -> bool) -> Vec<Alert> {
        let mut due = Vec::new();
        for alert in self.subjects.values_mut().flat_map(|subject| &mut subject.alerts) {
            let told = alert.told.get(receiver).copied();
            let is_due = if alert.resolved_at.is_some() { told.is_some() } else { told != Some(true) && wants(alert) };
            if is_due && may_hear(alert) {
                if told.is_none() {
                    // A message without an answer may have arrived.
                    alert.told.insert(receiver.into(), false);
                    self.changed.insert(alert.id.clone());
                }
                due.push(alert.clone());
            }
        }
        due.sort_by(|a, b| (a.resolved_at.is_some(), a.rule.severity(), &a.id).cmp(&(b.resolved_at.is_some(), b.rule.severity(), &b.id)));
        due
    }

    /// It has taken that message.
    pub fn sent(&mut self, receiver: &str, message: &[Alert], now: Timestamp) {
        for sent in message {
            let is_resolved = sent.resolved_at.is_some();
            let known = self.subjects.get_mut(&sent.on).and_then(|subject| subject.alerts.iter_mut().find(|alert| alert.id == sent.id));
            if let Some(alert) = known {
                if is_resolved {
                    alert.told.remove(receiver)
                } else {
                    alert.told.insert(receiver.into(), true)
                };
                self.changed.insert(alert.id.clone());
            }
            self.happened.push((sent.on.clone(), now, sent.rule, AlertEvent::Sent { receiver: receiver.into(), is_resolved }));
        }
    }

    /// It has not.
    pub fn not_sent(&mut self, receiver: &str, message: &[Alert], fault: DeliveryFault, now: Timestamp) {
        let event = |alert: &Alert| (alert.on.clone(), now, alert.rule, AlertEvent::NotSent { receiver: receiver.into(), fault });
        self.happened.extend(message.iter().map(event));
    }

    /// Makes alerts due again whose repetition failed.
    pub fn not_repeated(&mut self, receiver: &str, message: &[Alert]) {
        for alert in self.subjects.values_mut().flat_map(|subject| &mut subject.alerts) {
            if let Some(is_confirmed) = alert.told.get_mut(receiver).filter(|_| message.iter().any(|sent| sent.id == alert.id)) {
                *is_confirmed = false;
                self.changed.insert(alert.id.clone());
            }
        }
    }

    /// Gives up on ends that could not be told for a day, as to a receiver that was removed.
    pub fn give_up(&mut self, now: Timestamp) {
        for alert in self.subjects.values_mut().flat_map(|subject| &mut subject.alerts) {
            if !alert.told.is_empty() && alert.resolved_at.is_some_and(|at| at.plus_ms(DAY) < now) {
                alert.told.clear();
                self.changed.insert(alert.id.clone());
            }
        }
    }
}
