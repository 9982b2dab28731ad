use menagerie_i18n::ENGLISH;
use menagerie_model::{
    Timestamp, alert,
    alert::{MuteForm, ThresholdForm, page::RuleRow},
    ensemble::gauge::Unit,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// One time that a rule held.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"id": "0199c0de-0000-7000-8000-000000000007", "scope": "alpha/orders/zk-orders", "rule": "latency", "severity": "warning", "since": "2026-12-25T03:04:11Z",
    "fact": "zk-orders-1 reached 42 ms; the limit is 10 ms.", "advice": "compare fsync time and connections on the timeline.", "sentTo": ["on-call"],
    "resolvedAt": null, "acknowledgedBy": "mei", "mutedUntil": null}))]
pub struct Alert {
    pub id: String,
    /// `cluster/namespace/name`; `cluster` or `*` where that or Menagerie itself is the cause.
    pub scope: String,
    /// As `listAlertRules` tells it.
    pub rule: &'static str,
    /// `critical` or `warning`.
    pub severity: &'static str,
    #[schema(format = DateTime)]
    pub since: String,
    #[schema(format = DateTime)]
    pub resolved_at: Option<String>,
    /// Why it fired; empty where the rule says all.
    pub fact: String,
    pub advice: &'static str,
    pub acknowledged_by: Option<String>,
    #[schema(format = DateTime)]
    pub muted_until: Option<String>,
    /// Receivers that have confirmed it, while it fires.
    pub sent_to: Vec<String>,
}

impl Alert {
    pub fn of(alert: alert::Alert, muted_until: Option<Timestamp>, now: Timestamp) -> Self {
        let (fact, advice) = ENGLISH.alert_said(&alert, now);
        Self {
            id: alert.id,
            scope: alert.on.to_string(),
            rule: alert.rule.key(),
            severity: alert.rule.severity().key(),
            since: alert.since.rfc3339(),
            resolved_at: alert.resolved_at.map(Timestamp::rfc3339),
            fact,
            advice,
            acknowledged_by: alert.acknowledged_by,
            muted_until: muted_until.map(Timestamp::rfc3339),
            sent_to: alert.told.into_iter().filter_map(|(name, is_sure)| is_sure.then_some(name)).collect(),
        }
    }
}

/// Alerts that are not sent for a while.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"id": "0199c0de-0000-7000-8000-000000000007", "scope": "alpha/orders", "rule": null, "reason": "CHG-1071: new nodes", "by": "mei", "until": "2026-12-25T07:00:00Z"}))]
pub struct Mute {
    pub id: String,
    pub scope: String,
    /// Null for all.
    pub rule: Option<&'static str>,
    pub reason: String,
    pub by: String,
    #[schema(format = DateTime)]
    pub until: String,
}

impl From<(alert::Mute, bool)> for Mute {
    fn from((alert::Mute { id, on, rule, reason, by, until }, _): (alert::Mute, bool)) -> Self {
        Self { id, scope: on.to_string(), rule: rule.map(alert::Rule::key), reason, by, until: until.rfc3339() }
    }
}

/// What to mute.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"scope": "alpha/orders", "hours": 4, "reason": "CHG-1071: new nodes"}))]
pub struct NewMute {
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/name`.
    scope: String,
    /// All, without one.
    rule: Option<String>,
    /// 1 to 2,160.
    hours: u32,
    /// At most 500 characters.
    reason: String,
}

impl From<NewMute> for MuteForm {
    fn from(NewMute { scope, rule, hours, reason }: NewMute) -> Self {
        Self { scope, rule: rule.unwrap_or_default(), hours: hours.to_string(), reason }
    }
}

/// A rule as it is applied.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"rule": "latency", "severity": "warning", "unit": "milliseconds", "limit": 10, "seconds": 60, "off": false, "value": 2}))]
pub struct AlertRule {
    /// A word that stays the same.
    pub rule: &'static str,
    pub severity: &'static str,
    /// Of `limit` and `value`: `count`, `percent`, `milliseconds`, `seconds`, or `days`, which fire below the limit.
    pub unit: Option<&'static str>,
    pub limit: Option<u32>,
    /// For how long it must hold.
    pub seconds: u32,
    pub off: bool,
    /// The worst member's now, where one ensemble was asked for.
    pub value: Option<u32>,
}

impl From<RuleRow> for AlertRule {
    fn from(RuleRow { rule, in_force, value, .. }: RuleRow) -> Self {
        let unit = rule.gauge().map(|gauge| match gauge.unit() {
            Unit::Count => "count",
            Unit::Percent => "percent",
            Unit::Milliseconds => "milliseconds",
            Unit::Seconds => "seconds",
            Unit::Days => "days",
        });
        Self {
            rule: rule.key(),
            severity: rule.severity().key(),
            unit,
            limit: in_force.limit,
            seconds: in_force.for_s,
            off: in_force.is_off,
            value,
        }
    }
}

/// What counts for a rule in a part of the fleet.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"id": "0199c0de-0000-7000-8000-000000000007", "scope": "alpha", "labels": "tier=batch", "rule": "latency", "limit": 100, "seconds": 60, "off": false, "by": "mei"}))]
pub struct Threshold {
    pub id: String,
    pub scope: String,
    pub labels: String,
    pub rule: &'static str,
    pub limit: Option<u32>,
    pub seconds: u32,
    pub off: bool,
    pub by: String,
}

impl From<(alert::Threshold, bool)> for Threshold {
    fn from((alert::Threshold { id, on, labels, rule, set, by }, _): (alert::Threshold, bool)) -> Self {
        Self {
            id,
            scope: on.to_string(),
            labels: labels.into(),
            rule: rule.key(),
            limit: set.limit,
            seconds: set.for_s,
            off: set.is_off,
            by,
        }
    }
}

/// What shall count. What is left out is the rule's own.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"scope": "alpha", "labels": "tier=batch", "rule": "latency", "limit": 100}))]
pub struct NewThreshold {
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/name`.
    scope: String,
    /// A selector as kubectl takes it, without sets.
    labels: Option<String>,
    rule: String,
    /// 0 to 65,535, in the rule's unit.
    limit: Option<u32>,
    /// 1 to 64,800.
    seconds: Option<u32>,
    off: Option<bool>,
}

impl From<NewThreshold> for ThresholdForm {
    fn from(NewThreshold { scope, labels, rule, limit, seconds, off }: NewThreshold) -> Self {
        let [limit, seconds] = [limit, seconds].map(|number| number.map(|number| number.to_string()).unwrap_or_default());
        Self { scope, labels: labels.unwrap_or_default(), rule, limit, seconds, off: if off == Some(true) { "yes" } else { "" }.into() }
    }
}
