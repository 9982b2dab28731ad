//! Sends to a Slack incoming webhook. Mattermost and Rocket.Chat accept the same format.

use menagerie_model::alerts::DeliveryError;
use reqwest::Url;
use serde_json::json;

use super::{Message, http};

pub(super) async fn send(message: &Message<'_>, url: Url) -> Result<(), DeliveryError> {
    let text = message.format_list(|item| {
        let runbook = item
            .runbook
            .as_ref()
            .map(|(label, url)| format!("\n<{url}|{label}>"))
            .unwrap_or_default();
        format!("<{}|{}>\n{}{runbook}", item.link, escape(&item.title), escape(&item.text))
    });
    let response = http::send(http::post(
        message.receiver,
        url,
        json!({ "text": text, "unfurl_links": false }).to_string(),
    )?)
    .await?;
    // Users also configure other chat services' URLs as Slack receivers.
    http::check_error_code(&response, &["errcode", "code"])
}

/// Escapes text from Kubernetes or a log, so that it can't create links or mentions.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('@', "@\u{200b}")
}

#[cfg(test)]
mod tests {
    #[test]
    fn escape_disables_mentions() {
        assert_eq!(super::escape("<!channel> & @all"), "&lt;!channel&gt; &amp; @\u{200b}all");
    }
}
