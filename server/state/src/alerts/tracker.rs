//! Tracks which alerts are firing. Durations use a monotonic clock, so a jump of the wall clock neither fires nor resolves an alert.

use std::{
    collections::{HashMap, HashSet},
    time::Duration,
};

use menagerie_model::{
    Timestamp,
    access::Scope,
    alert::{Alert, AlertEvent, Evidence, InForce, Rule},
};
use uuid::Uuid;

use super::Sign;

/// An alert resolves once its condition has been clear for as long as it took to fire, up to this limit.
const CLEARS_S: u32 = 60;

/// The current time on both clocks.
#[derive(Clone, Copy, Debug)]
pub struct Now {
    /// The time shown to users.
    pub wall: Timestamp,
    /// The time since an arbitrary start, for measuring durations.
    pub steady: Duration,
}

/// An alert event for the timeline.
pub type Happened = (Scope, Timestamp, Rule, AlertEvent);

/// The unsettled alerts, and the rules that are about to fire or resolve.
#[derive(Debug, Default)]
pub struct Tracker {
    pub(super) subjects: HashMap<Scope, Subject>,
    /// The IDs of the alerts that changed since they were last stored.
    pub(super) changed: HashSet<String>,
    /// The events since the caller last drained this list.
    pub happened: Vec<Happened>,
}

#[derive(Debug, Default)]
pub(super) struct Subject {
    pub alerts: Vec<Alert>,
    /// For each pending transition: whether the rule's condition is met, and since when.
    streaks: HashMap<Rule, (bool, Duration)>,
}

impl Tracker {
    /// Applies one evaluation of a subject's rules, which must be ordered worst first.
    pub fn look(&mut self, on: &Scope, signs: impl IntoIterator<Item = (Rule, InForce, Sign)>, now: Now) {
        let mut is_said = false;
        for (rule, in_force, sign) in signs {
            let sign = match sign {
                _ if in_force.is_off => Sign::Clear,
                Sign::Holds(_) if is_said && rule.is_of_health() && rule != Rule::Unreachable => Sign::Covered,
                sign => sign,
            };
            is_said |= rule.is_of_health() && matches!(sign, Sign::Holds(_));
            if matches!(sign, Sign::Holds(_) | Sign::Covered) && !self.subjects.contains_key(on) {
                self.subjects.insert(on.clone(), Subject::default());
            }
            is_said |= self.turn(on, rule, in_force, sign, now) && rule.is_of_health();
        }
    }

    /// Fires or resolves a rule's alert if it is due. Returns whether it is firing afterwards.
    fn turn(&mut self, on: &Scope, rule: Rule, in_force: InForce, sign: Sign, now: Now) -> bool {
        let Some(subject) = self.subjects.get_mut(on) else { return false };
        let is_open = |alert: &Alert| alert.rule == rule && alert.resolved_at.is_none();
        let (fires, holds) = (subject.alerts.iter().any(is_open), matches!(sign, Sign::Holds(_) | Sign::Covered));
        // The cause is often found after the alert has fired. Update the evidence without notifying again.
        if let Sign::Holds(evidence @ Evidence::Finding(_)) = &sign
            && let Some(alert) = subject.alerts.iter_mut().find(|alert| is_open(alert))
            && alert.evidence != *evidence
        {
            alert.evidence = evidence.clone();
            self.changed.insert(alert.id.clone());
        }
        if sign == Sign::Undecided || fires == holds {
            subject.streaks.remove(&rule);
            return fires;
        }
        let streak = subject.streaks.entry(rule).or_insert((holds, now.steady));
        if streak.0 != holds {
            *streak = (holds, now.steady);
        }
        let lasted = now.steady.saturating_sub(streak.1);
        if lasted.as_secs() < if holds { in_force.for_s } else { in_force.for_s.min(CLEARS_S) }.into() {
            return fires;
        }
        let since = now.wall.plus_ms(-i64::try_from(lasted.as_millis()).unwrap_or_default());
        match sign {
            Sign::Holds(evidence) => {
                let alert = fired(on, rule, since, evidence);
                self.changed.insert(alert.id.clone());
                subject.alerts.push(alert);
            }
            Sign::Clear => {
                for alert in subject.alerts.iter_mut().filter(|alert| is_open(alert)) {
                    alert.resolved_at = Some(since.max(alert.since));
                    self.changed.insert(alert.id.clone());
                }
            }
            Sign::Covered | Sign::Undecided => return fires,
        }
        subject.streaks.remove(&rule);
        self.happened.push((on.clone(), now.wall, rule, if holds { AlertEvent::Fired } else { AlertEvent::Resolved }));
        holds
    }

    /// Returns every scope that has an alert or is about to get one.
    pub fn subjects(&self) -> Vec<Scope> {
        self.subjects.keys().cloned().collect()
    }

    /// Returns the unsettled alerts, and those whose resolution isn't stored yet.
    pub fn alerts(&self) -> impl Iterator<Item = &Alert> {
        self.subjects.values().flat_map(|subject| &subject.alerts)
    }

    /// Returns the alerts that need to be stored.
    pub fn changed(&self) -> Vec<Alert> {
        self.alerts().filter(|alert| self.changed.contains(&alert.id)).cloned().collect()
    }

    /// Marks alerts as stored, except those that have changed again since.
    pub fn stored(&mut self, alerts: &[Alert]) {
        for alert in alerts.iter().filter(|alert| self.subjects.get(&alert.on).is_some_and(|subject| subject.alerts.contains(alert))) {
            self.changed.remove(&alert.id);
        }
    }

    /// Drops everything but unstored changes, when another replica takes over.
    pub fn forget_stored(&mut self) {
        self.subjects.retain(|_, subject| {
            subject.streaks.clear();
            subject.alerts.retain(|alert| self.changed.contains(&alert.id));
            !subject.alerts.is_empty()
        });
    }

    /// Merges the stored alerts: drops settled alerts, and adopts those that another replica fired.
    pub fn adopt(&mut self, stored: &[Alert]) {
        self.subjects.retain(|_, subject| {
            subject.alerts.retain(|alert| !alert.is_settled() || self.changed.contains(&alert.id));
            !subject.alerts.is_empty() || !subject.streaks.is_empty()
        });
        for alert in stored {
            let alerts = &mut self.subjects.entry(alert.on.clone()).or_default().alerts;
            match alerts.iter_mut().find(|known| known.id == alert.id) {
                Some(known) => known.acknowledged_by.clone_from(&alert.acknowledged_by),
                None => alerts.push(alert.clone()),
            }
        }
    }
}

fn fired(on: &Scope, rule: Rule, since: Timestamp, evidence: Evidence) -> Alert {
    let id = Uuid::now_v7().to_string();
    Alert { id, on: on.clone(), rule, since, resolved_at: None, evidence, acknowledged_by: None, told: Default::default() }
}
