//! Tracks which alerts are firing. Durations use a monotonic clock, so a jump of the wall clock
//! neither fires nor resolves an alert.

use std::{
    collections::{HashMap, HashSet},
    time::Duration,
};

use menagerie_model::{
    Timestamp,
    access::Scope,
    alerts::{Alert, AlertEvent, Evidence, Rule, RuleSettings},
};
use uuid::Uuid;

use super::Evaluation;

/// An alert resolves once its condition has been clear for as long as it took to fire, up to this
/// limit.
const MAX_RESOLVE_DELAY_S: u32 = 60;

/// The current time on both clocks.
#[derive(Clone, Copy, Debug)]
pub struct Now {
    /// The time shown to users.
    pub wall: Timestamp,
    /// The time since an arbitrary start, for measuring durations.
    pub monotonic: Duration,
}

/// An alert event for the timeline.
pub type TrackerEvent = (Scope, Timestamp, Rule, AlertEvent);

/// The unsettled alerts, and the rules that are about to fire or resolve.
#[derive(Debug, Default)]
pub struct Tracker {
    pub(super) subjects: HashMap<Scope, Subject>,
    /// The IDs of the alerts that changed since they were last stored.
    pub(super) changed: HashSet<String>,
    /// The events since the caller last drained this list.
    pub events: Vec<TrackerEvent>,
}

#[derive(Debug, Default)]
pub(super) struct Subject {
    pub alerts: Vec<Alert>,
    streaks: HashMap<Rule, Streak>,
}

/// A pending transition: whether the rule's condition is met, and since when.
#[derive(Clone, Copy, Debug)]
struct Streak {
    is_active: bool,
    since: Duration,
}

impl Tracker {
    /// Applies one evaluation of a subject's rules, which must be ordered worst first.
    pub fn update(
        &mut self,
        scope: &Scope,
        evaluations: impl IntoIterator<Item = (Rule, RuleSettings, Evaluation)>,
        now: Now,
    ) {
        let mut has_health_alert = false;
        for (rule, settings, evaluation) in evaluations {
            let evaluation = match evaluation {
                _ if settings.is_off => Evaluation::Clear,
                Evaluation::Active(_)
                    if has_health_alert && rule.is_health_rule() && rule != Rule::Unreachable =>
                {
                    Evaluation::Inhibited
                }
                evaluation => evaluation,
            };
            has_health_alert |=
                rule.is_health_rule() && matches!(evaluation, Evaluation::Active(_));
            if matches!(evaluation, Evaluation::Active(_) | Evaluation::Inhibited)
                && !self.subjects.contains_key(scope)
            {
                self.subjects.insert(scope.clone(), Subject::default());
            }
            has_health_alert |=
                self.transition(scope, rule, settings, evaluation, now) && rule.is_health_rule();
        }
    }

    /// Fires or resolves a rule's alert if it is due. Returns whether it is firing afterwards.
    fn transition(
        &mut self,
        scope: &Scope,
        rule: Rule,
        settings: RuleSettings,
        evaluation: Evaluation,
        now: Now,
    ) -> bool {
        let Some(subject) = self.subjects.get_mut(scope) else { return false };
        let is_open = |alert: &Alert| alert.rule == rule && alert.resolved_at.is_none();
        let is_firing = subject.alerts.iter().any(is_open);
        let is_active = matches!(evaluation, Evaluation::Active(_) | Evaluation::Inhibited);
        // The cause is often found after the alert has fired. Update the evidence without notifying
        // again.
        if let Evaluation::Active(evidence @ Evidence::Finding(_)) = &evaluation
            && let Some(alert) = subject.alerts.iter_mut().find(|alert| is_open(alert))
            && alert.evidence != *evidence
        {
            alert.evidence = evidence.clone();
            self.changed.insert(alert.id.clone());
        }
        if evaluation == Evaluation::Undecided || is_firing == is_active {
            subject.streaks.remove(&rule);
            return is_firing;
        }
        let new_streak = Streak { is_active, since: now.monotonic };
        let streak = subject.streaks.entry(rule).or_insert(new_streak);
        if streak.is_active != is_active {
            *streak = new_streak;
        }
        let elapsed = now.monotonic.saturating_sub(streak.since);
        let delay_s =
            if is_active { settings.for_s } else { settings.for_s.min(MAX_RESOLVE_DELAY_S) };
        if elapsed.as_secs() < u64::from(delay_s) {
            return is_firing;
        }
        let since = now.wall.plus_ms(-i64::try_from(elapsed.as_millis()).unwrap_or_default());
        match evaluation {
            Evaluation::Active(evidence) => {
                let alert = new_alert(scope, rule, since, evidence);
                self.changed.insert(alert.id.clone());
                subject.alerts.push(alert);
            }
            Evaluation::Clear => {
                for alert in subject.alerts.iter_mut().filter(|alert| is_open(alert)) {
                    alert.resolved_at = Some(since.max(alert.since));
                    self.changed.insert(alert.id.clone());
                }
            }
            Evaluation::Inhibited | Evaluation::Undecided => return is_firing,
        }
        subject.streaks.remove(&rule);
        let event = if is_active { AlertEvent::Fired } else { AlertEvent::Resolved };
        self.events.push((scope.clone(), now.wall, rule, event));
        is_active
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
    pub fn mark_stored(&mut self, alerts: &[Alert]) {
        for alert in alerts {
            if let Some(subject) = self.subjects.get(&alert.scope)
                && subject.alerts.contains(alert)
            {
                self.changed.remove(&alert.id);
            }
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
            let alerts = &mut self.subjects.entry(alert.scope.clone()).or_default().alerts;
            match alerts.iter_mut().find(|tracked| tracked.id == alert.id) {
                Some(tracked) => tracked.acknowledged_by.clone_from(&alert.acknowledged_by),
                None => alerts.push(alert.clone()),
            }
        }
    }
}

fn new_alert(scope: &Scope, rule: Rule, since: Timestamp, evidence: Evidence) -> Alert {
    let id = Uuid::now_v7().to_string();
    Alert {
        id,
        scope: scope.clone(),
        rule,
        since,
        resolved_at: None,
        evidence,
        acknowledged_by: None,
        diagnosis: None,
        notified: Default::default(),
    }
}
