//! Data of the alerts, rules and receivers pages.

use menagerie_model::{
    Timestamp,
    access::Scope,
    actions::remedy::Remedy,
    alerts::{
        Alert, Delivery, DeliveryError, Mute, Rule, RuleSettings, Severity, Threshold,
        receiver::{AllowedHost, ReceiverKind, Topic},
    },
    kubernetes::selector::Selector,
};
use serde::{Deserialize, Serialize};

use super::forms::ThresholdForm;
use crate::{
    alerts::{list::AlertList, receiver::ReceiverForm},
    fleet::findings::FleetFindings,
    timeline::range::TimeWindow,
};

/// The firing alerts, the mutes and the resolved alerts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertsPage {
    /// The most urgent first.
    pub firing: AlertList,
    /// Those that no firing alert reports. Only the fleet's first page has them.
    pub findings: FleetFindings,
    /// The rules of all alerts before filtering, each with the number that are firing.
    pub rules: Vec<(Rule, usize)>,
    /// Each mute, with whether the viewer can end it.
    pub mutes: Vec<MuteRow>,
    /// Those that fired during `window`, newest first. `None` if Postgres is unavailable.
    pub resolved: Option<AlertList>,
    /// Whether there were too many resolved alerts to read them all.
    pub is_truncated: bool,
    pub window: TimeWindow,
    pub frame: AlertsFrame,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MuteRow {
    pub mute: Mute,
    pub can_unmute: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ThresholdRow {
    pub threshold: Threshold,
    pub can_remove: bool,
}

/// An alert in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertRow {
    pub alert: Alert,
    pub muted_until: Option<Timestamp>,
    /// Whether the viewer can acknowledge and mute the alert.
    pub can_change: bool,
    /// The remedies for a firing alert. Only the alerts page fills them in.
    pub remedies: Vec<Remedy>,
}

/// The data shared by all alert pages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertsFrame {
    /// Whether rules are evaluated at all.
    pub is_enabled: bool,
    pub has_receivers: bool,
    pub can_see_receivers: bool,
    /// The scopes in which the viewer can mute alerts and set thresholds.
    pub scopes: Vec<String>,
    /// Server time when the page was built.
    pub now: Timestamp,
}

/// The alert rules and their thresholds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RulesPage {
    /// The rules as they apply in the requested scope.
    pub rules: Vec<RuleRow>,
    /// Whether the scope is a single ensemble, in which case the rows have current values.
    pub has_values: bool,
    /// Each threshold, with whether the viewer can remove it.
    pub thresholds: Vec<ThresholdRow>,
    pub frame: AlertsFrame,
}

impl RulesPage {
    /// Returns the form with a rule's settings in `scope`: those of the scope's own threshold, or
    /// else those in effect.
    pub fn threshold_form(&self, row: &RuleRow, scope: &str) -> ThresholdForm {
        let mut thresholds = self.thresholds.iter().map(|row| &row.threshold);
        let own = thresholds.find(|threshold| {
            threshold.rule == row.rule
                && threshold.labels.is_empty()
                && threshold.scope.to_string() == scope
        });
        let settings = own.map_or(row.effective, |threshold| threshold.settings);
        ThresholdForm {
            scope: scope.into(),
            labels: String::new(),
            rule: row.rule.key().into(),
            limit: settings.limit.map(|limit| limit.to_string()).unwrap_or_default(),
            seconds: settings.for_s.to_string(),
            off: settings.is_off,
        }
    }
}

/// A row of the rules page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleRow {
    pub rule: Rule,
    pub effective: RuleSettings,
    /// The worst member's current value.
    pub value: Option<u32>,
    /// Whether the rule's metric needs Prometheus and none is configured.
    pub is_source_missing: bool,
    /// Number of firing alerts for this rule.
    pub firing: u32,
}

/// The receivers, the allowed hosts and the recent deliveries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiversPage {
    pub receivers: Vec<Receiver>,
    /// Number of receivers that aren't listed.
    pub more: u32,
    pub hosts: Vec<AllowedHost>,
    /// Whether the viewer administers any scope.
    pub is_admin: bool,
    pub can_change_hosts: bool,
    /// Whether an encryption key is configured.
    pub can_store_secrets: bool,
    /// The domains that e-mail may go to. Empty without a mail server.
    pub mail_domains: Vec<String>,
    /// The topics that the viewer can subscribe to.
    pub topics: Vec<Topic>,
    /// The newest first.
    pub deliveries: Vec<Delivery>,
    pub frame: AlertsFrame,
}

/// A receiver, without its address and its secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receiver {
    pub name: String,
    pub kind: ReceiverKind,
    /// The scopes whose alerts are sent to this receiver.
    pub ensembles: Vec<Scope>,
    /// The selector for ensembles within those scopes.
    pub labels: Selector,
    /// The minimum severity that is sent.
    pub severity: Severity,
    /// Quiet hours, during which warnings are deferred: `22:00–07:00 Europe/Berlin`.
    pub quiet: Option<String>,
    pub topics: Vec<Topic>,
    /// A language tag.
    pub language: String,
    /// The host of a console receiver. `None` for one from the configuration file.
    pub host: Option<String>,
    /// The recipients of a console receiver of e-mail.
    pub to: Vec<String>,
    /// The reason that every delivery will fail, if it is known without sending.
    pub error: Option<DeliveryError>,
    /// Whether the viewer can change and remove it.
    pub can_change: bool,
}

impl Receiver {
    /// Returns the form that changes a console receiver.
    pub fn to_form(&self) -> ReceiverForm {
        ReceiverForm {
            name: self.name.clone(),
            scope: self.ensembles.first().map(ToString::to_string).unwrap_or_default(),
            kind: self.kind.as_str().into(),
            topics: self.topics.iter().map(|topic| topic.into_str()).collect::<Vec<_>>().join(","),
            severity: self.severity.into_str().into(),
            labels: self.labels.to_string(),
            language: self.language.clone(),
            to: self.to.join(", "),
            replace: true,
        }
    }
}
