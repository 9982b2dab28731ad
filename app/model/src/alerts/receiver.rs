//! Receivers of alerts and events: their protocols, what they subscribe to, and the form that adds
//! one in the console.

mod event;
mod host;

pub use event::{AuditRecord, Event};
pub use host::{AllowedHost, HostPattern, HostPatternError, Network};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::{access::Scope, alerts::Severity, kubernetes::selector::Selector};

/// A receiver's protocol.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ReceiverKind {
    /// Signed JSON.
    #[default]
    Webhook,
    /// A Slack-compatible incoming webhook.
    Slack,
    /// The Alertmanager API, version 2.
    Alertmanager,
    /// SMTP.
    Email,
    /// A DingTalk group robot.
    Dingtalk,
    /// A Feishu or Lark custom bot.
    Feishu,
    /// A WeCom group robot.
    Wecom,
    /// A Microsoft Teams workflow webhook.
    Teams,
}

impl ReceiverKind {
    /// The kinds that the console offers. E-mail needs the installation's mail server.
    pub const CONSOLE: [Self; 8] = [
        Self::Slack,
        Self::Teams,
        Self::Dingtalk,
        Self::Feishu,
        Self::Wecom,
        Self::Webhook,
        Self::Alertmanager,
        Self::Email,
    ];

    /// Returns the name used in the configuration.
    pub const fn as_str(self) -> &'static str {
        self.into_str()
    }

    pub const fn supports(self, topic: Topic) -> bool {
        match topic {
            Topic::Alerts => true,
            Topic::Requests | Topic::Operations => !matches!(self, Self::Alertmanager),
            Topic::Audit => matches!(self, Self::Webhook),
        }
    }

    /// Returns whether people read its messages, rather than a program.
    pub const fn is_for_people(self) -> bool {
        !matches!(self, Self::Webhook | Self::Alertmanager)
    }

    /// Returns whether the protocol has a secret apart from the URL.
    pub const fn uses_secret(self) -> bool {
        !matches!(self, Self::Slack | Self::Wecom | Self::Teams)
    }
}

/// A class of messages that a receiver can subscribe to.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Deserialize,
    Serialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Topic {
    Alerts,
    /// Requests and emergency overrides.
    Requests,
    /// The start and the end of operations.
    Operations,
    /// Every audit row.
    Audit,
}

/// A console receiver, without its URL and secret. Stored as JSON: new fields need a default, and
/// serialized names must not change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiverSettings {
    pub name: String,
    pub scope: Scope,
    pub kind: ReceiverKind,
    /// The URL's host, with its port unless that is the default. For e-mail, the recipients.
    pub host: String,
    /// Sorted, and never empty.
    pub topics: Vec<Topic>,
    /// The minimum severity of alerts.
    pub severity: Severity,
    /// Selects the ensembles whose alerts are sent.
    pub labels: Selector,
    /// A language tag.
    pub language: String,
    /// The recipients of e-mail.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub to: Vec<String>,
}

/// The reason that a field of a receiver or an allowed host is invalid. Of a URL it holds only the
/// host.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReceiverError {
    NameTaken,
    /// The receiver comes from the configuration file.
    ReadOnly,
    /// The scope differs from the stored one.
    ScopeChanged,
    /// The change would stop or redirect reports of emergency overrides, which takes a permanent
    /// administrator of the scope.
    ReportsOverrides,
    NoTopic,
    UnsupportedTopic {
        kind: ReceiverKind,
        topic: Topic,
    },
    NotAUrl,
    NotAHost,
    HostNotAllowed {
        host: String,
    },
    /// The host is an IP address in a network that the receiver can't use.
    AddressNotAllowed,
    /// Plain HTTP to a host that isn't marked as internal.
    HttpsRequired,
    /// The receiver's kind has no secret.
    UnusedSecret,
    /// A secret with the prefix `whsec_` doesn't continue in Base64.
    NotBase64,
    NoMailServer,
    NotAnAddress,
    DomainNotAllowed {
        domain: String,
    },
    /// A URL or a secret was given for e-mail, or recipients for another kind.
    UnusedByKind,
}
