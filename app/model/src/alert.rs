//! Alerts: rules that have held for long enough, and what people do about them.

pub mod page;
mod rule;
mod threshold;

use std::collections::BTreeMap;

pub use rule::{Rule, Severity};
use serde::{Deserialize, Serialize};
pub use threshold::{InForce, Threshold, ThresholdForm};

use crate::{Timestamp, access::Scope, ensemble::finding::Finding};

/// One time that a rule held. This is stored as JSON: fields may be added with a default, and none is renamed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Alert {
    /// Its id.
    pub id: String,
    /// An ensemble; a cluster or everything where that or Menagerie itself is the cause.
    pub on: Scope,
    /// What held.
    pub rule: Rule,
    /// Since when it has.
    pub since: Timestamp,
    /// When it had been over for long enough.
    pub resolved_at: Option<Timestamp>,
    /// Why it fired.
    pub evidence: Evidence,
    /// Who took it on.
    pub acknowledged_by: Option<String>,
    /// Receivers that still have to hear of its end, each with whether it has confirmed the beginning.
    pub told: BTreeMap<String, bool>,
}

impl Alert {
    /// Whether nothing more will happen to it.
    pub fn is_settled(&self) -> bool {
        self.resolved_at.is_some() && self.told.is_empty()
    }
}

/// What was seen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Evidence {
    /// The rule says all.
    Plain,
    /// The worst finding.
    Finding(Finding),
    /// The worst member's number, in the unit of the rule.
    Number { pod: String, value: u32, limit: u32 },
}

/// Alerts that are not sent for a while.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mute {
    /// Its id.
    pub id: String,
    /// Where.
    pub on: Scope,
    /// All, without one.
    pub rule: Option<Rule>,
    /// Why.
    pub reason: String,
    /// Who asked for it.
    pub by: String,
    /// Its end.
    pub until: Timestamp,
}

impl Mute {
    /// Whether it keeps an alert from being sent.
    pub fn covers(&self, alert: &Alert, now: Timestamp) -> bool {
        now < self.until && self.on.contains(&alert.on) && self.rule.is_none_or(|rule| rule == alert.rule)
    }
}

/// What is typed for one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct MuteForm {
    /// Where.
    pub scope: String,
    /// A rule's word; empty for all.
    pub rule: String,
    /// For how long.
    pub hours: String,
    /// Why.
    pub reason: String,
}

/// What happened to alerts, for the timeline. This is stored as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AlertEvent {
    /// One began.
    Fired,
    /// It ended.
    Resolved,
    /// A receiver took the message of its beginning or its end.
    Sent { receiver: String, is_resolved: bool },
    /// A receiver did not.
    NotSent { receiver: String, fault: DeliveryFault },
    /// Somebody took it on.
    Acknowledged { by: String },
    /// Somebody muted it.
    Muted { by: String, until: Timestamp, reason: String },
    /// Somebody ended that early.
    Unmuted { by: String },
}

/// Why a message did not arrive. Nothing that a receiver said is in it: that may repeat a secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DeliveryFault {
    /// No connection, or no TLS.
    Unreachable,
    /// No answer in time.
    Timeout,
    /// The status of HTTP or SMTP.
    Refused(u16),
    /// A chat service answered 200, with this error code in the body.
    Rejected(i64),
    /// Its TLS certificate was not accepted.
    Certificate,
    /// An answer in another protocol, or half of one.
    Nonsense,
    /// Its address or its secret can't be read.
    Misconfigured,
}

/// A message to a receiver, however often it was tried.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    /// The same for every try.
    pub id: String,
    /// Whom it is for.
    pub receiver: String,
    /// When it was tried last.
    pub at: Timestamp,
    /// How often.
    pub tries: u32,
    /// Why that failed.
    pub fault: Option<DeliveryFault>,
    /// Its first alert, and whether that was resolved; nothing in a test.
    pub first: Option<(Scope, Rule, bool)>,
    /// How many it has.
    pub alerts: u32,
}
