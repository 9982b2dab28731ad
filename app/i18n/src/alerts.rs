//! Messages about alerts, for pages and notifications.

pub mod receivers;
pub mod rules;

use menagerie_model::{
    Timestamp,
    access::Scope,
    alerts::{Alert, AlertEvent, DeliveryError, Evidence, Rule, RuleSettings, Severity},
    ensemble::gauge::Unit,
};

use super::Messages;
use crate::Explained;

pub struct AlertMessages {
    pub title: &'static str,
    pub sections: &'static str,
    pub firing: &'static str,
    pub open_problems: &'static str,
    pub rules: &'static str,
    pub receivers: &'static str,
    pub show_all: &'static str,
    pub disabled: Explained,
    pub no_receivers: Explained,
    pub none: Explained,
    pub no_match: Explained,
    pub search: &'static str,
    pub clear_filters: &'static str,
    pub facets: FacetNames,
    pub states: StateLabels,
    pub by_rule: &'static str,
    pub by_ensemble: &'static str,
    pub alert_count: fn(u64) -> String,
    pub listed: &'static str,
    pub truncated: &'static str,
    pub rule: fn(Rule) -> &'static str,
    pub advice: fn(Rule) -> &'static str,
    pub amount: fn(Unit, u32) -> String,
    pub severity: fn(Severity) -> &'static str,
    pub limit_reached: fn(&str, &str, &str) -> String,
    pub resolved_label: &'static str,
    pub since: &'static str,
    pub lasted: fn(&str) -> String,
    pub sent_to: fn(&[String]) -> String,
    pub sending_to: fn(&[String]) -> String,
    pub acknowledged: fn(&str) -> String,
    pub muted_until: fn(&str) -> String,
    pub acknowledge: &'static str,
    pub mute: &'static str,
    pub unmute: &'static str,
    pub mutes: &'static str,
    pub new_mute: &'static str,
    pub mute_note: &'static str,
    pub all_rules: &'static str,
    pub scope_hint: &'static str,
    pub hours_hint: &'static str,
    pub resolved: &'static str,
    pub none_resolved: &'static str,
    pub resolved_unknown: &'static str,
    pub columns: RuleColumns,
    pub condition: fn(Option<(bool, String)>, &str) -> String,
    pub turned_off: &'static str,
    pub needs_prometheus: &'static str,
    pub change: &'static str,
    pub thresholds: &'static str,
    pub thresholds_note: &'static str,
    pub set: &'static str,
    pub remove: &'static str,
    pub turn_off: &'static str,
    pub labels_hint: &'static str,
    pub limit_hint: &'static str,
    pub seconds_hint: &'static str,
    pub min_severity: fn(Severity) -> &'static str,
    pub quiet_hours: fn(&str) -> String,
    pub test: &'static str,
    pub test_message: &'static str,
    pub deliveries: &'static str,
    pub no_deliveries: &'static str,
    pub delivered: &'static str,
    pub failed: &'static str,
    pub attempts: fn(u32) -> String,
    pub and_more: fn(u64) -> String,
    pub delivery_error: fn(DeliveryError) -> String,
    pub event: fn(Option<Rule>, &AlertEvent) -> String,
}

pub struct RuleColumns {
    pub rule: &'static str,
    pub severity: &'static str,
    pub fires: &'static str,
    pub now: &'static str,
}

pub struct StateLabels {
    pub open: &'static str,
    pub acknowledged: &'static str,
    pub muted: &'static str,
}

pub struct FacetNames {
    pub severity: &'static str,
    pub state: &'static str,
    pub rule: &'static str,
}

impl Messages {
    /// Returns the name of an alert's scope, or the product's name for a global alert.
    pub fn alert_subject(&self, scope: &Scope) -> String {
        if *scope == Scope::Everything { self.shell.product.into() } else { scope.to_string() }
    }

    /// Formats an alert as one line.
    pub fn alert_line(&self, scope: &Scope, rule: Rule, is_resolved: bool) -> String {
        let state = if is_resolved {
            self.alerts.resolved_label
        } else {
            (self.alerts.severity)(rule.severity())
        };
        format!("[{state}] {}: {}", self.alert_subject(scope), (self.alerts.rule)(rule))
    }

    /// Returns the reason that an alert fired, and advice.
    pub fn explain_alert(&self, alert: &Alert, now: Timestamp) -> (String, String) {
        let text = &self.alerts;
        let remedies = alert.diagnosis.as_ref().map_or(&[][..], |diagnosis| &diagnosis.remedies);
        let unit = alert.rule.gauge().map_or(Unit::Count, |gauge| gauge.unit());
        let (fact, advice) = match &alert.evidence {
            Evidence::Plain => (String::new(), String::new()),
            Evidence::Finding(finding) => {
                ((self.finding.fact)(finding, now), self.finding.advice_text(finding, remedies))
            }
            Evidence::Number { pod, value, limit } => (
                (text.limit_reached)(
                    pod,
                    &(text.amount)(unit, *value),
                    &(text.amount)(unit, *limit),
                ),
                String::new(),
            ),
        };
        if advice.is_empty() {
            return (fact, (text.advice)(alert.rule).to_owned());
        }
        (fact, advice)
    }

    /// Describes the condition under which a rule fires.
    pub fn alert_condition(&self, rule: Rule, threshold: RuleSettings) -> String {
        let text = &self.alerts;
        let limit = rule
            .gauge()
            .zip(threshold.limit)
            .map(|(gauge, limit)| (gauge.is_lower_worse(), (text.amount)(gauge.unit(), limit)));
        if threshold.is_off {
            text.turned_off.into()
        } else {
            (text.condition)(limit, &(self.time.duration)(u64::from(threshold.for_s) * 1_000))
        }
    }
}
