//! Receivers, their allowed hosts, and deliveries to them.

use menagerie_model::alerts::{
    self, Severity,
    receiver::{self, ReceiverKind, Topic},
};
use menagerie_view::alerts::{page, receiver as view, receiver::ReceiverForm};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Time, language::messages};

/// A receiver of alerts and events. Its URL and secret are never returned.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "name": "on-call",
        "kind": "webhook",
        "ensembles": ["alpha"],
        "labels": "",
        "severity": "critical",
        "quiet": null,
        "topics": ["alerts"],
        "host": null,
        "failure": null,
        "settings": null
    })
)]
pub struct Receiver {
    pub name: String,
    /// `webhook`, `slack`, `dingtalk`, `feishu`, `wecom`, `teams`, `alertmanager` or `email`.
    #[schema(value_type = String)]
    pub kind: ReceiverKind,
    /// The scopes that it receives alerts for; empty for all.
    pub ensembles: Vec<String>,
    pub labels: String,
    /// The minimum severity that it receives.
    #[schema(value_type = String)]
    pub severity: Severity,
    /// A description of the quiet hours, during which warnings are deferred.
    pub quiet: Option<String>,
    /// Any of `alerts`, `requests`, `operations` and `audit`.
    #[schema(value_type = Vec<String>)]
    pub topics: Vec<Topic>,
    /// The URL's host, or the recipients of e-mail; null for a receiver from the configuration
    /// file.
    pub host: Option<String>,
    /// Why every delivery will fail, if that is known without sending.
    pub failure: Option<String>,
    /// The body of a PUT that changes nothing; null for a receiver from the configuration file,
    /// which is read-only.
    pub settings: Option<ReceiverSettings>,
}

impl From<page::Receiver> for Receiver {
    fn from(receiver: page::Receiver) -> Self {
        let settings = receiver.host.is_some().then(|| {
            let ReceiverForm { scope, kind, severity, labels, language, .. } = receiver.to_form();
            ReceiverSettings {
                scope,
                kind,
                topics: receiver.topics.iter().map(|topic| topic.into_str().into()).collect(),
                severity,
                labels,
                language,
                to: receiver.to.clone(),
                url: None,
                secret: None,
            }
        });
        Self {
            name: receiver.name,
            kind: receiver.kind,
            ensembles: receiver.ensembles.into_iter().map(Into::into).collect(),
            labels: receiver.labels.into(),
            severity: receiver.severity,
            quiet: receiver.quiet,
            topics: receiver.topics.into_iter().collect(),
            host: receiver.host,
            failure: receiver.error.map(messages().alerts.delivery_error),
            settings,
        }
    }
}

/// The settings of a receiver that isn't from the configuration file.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "scope": "alpha/orders",
        "kind": "slack",
        "topics": ["alerts", "requests"],
        "url": "https://hooks.example/T0/B0/key"
    })
)]
pub struct ReceiverSettings {
    /// `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`. Can't be changed.
    pub scope: String,
    /// `webhook`, `slack`, `dingtalk`, `feishu`, `wecom`, `teams`, `alertmanager` or `email`.
    pub kind: String,
    /// At least one of `alerts`, `requests`, `operations` and `audit`. The last needs a webhook and
    /// permission to read the audit.
    pub topics: Vec<String>,
    /// The minimum severity of alerts: `warning` (the default) or `critical`.
    #[serde(default)]
    pub severity: String,
    /// Selects the ensembles whose alerts are sent.
    #[serde(default)]
    pub labels: String,
    /// `en` (the default) or `zh-Hans`.
    #[serde(default)]
    pub language: String,
    /// For `email`, in place of `url`: up to 20 addresses in the allowed domains.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub to: Vec<String>,
    /// A URL on an allowed host. Stored encrypted and never returned. If it is absent and the kind
    /// is unchanged, the stored one is kept.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// The signing key or token. Stored encrypted and never returned. The stored one is kept only
    /// if `url` is absent or unchanged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub secret: Option<String>,
}

impl From<receiver::ReceiverSettings> for ReceiverSettings {
    fn from(settings: receiver::ReceiverSettings) -> Self {
        Self {
            scope: settings.scope.into(),
            kind: settings.kind.as_str().into(),
            topics: settings.topics.iter().map(|topic| topic.into_str().into()).collect(),
            severity: settings.severity.into_str().into(),
            labels: settings.labels.into(),
            language: settings.language,
            to: settings.to,
            url: None,
            secret: None,
        }
    }
}

/// What saving a receiver would change.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "before": null,
        "newSecrets": true,
        "after": {
            "scope": "alpha/orders",
            "kind": "slack",
            "topics": ["alerts"],
            "severity": "warning",
            "labels": "",
            "language": "en"
        }
    })
)]
pub struct ReceiverPreview {
    /// Null if the receiver is new.
    pub before: Option<ReceiverSettings>,
    pub after: ReceiverSettings,
    /// Whether the URL or the secret differs from the stored one.
    pub new_secrets: bool,
}

impl From<view::ReceiverPreview> for ReceiverPreview {
    fn from(preview: view::ReceiverPreview) -> Self {
        Self {
            before: preview.before.map(Into::into),
            after: preview.after.into(),
            new_secrets: preview.has_new_secrets,
        }
    }
}

/// A host that receivers may use. Those from the configuration file need no entry.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"host": "*.chat.example:8443", "internal": false}))]
pub struct AllowedHost {
    /// A name, `*.` and a domain, or an IP address. Without a port, only the default port is
    /// allowed.
    pub host: String,
    /// Whether private addresses and plain HTTP are allowed.
    #[serde(default)]
    pub internal: bool,
}

impl From<receiver::AllowedHost> for AllowedHost {
    fn from(host: receiver::AllowedHost) -> Self {
        Self { host: host.pattern.into(), internal: host.is_internal }
    }
}

/// The delivery of one notification, including all retries.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000007",
        "receiver": "on-call",
        "at": "2026-12-25T03:05:14Z",
        "attempts": 2,
        "alerts": 1,
        "event": null,
        "failure": "refused with status 503"
    })
)]
pub struct Delivery {
    /// The ID, which webhooks receive as `webhook-id`.
    pub id: String,
    pub receiver: String,
    /// The time of the last attempt.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    pub attempts: u32,
    /// The number of alerts in the notification; 0 for a test or an event.
    pub alerts: u32,
    /// The type of the event, such as `request.approved`; null for alerts and tests.
    pub event: Option<String>,
    /// Why the last attempt failed; null if it succeeded.
    pub failure: Option<String>,
}

impl From<alerts::Delivery> for Delivery {
    fn from(delivery: alerts::Delivery) -> Self {
        let alerts::Delivery { id, receiver, at, tries: attempts, error, alerts, event, .. } =
            delivery;
        Self {
            id,
            receiver,
            at: at.into(),
            attempts,
            alerts,
            event,
            failure: error.map(messages().alerts.delivery_error),
        }
    }
}
