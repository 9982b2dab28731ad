//! Alerts, their rules, mutes and thresholds.

pub(crate) mod receiver;

use menagerie_model::{
    Timestamp,
    alerts::{self, Rule, Severity},
    ensemble::gauge::Unit,
};
use menagerie_routes::Runbook;
use menagerie_view::alerts::{
    forms::{MuteForm, ThresholdForm},
    page::{MuteRow, RuleRow, ThresholdRow},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Diagnosis, Time, language::messages};

/// One firing of an alert rule.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000007",
        "scope": "alpha/orders/zk-orders",
        "rule": "latency",
        "severity": "warning",
        "since": "2026-12-25T03:04:11Z",
        "fact": "zk-orders-1 reached 42 ms; the limit is 10 ms.",
        "advice": "compare fsync time and connections on the timeline.",
        "sentTo": ["on-call"],
        "resolvedAt": null,
        "acknowledgedBy": "mei",
        "mutedUntil": null,
        "runbook": "/help/runbooks/slow-ensemble",
        "diagnosis": null
    })
)]
pub struct Alert {
    pub id: String,
    /// `cluster/namespace/name` for an ensemble, `cluster` for a cluster, or `*` for Menagerie
    /// itself.
    pub scope: String,
    /// The `rule` value from `listAlertRules`.
    #[schema(value_type = String)]
    pub rule: Rule,
    /// `critical` or `warning`.
    #[schema(value_type = String)]
    pub severity: Severity,
    #[schema(value_type = String, format = DateTime)]
    pub since: Time,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub resolved_at: Option<Time>,
    /// Why the alert fired; empty if the rule is self-explanatory.
    pub fact: String,
    pub advice: String,
    /// The path of its runbook in the console, relative to the server's origin.
    pub runbook: String,
    /// Null unless the alert is about a finding that still lasts.
    pub diagnosis: Option<Diagnosis>,
    pub acknowledged_by: Option<String>,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub muted_until: Option<Time>,
    /// The receivers that have confirmed delivery, while the alert is firing.
    pub sent_to: Vec<String>,
}

impl Alert {
    pub fn new(alert: alerts::Alert, muted_until: Option<Timestamp>, now: Timestamp) -> Self {
        let (fact, advice) = messages().explain_alert(&alert, now);
        let diagnosis = match (&alert.evidence, &alert.diagnosis) {
            (alerts::Evidence::Finding(finding), Some(diagnosis)) => {
                Some(Diagnosis::new(finding, diagnosis, now))
            }
            _ => None,
        };
        Self {
            diagnosis,
            runbook: Runbook::for_alert(&alert).href().to_string(),
            id: alert.id,
            scope: alert.scope.to_string(),
            rule: alert.rule,
            severity: alert.rule.severity(),
            since: alert.since.into(),
            resolved_at: alert.resolved_at.map(Time::from),
            fact,
            advice,
            acknowledged_by: alert.acknowledged_by,
            muted_until: muted_until.map(Time::from),
            sent_to: alert
                .notified
                .into_iter()
                .filter_map(|(name, is_confirmed)| is_confirmed.then_some(name))
                .collect(),
        }
    }
}

/// A temporary suppression of alert notifications.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000007",
        "scope": "alpha/orders",
        "rule": null,
        "reason": "CHG-1071: new nodes",
        "by": "mei",
        "until": "2026-12-25T07:00:00Z"
    })
)]
pub struct Mute {
    pub id: String,
    pub scope: String,
    /// The muted rule; null for all rules.
    #[schema(value_type = Option<String>)]
    pub rule: Option<Rule>,
    pub reason: String,
    pub by: String,
    #[schema(value_type = String, format = DateTime)]
    pub until: Time,
}

impl From<MuteRow> for Mute {
    fn from(row: MuteRow) -> Self {
        let alerts::Mute { id, scope, rule, reason, by, until } = row.mute;
        Self { id, scope: scope.to_string(), rule, reason, by, until: until.into() }
    }
}

