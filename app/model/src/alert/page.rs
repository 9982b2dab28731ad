//! The pages of alerts: what fires, by which rules, and who is told.

use serde::{Deserialize, Serialize};

use crate::{
    Timestamp,
    access::Scope,
    alert::{Alert, Delivery, InForce, Mute, Rule, Severity, Threshold},
    kubernetes::selector::Selector,
};

/// What fires, what is muted, and what has ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertsPage {
    /// The most urgent first.
    pub firing: Vec<AlertRow>,
    /// How many more fire than are listed.
    pub more: u32,
    /// Each with whether whoever looks may end it.
    pub mutes: Vec<(Mute, bool)>,
    /// The newest first; nothing without Postgres.
    pub resolved: Option<Vec<Alert>>,
    /// What all pages of alerts have.
    pub frame: AlertsFrame,
}

/// An alert that fires.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertRow {
    /// The alert.
    pub alert: Alert,
    /// Until when it is muted.
    pub muted_until: Option<Timestamp>,
    /// Whether whoever looks may acknowledge and mute it.
    pub can_change: bool,
}

/// What all pages of alerts have.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertsFrame {
    /// Whether rules are evaluated at all.
    pub is_enabled: bool,
    /// Whether anybody is told.
    pub has_receivers: bool,
    /// Whether whoever looks may see who.
    pub can_see_receivers: bool,
    /// Where they may mute and set thresholds; empty where nowhere.
    pub scopes: Vec<String>,
    /// The server's clock when this was made.
    pub now: Timestamp,
}

/// The rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RulesPage {
    /// As they are applied in the part that was asked for.
    pub rules: Vec<RuleRow>,
    /// Whether that is one ensemble, which then has values.
    pub has_values: bool,
    /// Each with whether whoever looks may remove it.
    pub thresholds: Vec<(Threshold, bool)>,
    /// What all pages of alerts have.
    pub frame: AlertsFrame,
}

/// One rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleRow {
    /// Which.
    pub rule: Rule,
    /// How it is applied.
    pub in_force: InForce,
    /// The worst member's value now.
    pub value: Option<u32>,
    /// Whether its number needs a Prometheus, and there is none.
    pub lacks_source: bool,
    /// How many of its alerts fire.
    pub firing: u32,
}

/// Who is told.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiversPage {
    /// As configured.
    pub receivers: Vec<Receiver>,
    /// The newest first.
    pub deliveries: Vec<Delivery>,
    /// What all pages of alerts have.
    pub frame: AlertsFrame,
}

/// A receiver, without its address and its secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receiver {
    /// Its name.
    pub name: String,
    /// As in the configuration.
    pub kind: String,
    /// Of which parts of the fleet it hears.
    pub ensembles: Vec<Scope>,
    /// Of which ensembles in them.
    pub labels: Selector,
    /// The least that it hears of.
    pub severity: Severity,
    /// When warnings wait: `22:00–07:00 Europe/Berlin`.
    pub quiet: Option<String>,
}
