//! Sends JSON signed according to Standard Webhooks, so that its libraries can verify it.

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::{
    Timestamp,
    alerts::{Alert, DeliveryError},
};
use reqwest::Url;
use ring::hmac;
use secrecy::{ExposeSecret, SecretString};
use serde_json::json;

use super::{Message, event, http};

pub(super) async fn send(
    message: &Message<'_>,
    url: Url,
    secret: &SecretString,
) -> Result<(), DeliveryError> {
    let to_json = |alert: &Alert| {
        let [cluster, namespace, ensemble] = alert.scope.parts();
        json!({
            "id": alert.id,
            "rule": alert.rule.key(),
            "severity": alert.rule.severity().into_str(),
            "state": if alert.resolved_at.is_some() { "resolved" } else { "firing" },
            "cluster": cluster,
            "namespace": namespace,
            "ensemble": ensemble,
            "since": alert.since.rfc3339(),
            "resolvedAt": alert.resolved_at.map(Timestamp::rfc3339),
            "title": message.title(alert),
            "text": message.description(alert),
            "url": message.link(alert),
            "runbookUrl": message.runbook_url(alert),
        })
    };
    let id = message.id();
    let seconds = message.now.ms() / 1_000;
    let body = match message.event() {
        Some(event) => event::to_json(message, event),
        None => {
            let alerts = message.alerts().iter().map(to_json).collect::<Vec<_>>();
            json!({
                "type": if alerts.is_empty() { "test" } else { "alerts" },
                "timestamp": message.now.rfc3339(),
                "alerts": alerts,
            })
        }
    };
    let body = body.to_string();
    let signature = sign(secret.expose_secret(), &format!("{id}.{seconds}.{body}"))
        .ok_or(DeliveryError::Misconfigured)?;
    // Users also configure chat bot URLs as webhooks. For other receivers, `code` may mean
    // anything.
    let error_keys: &[&str] =
        if url.path().starts_with("/open-apis/bot/") { &["code"] } else { &["errcode"] };
    let request = http::post(message.receiver, url, body)?;
    let request = request
        .header("webhook-id", id)
        .header("webhook-timestamp", seconds)
        .header("webhook-signature", signature);
    http::check_error_code(&http::send(request).await?, error_keys)
}

/// Returns the secret's bytes, or its Base64 content after a `whsec_` prefix. `None` if that
/// content is invalid.
pub fn signing_key(secret: &str) -> Option<Vec<u8>> {
    match secret.strip_prefix("whsec_") {
        Some(encoded) => STANDARD.decode(encoded).ok(),
        None => Some(secret.into()),
    }
}

fn sign(secret: &str, payload: &str) -> Option<String> {
    let key = signing_key(secret)?;
    Some(format!(
        "v1,{}",
        STANDARD.encode(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), payload.as_bytes()))
    ))
}