/// A request to mute alerts.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"scope": "alpha/orders", "hours": 4, "reason": "CHG-1071: new nodes"}))]
pub struct NewMute {
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/name`.
    scope: String,
    /// The rule to mute. Defaults to all rules.
    rule: Option<String>,
    /// The duration in hours, 1 to 2,160.
    hours: u32,
    /// At most 500 characters.
    reason: String,
}

impl From<NewMute> for MuteForm {
    fn from(NewMute { scope, rule, hours, reason }: NewMute) -> Self {
        Self { scope, rule: rule.unwrap_or_default(), hours: hours.to_string(), reason }
    }
}

/// An alert rule with its effective threshold.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "rule": "latency",
        "severity": "warning",
        "unit": "milliseconds",
        "limit": 10,
        "seconds": 60,
        "off": false,
        "value": 2,
        "runbook": "/help/runbooks/slow-ensemble"
    })
)]
pub struct AlertRule {
    /// The rule's stable identifier.
    #[schema(value_type = String)]
    pub rule: Rule,
    #[schema(value_type = String)]
    pub severity: Severity,
    /// The unit of `limit` and `value`: `count`, `percent`, `milliseconds`, `seconds` or `days`.
    /// Rules in `days` fire below the limit.
    #[schema(value_type = Option<String>)]
    pub unit: Option<Unit>,
    pub limit: Option<u32>,
    /// How long the condition must hold before the alert fires.
    pub seconds: u32,
    pub off: bool,
    /// The worst member's current value, if the requested scope is a single ensemble.
    pub value: Option<u32>,
    /// The path of its runbook in the console, relative to the server's origin.
    pub runbook: String,
}

impl From<RuleRow> for AlertRule {
    fn from(RuleRow { rule, effective, value, .. }: RuleRow) -> Self {
        Self {
            rule,
            severity: rule.severity(),
            unit: rule.gauge().map(|gauge| gauge.unit()),
            limit: effective.limit,
            seconds: effective.for_s,
            off: effective.is_off,
            value,
            runbook: Runbook::for_rule(rule).href().to_string(),
        }
    }
}

/// An override of a rule's defaults within a scope.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000007",
        "scope": "alpha",
        "labels": "tier=batch",
        "rule": "latency",
        "limit": 100,
        "seconds": 60,
        "off": false,
        "by": "mei"
    })
)]
pub struct Threshold {
    pub id: String,
    pub scope: String,
    pub labels: String,
    #[schema(value_type = String)]
    pub rule: Rule,
    pub limit: Option<u32>,
    pub seconds: u32,
    pub off: bool,
    pub by: String,
}

impl From<ThresholdRow> for Threshold {
    fn from(row: ThresholdRow) -> Self {
        let alerts::Threshold { id, scope, labels, rule, settings, by } = row.threshold;
        Self {
            id,
            scope: scope.to_string(),
            labels: labels.into(),
            rule,
            limit: settings.limit,
            seconds: settings.for_s,
            off: settings.is_off,
            by,
        }
    }
}

/// A request to set a threshold. Omitted values use the rule's defaults.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({"scope": "alpha", "labels": "tier=batch", "rule": "latency", "limit": 100})
)]
pub struct NewThreshold {
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/name`.
    scope: String,
    /// A label selector in kubectl syntax. Set-based requirements are not supported.
    labels: Option<String>,
    rule: String,
    /// 0 to 65,535, in the rule's unit.
    limit: Option<u32>,
    /// How long the condition must hold, 1 to 64,800.
    seconds: Option<u32>,
    off: Option<bool>,
}

impl From<NewThreshold> for ThresholdForm {
    fn from(NewThreshold { scope, labels, rule, limit, seconds, off }: NewThreshold) -> Self {
        let [limit, seconds] = [limit, seconds]
            .map(|number| number.map(|number| number.to_string()).unwrap_or_default());
        Self {
            scope,
            labels: labels.unwrap_or_default(),
            rule,
            limit,
            seconds,
            off: off == Some(true),
        }
    }
}
