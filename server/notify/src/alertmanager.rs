//! Sends alerts to Alertmanager, which resolves those that aren't repeated.

use futures::future::join_all;
use menagerie_model::{
    alerts::{Alert, DeliveryError},
    timestamp::MINUTE,
};
use reqwest::Url;
use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use super::{Message, http};

/// How long an alert stays active without being repeated. Longer than a restart of Menagerie.
const ALERT_TTL_MS: i64 = 10 * MINUTE;
const PATH: &str = "/api/v2/alerts";

/// Fails if any instance does. Sending again is harmless to the others.
pub(super) async fn send(
    message: &Message<'_>,
    url: Url,
    token: Option<SecretString>,
) -> Result<(), DeliveryError> {
    let more_urls =
        message.receiver.read_more_urls("more_urls").map_err(|_| DeliveryError::Misconfigured)?;
    join_all([url].into_iter().chain(more_urls).map(|url| send_to(message, url, token.as_ref())))
        .await
        .into_iter()
        .collect()
}

async fn send_to(
    message: &Message<'_>,
    mut url: Url,
    token: Option<&SecretString>,
) -> Result<(), DeliveryError> {
    url.set_path(&format!("{}{PATH}", url.path().trim_end_matches('/').trim_end_matches(PATH)));
    let test = json!({
        "labels": { "alertname": "MenagerieTest", "severity": "info" },
        "annotations": { "summary": message.messages().alerts.test_message },
        "startsAt": message.now.rfc3339(), "endsAt": message.now.plus_ms(2 * MINUTE).rfc3339(),
    });
    // Among alerts with equal labels the last wins, and a message lists firing alerts first.
    let alerts = message.alerts().iter().rev().map(|alert| to_json(message, alert));
    let request = http::post(
        message.receiver,
        url,
        Value::from_iter(alerts.chain(message.alerts().is_empty().then_some(test))).to_string(),
    )?;
    http::send(
        token.iter().fold(request, |request, token| request.bearer_auth(token.expose_secret())),
    )
    .await
    .map(drop)
}

fn to_json(message: &Message<'_>, alert: &Alert) -> Value {
    let mut labels = json!({
        "alertname": alert.rule.alert_name(),
        "severity": alert.rule.severity().into_str(),
    });
    for (label, value) in ["cluster", "namespace", "ensemble"]
        .into_iter()
        .zip(alert.scope.parts().into_iter().flatten())
    {
        labels[label] = value.into();
    }
    json!({
        "labels": labels,
        "generatorURL": message.link(alert),
        "annotations": {
            "summary": message.title(alert),
            "description": message.description(alert),
            "runbook_url": message.runbook_url(alert),
        },
        "startsAt": alert.since.rfc3339(),
        "endsAt": alert.resolved_at.unwrap_or(message.now.plus_ms(ALERT_TTL_MS)).rfc3339(),
    })
}
