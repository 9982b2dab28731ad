//! Which alerts fire. Durations count by a clock that nobody sets, so a wall clock that jumps neither fires nor ends any.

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

/// An alert ends once its rule has not held for as long as it had to hold, and for so many seconds at most.
const CLEARS_S: u32 = 60;

/// A moment by both clocks.
#[derive(Clone, Copy, Debug)]
pub struct Now {
    /// For people.
    pub wall: Timestamp,
    /// Since some beginning.
    pub steady: Duration,
}

/// Something for the timeline.
pub type Happened = (Scope, Timestamp, Rule, AlertEvent);

/// Alerts that are not settled, and rules that are about to turn.
#[derive(Debug, Default)]
pub struct Tracker {
    pub(super) subjects: HashMap<Scope, Subject>,
    /// Ids of those that changed since they were last stored.
    pub(super) changed: HashSet<String>,
    /// Since it was last emptied.
    pub happened: Vec<Happened>,
}

#[derive(Debug, Default)]
pub(super) struct Subject {
    pub alerts: Vec<Alert>,
    /// Since when a rule has held, or has not.
    streaks: HashMap<Rule, (bool, Duration)>,
}

impl Tracker {
    /// Takes in one look at the rules of a subject, the worst first.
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

    /// Answers whether the rule fires afterwards.
    fn turn(&mut self, on: &Scope, rule: Rule, in_force: InForce, sign: Sign, now: Now) -> bool {
        let Some(subject) = self.subjects.get_mut(on) else { return false };
        let is_open = |alert: &Alert| alert.rule == rule && alert.resolved_at.is_none();
        let (fires, holds) = (subject.alerts.iter().any(is_open), matches!(sign, Sign::Holds(_) | Sign::Covered));
        // Its cause is often found after it has fired. It is then shown, and not sent anew.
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

    /// Everything that has an alert or is about to.
    pub fn subjects(&self) -> Vec<Scope> {
        self.subjects.keys().cloned().collect()
    }

    /// Those that are not settled, and those whose end has not been stored yet.
    pub fn alerts(&self) -> impl Iterator<Item = &Alert> {
        self.subjects.values().flat_map(|subject| &subject.alerts)
    }

    /// Those that have to be stored.
    pub fn changed(&self) -> Vec<Alert> {
        self.alerts().filter(|alert| self.changed.contains(&alert.id)).cloned().collect()
    }

    /// They have been. One that has changed again since still has to be.
    pub fn stored(&mut self, alerts: &[Alert]) {
        for alert in alerts.iter().filter(|alert| self.subjects.get(&alert.on).is_some_and(|subject| subject.alerts.contains(alert))) {
            self.changed.remove(&alert.id);
        }
    }

    /// Leaves all to another replica, but for what has yet to be stored.
    pub fn forget_stored(&mut self) {
        self.subjects.retain(|_, subject| {
            subject.streaks.clear();
            subject.alerts.retain(|alert| self.changed.contains(&alert.id));
            !subject.alerts.is_empty()
        });
    }

    /// Goes on with what is stored: forgets what is settled, and takes in what another replica began.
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
