//! Messages for DingTalk, Feishu, WeCom and Teams. All are plain text, so that nothing from a log
//! becomes markup.

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_core::config::ReceiverKind;
use menagerie_model::alerts::DeliveryError;
use reqwest::Url;
use ring::hmac;
use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use super::{Message, Summary, http};

const MAX_WECOM_BYTES: usize = 2_048;
/// Below the other services' request size limits, the lowest of which is 20 kB.
const MAX_BYTES: usize = 16_000;

/// Returns whether the service blocks a robot that sends more than 20 messages in a minute.
pub const fn is_paced(kind: ReceiverKind) -> bool {
    matches!(kind, ReceiverKind::Dingtalk | ReceiverKind::Wecom)
}

/// Returns whether an error code in a response says that there were too many messages.
pub const fn is_rate_limit(kind: ReceiverKind, code: i64) -> bool {
    matches!(
        (kind, code),
        (ReceiverKind::Dingtalk, 130_101 | 410_100)
            | (ReceiverKind::Wecom, 45_009)
            | (ReceiverKind::Feishu, 11_232)
    )
}

/// Returns how many of a digest's events one message can show whole. That is at least one.
pub fn events_that_fit(message: &Message<'_>) -> usize {
    let max_bytes =
        if message.receiver.kind == ReceiverKind::Wecom { MAX_WECOM_BYTES } else { MAX_BYTES };
    (2..=super::MAX_LISTED_ALERTS.min(message.events().len()))
        .rfind(|count| render_first(message, *count).len() <= max_bytes)
        .unwrap_or(1)
}

pub(super) async fn dingtalk(
    message: &Message<'_>,
    mut url: Url,
    secret: Option<SecretString>,
) -> Result<(), DeliveryError> {
    if let Some(secret) = secret {
        let secret = secret.expose_secret();
        let now_ms = message.now.ms().to_string();
        url.query_pairs_mut()
            .append_pair("timestamp", &now_ms)
            .append_pair("sign", &sign(secret, &format!("{now_ms}\n{secret}")));
    }
    send(
        message,
        url,
        json!({ "msgtype": "text", "text": { "content": format_text(message, MAX_BYTES) } }),
    )
    .await
}

pub(super) async fn feishu(
    message: &Message<'_>,
    url: Url,
    secret: Option<SecretString>,
) -> Result<(), DeliveryError> {
    let mut body =
        json!({ "msg_type": "text", "content": { "text": format_text(message, MAX_BYTES) } });
    if let Some(secret) = secret {
        let now_s = (message.now.ms() / 1_000).to_string();
        // Feishu uses this string as the key, and signs an empty message.
        body["sign"] = sign(&format!("{now_s}\n{}", secret.expose_secret()), "").into();
        body["timestamp"] = now_s.into();
    }
    send(message, url, body).await
}

pub(super) async fn wecom(message: &Message<'_>, url: Url) -> Result<(), DeliveryError> {
    send(
        message,
        url,
        json!({ "msgtype": "text", "text": { "content": format_text(message, MAX_WECOM_BYTES) } }),
    )
    .await
}

pub(super) async fn teams(message: &Message<'_>, url: Url) -> Result<(), DeliveryError> {
    let text = format_text(message, MAX_BYTES);
    // A TextBlock would be parsed as Markdown.
    let body: Vec<Value> = text.lines().filter(|line| !line.is_empty()).map(text_block).collect();
    let link = message
        .summaries()
        .next()
        .map(|first| json!({ "type": "Action.OpenUrl", "title": "Menagerie", "url": first.link }));
    let card = json!({
        "type": "AdaptiveCard",
        "version": "1.4",
        "body": body,
        "actions": Vec::from_iter(link),
    });
    let attachment =
        json!({ "contentType": "application/vnd.microsoft.card.adaptive", "content": card });
    send(message, url, json!({ "type": "message", "attachments": [attachment] })).await
}

fn text_block(line: &str) -> Value {
    json!({
        "type": "RichTextBlock",
        "inlines": [{ "type": "TextRun", "text": line }],
    })
}

async fn send(message: &Message<'_>, url: Url, body: Value) -> Result<(), DeliveryError> {
    let response = http::send(http::post(message.receiver, url, body.to_string())?).await?;
    // Teams' older connectors report errors as text.
    if response.starts_with(b"Webhook message delivery failed") {
        return Err(DeliveryError::InvalidResponse);
    }
    http::check_error_code(&response, &["errcode", "code"])
}

/// Lists as many alerts as fit, and counts the others.
fn format_text(message: &Message<'_>, max_bytes: usize) -> String {
    let fitting = (2..=super::MAX_LISTED_ALERTS)
        .rev()
        .map(|count| render_first(message, count))
        .find(|text| text.len() <= max_bytes);
    let mut text = fitting.unwrap_or_else(|| render_first(message, 1));
    while text.len() > max_bytes {
        text.pop();
    }
    text
}

fn render_first(message: &Message<'_>, count: usize) -> String {
    // Tags and `@` would mention users.
    message
        .format_first(count, Summary::to_plain_text)
        .replace('<', "<\u{200b}")
        .replace('@', "@\u{200b}")
}

fn sign(key: &str, text: &str) -> String {
    STANDARD.encode(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key.as_bytes()), text.as_bytes()))
}
