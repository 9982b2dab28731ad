//! Text for an incoming webhook of Slack, which Mattermost and Rocket.Chat take, too.

use menagerie_model::alert::DeliveryFault;
use reqwest::Url;
use serde_json::json;

use super::{Message, chat, http};

pub(super) async fn send(message: &Message<'_>, url: Url) -> Result<(), DeliveryFault> {
    let text =
        message.listed(|alert| format!("<{}|{}>\n{}", message.link(alert), plain(&message.line(alert)), plain(&message.text(alert))));
    let answer = http::sent(http::post(url, json!({ "text": text, "unfurl_links": false }).to_string())).await?;
    // People enter the addresses of other chat services here.
    chat::check_code(&answer, &["errcode", "code"])
}

/// What Kubernetes or a log said makes no link and calls nobody.
fn plain(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('@', "@\u{200b}")
}

#[cfg(test)]
mod tests {
    #[test]
    fn what_others_wrote_calls_nobody() {
        assert_eq!(super::plain("<!channel> & @all"), "&lt;!channel&gt; &amp; @\u{200b}all");
    }
}
