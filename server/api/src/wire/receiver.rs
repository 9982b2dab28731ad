use menagerie_i18n::ENGLISH;
use menagerie_model::{alert, alert::page};
use serde::Serialize;
use utoipa::ToSchema;

/// A receiver of alerts. Its address and its secret are never told.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"name": "on-call", "kind": "webhook", "ensembles": ["alpha"], "labels": "", "severity": "critical", "quiet": null}))]
pub struct Receiver {
    pub name: String,
    /// `webhook`, `slack`, `alertmanager` or `email`.
    pub kind: String,
    /// Scopes that it hears of; empty for all.
    pub ensembles: Vec<String>,
    pub labels: String,
    /// The least that it hears of.
    pub severity: &'static str,
    /// When warnings wait, for people.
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

/// A message, however often it was tried.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"id": "0199c0de-0000-7000-8000-000000000007", "receiver": "on-call", "at": "2026-12-25T03:05:14Z", "attempts": 2, "alerts": 1, "failure": "refused with status 503"}))]
pub struct Delivery {
    /// A webhook has it as `webhook-id`.
    pub id: String,
    pub receiver: String,
    /// The last attempt.
    #[schema(format = DateTime)]
    pub at: String,
    pub attempts: u32,
    /// How many it has; none in a test.
    pub alerts: u32,
    /// Why the last attempt failed; null where it was delivered.
    pub failure: Option<String>,
}

impl From<alert::Delivery> for Delivery {
    fn from(alert::Delivery { id, receiver, at, tries, fault, alerts, .. }: alert::Delivery) -> Self {
        Self { id, receiver, at: at.rfc3339(), attempts: tries, alerts, failure: fault.map(ENGLISH.alerts.fault) }
    }
}
