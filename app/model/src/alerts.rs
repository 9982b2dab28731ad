//! Alerts, which fire when a rule's condition has held for long enough, and their mutes and
//! deliveries.

pub mod notice;
pub mod receiver;
mod rule;
mod threshold;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::{Timestamp, access::Scope, actions::remedy::Diagnosis, ensemble::finding::Finding};

pub use rule::{Rule, Severity};
pub use threshold::{RuleSettings, Threshold};

/// One firing of a rule. Stored as JSON: new fields need a default, and serialised names must not
/// change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Alert {
    pub id: String,
    /// Usually an ensemble. A cluster if that is the cause, or everything if Menagerie itself is.
    #[serde(rename = "on")]
    pub scope: Scope,
    pub rule: Rule,
    /// When the condition began to hold.
    pub since: Timestamp,
    /// When the condition had been clear for long enough.
    pub resolved_at: Option<Timestamp>,
    pub evidence: Evidence,
    pub acknowledged_by: Option<String>,
    /// The receivers that still need the resolution, each with whether it confirmed the firing
    /// notification.
    #[serde(rename = "told")]
    pub notified: BTreeMap<String, bool>,
    /// Added to the copy for a viewer or a receiver while its finding lasts, and never stored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub diagnosis: Option<Box<Diagnosis>>,
}

impl Alert {
    /// Returns whether the alert is resolved and has no notifications left to send.
    pub fn is_settled(&self) -> bool {
        self.resolved_at.is_some() && self.notified.is_empty()
    }

    /// Returns whether the alert says the same as a current finding of its ensemble.
    pub fn reports(&self, finding: &Finding) -> bool {
        match (&self.evidence, finding) {
            // The figures of a finding about clients change while it lasts.
            (Evidence::Finding(_), Finding::Clients { .. }) => self.evidence.is_about(finding),
            (Evidence::Finding(own), _) => own == finding,
            // A number is that of the time when the alert fired, so the finding says more.
            (Evidence::Plain | Evidence::Number { .. }, _) => false,
        }
    }
}

/// The observation that caused an alert.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Evidence {
    /// No detail beyond the rule itself.
    Plain,
    /// The worst finding.
    Finding(Finding),
    /// The worst member's value, in the rule's unit.
    Number { pod: String, value: u32, limit: u32 },
}

impl Evidence {
    /// Returns whether this evidence is a finding of the same kind as `finding`.
    pub fn is_about(&self, finding: &Finding) -> bool {
        matches!(self, Self::Finding(own) if own.kind() == finding.kind())
    }
}

/// A temporary suppression of notifications.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mute {
    pub id: String,
    #[serde(rename = "on")]
    pub scope: Scope,
    /// `None` mutes all rules.
    pub rule: Option<Rule>,
    pub reason: String,
    /// The user who created the mute.
    pub by: String,
    pub until: Timestamp,
}

impl Mute {
    /// Returns whether this mute suppresses `alert` at `now`.
    pub fn covers(&self, alert: &Alert, now: Timestamp) -> bool {
        now < self.until
            && self.scope.contains(&alert.scope)
            && self.rule.is_none_or(|rule| rule == alert.rule)
    }
}

/// An alert event on the timeline. Stored as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AlertEvent {
    Fired,
    Resolved,
    /// A receiver accepted the firing or resolution notification.
    Sent {
        receiver: String,
        is_resolved: bool,
    },
    /// Delivery to a receiver failed.
    NotSent {
        receiver: String,
        #[serde(rename = "fault")]
        error: DeliveryError,
    },
    Acknowledged {
        by: String,
    },
    Muted {
        by: String,
        until: Timestamp,
        reason: String,
    },
    /// A user ended a mute early.
    Unmuted {
        by: String,
    },
}

/// The reason that a delivery failed. Contains no text from the receiver, which might echo a
/// secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DeliveryError {
    /// The connection or the TLS handshake failed.
    Unreachable,
    Timeout,
    /// The receiver returned this HTTP or SMTP status.
    Refused(u16),
    /// A chat service returned 200 with this error code in the body.
    Rejected(i64),
    /// The receiver's TLS certificate was rejected.
    Certificate,
    /// The response was truncated or in another protocol.
    #[serde(rename = "nonsense")]
    InvalidResponse,
    /// The receiver's address or secret can't be read.
    Misconfigured,
    /// The host of a console receiver isn't among the allowed hosts.
    HostNotAllowed,
    /// The host of a console receiver resolved to a network that it can't use.
    AddressNotAllowed,
}

/// A notification to one receiver, across all attempts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    /// The same for every attempt.
    pub id: String,
    pub receiver: String,
    /// Time of the last attempt.
    pub at: Timestamp,
    pub tries: u32,
    /// The error of the last attempt.
    #[serde(rename = "fault")]
    pub error: Option<DeliveryError>,
    /// The first alert in the notification and whether it is resolved. `None` for a test or an
    /// event.
    pub first: Option<(Scope, Rule, bool)>,
    /// Number of alerts in the notification.
    pub alerts: u32,
    /// The type of the event, if the notification is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub event: Option<String>,
}
