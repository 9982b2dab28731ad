//! Sends JSON signed according to Standard Webhooks, so that its libraries can verify it.

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::{
    Timestamp,
    alert::{Alert, DeliveryError},
};
use reqwest::Url;
use ring::hmac;
use secrecy::{ExposeSecret, SecretString};
use serde_json::json;

use super::{Message, chat, http};

pub(super) async fn send(message: &Message<'_>, url: Url, secret: &SecretString) -> Result<(), DeliveryError> {
    let to_json = |alert: &Alert| {
        let [cluster, namespace, ensemble] = alert.scope.parts();
        json!({
            "id": alert.id, "rule": alert.rule.key(), "severity": alert.rule.severity().key(),
            "state": if alert.resolved_at.is_some() { "resolved" } else { "firing" },
            "cluster": cluster, "namespace": namespace, "ensemble": ensemble,
            "since": alert.since.rfc3339(), "resolvedAt": alert.resolved_at.map(Timestamp::rfc3339),
            "title": message.title(alert), "text": message.description(alert), "url": message.link(alert),
        })
    };
    let id = message.id();
    let seconds = message.now.ms() / 1_000;
    let alerts = message.alerts.iter().map(to_json).collect::<Vec<_>>();
    let body = json!({ "type": if alerts.is_empty() { "test" } else { "alerts" }, "timestamp": message.now.rfc3339(), "alerts": alerts })
        .to_string();
    let signature = sign(secret.expose_secret(), &format!("{id}.{seconds}.{body}")).ok_or(DeliveryError::Misconfigured)?;
    // Users also configure chat bot URLs as webhooks. For other receivers, `code` may mean anything.
    let error_keys: &[&str] = if url.path().starts_with("/open-apis/bot/") { &["code"] } else { &["errcode"] };
    chat::check_code(
        &http::send(
            http::post(url, body).header("webhook-id", id).header("webhook-timestamp", seconds).header("webhook-signature", signature),
        )
        .await?,
        error_keys,
    )
}

/// Signs the payload. The key is the secret's bytes, or its Base64 content after a `whsec_` prefix.
fn sign(secret: &str, payload: &str) -> Option<String> {
    let key = secret.strip_prefix("whsec_").map_or_else(|| Ok(secret.into()), |encoded| STANDARD.decode(encoded)).ok()?;
    Some(format!("v1,{}", STANDARD.encode(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), payload.as_bytes()))))
}
