//! Alert receivers and deliveries to them.

use menagerie_i18n::ENGLISH;
use menagerie_model::{alert, alert::page};
use serde::Serialize;
use utoipa::ToSchema;

/// An alert receiver. Its address and secret are never returned.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"name": "on-call", "kind": "webhook", "ensembles": ["alpha"], "labels": "", "severity": "critical", "quiet": null}))]
pub struct Receiver {
    pub name: String,
    /// `webhook`, `slack`, `dingtalk`, `feishu`, `wecom`, `teams`, `alertmanager` or `email`.
    pub kind: String,
    /// The scopes that it receives alerts for; empty for all.
    pub ensembles: Vec<String>,
    pub labels: String,
    /// The minimum severity that it receives.
    pub severity: &'static str,
    /// A description of the quiet hours, during which warnings are deferred.
    pub quiet: Option<String>,
}

impl From<page::Receiver> for Receiver {
    fn from(page::Receiver { name, kind, ensembles, labels, severity, quiet }: page::Receiver) -> Self {
        Self {
            name,
            kind,
            ensembles: ensembles.into_iter().map(Into::into).collect(),
            labels: labels.into(),
            severity: severity.key(),
            quiet,
        }
    }
}

/// The delivery of one notification, including all retries.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"id": "0199c0de-0000-7000-8000-000000000007", "receiver": "on-call", "at": "2026-12-25T03:05:14Z", "attempts": 2, "alerts": 1, "failure": "refused with status 503"}))]
pub struct Delivery {
    /// The ID, which webhooks receive as `webhook-id`.
    pub id: String,
    pub receiver: String,
    /// The time of the last attempt.
    #[schema(format = DateTime)]
    pub at: String,
    pub attempts: u32,
    /// The number of alerts in the notification; 0 for a test.
    pub alerts: u32,
    /// Why the last attempt failed; null if it succeeded.
    pub failure: Option<String>,
}

impl From<alert::Delivery> for Delivery {
    fn from(alert::Delivery { id, receiver, at, tries: attempts, error, alerts, .. }: alert::Delivery) -> Self {
        Self { id, receiver, at: at.rfc3339(), attempts, alerts, failure: error.map(ENGLISH.alerts.delivery_error) }
    }
}
