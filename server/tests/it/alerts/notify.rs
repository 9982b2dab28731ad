//! The payloads sent to alert receivers, and how their responses are interpreted.

use std::sync::Arc;

use axum::{Router, http::Uri};
use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use menagerie_model::{
    Timestamp,
    alerts::{DeliveryError, notice::NoticeKind, receiver::Event},
};
use menagerie_notify::{Content, Deferrals, Message};
use parking_lot::Mutex;
use serde_json::Value;
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    net::TcpListener,
};

use crate::support::receivers::{notice, receiver};

async fn send(to: &ReceiverConfig) -> Option<DeliveryError> {
    Message {
        receiver: to,
        content: Content::Test,
        origin: "https://menagerie.example".into(),
        now: Timestamp::from_ms(1_700_000_000_000),
    }
    .send()
    .await
    .error
}

/// Sends a test message to a server that responds with status 200 and `response`. Returns the
/// delivery error, and the query string and body that the server received.
async fn post(
    kind: ReceiverKind,
    response: &'static str,
) -> (Option<DeliveryError>, String, Value) {
    let received = Arc::new(Mutex::new(None));
    let slot = received.clone();
    let handler = async move |uri: Uri, body: String| {
        *slot.lock() = Some((uri.query().unwrap().to_owned(), body.parse::<Value>().unwrap()));
        response
    };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/robot?key=1", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, Router::new().fallback(handler)).into_future());
    let error =
        send(&ReceiverConfig { secret: Some("SEC1".into()), ..receiver("chat", kind, &url) }).await;
    let (query, body) = received.lock().take().unwrap();
    (error, query, body)
}

#[tokio::test]
async fn error_code_in_200_response_fails_delivery() {
    let dingtalk_error = r#"{"errcode":310000,"errmsg":"sign not match"}"#;
    let feishu_error = r#"{"code":19021,"msg":"sign match fail"}"#;
    for (kind, response, code) in [
        (ReceiverKind::Dingtalk, dingtalk_error, Some(310_000)),
        (ReceiverKind::Wecom, dingtalk_error, Some(310_000)),
        (ReceiverKind::Feishu, feishu_error, Some(19_021)),
        (ReceiverKind::Slack, feishu_error, Some(19_021)),
        (ReceiverKind::Webhook, dingtalk_error, Some(310_000)),
        (ReceiverKind::Webhook, r#"{"code":1}"#, None),
        (ReceiverKind::Dingtalk, r#"{"errcode":0,"errmsg":"ok"}"#, None),
        (ReceiverKind::Teams, "", None),
    ] {
        assert_eq!(
            post(kind, response).await.0,
            code.map(DeliveryError::Rejected),
            "{kind:?} {response}"
        );
    }
}

/// The signatures were computed with Python's `hmac`.
#[tokio::test]
async fn chat_messages_match_service_format_and_signature() {
    let (_, query, body) = post(ReceiverKind::Dingtalk, "").await;
    assert_eq!(
        query,
        "key=1&timestamp=1700000000000&sign=ukR4%2BWoOOBTGaOauYqugxVrMSFyr92q4hPxJxuOkiio%3D"
    );
    assert!(body["msgtype"] == "text" && body["text"]["content"].is_string(), "{body}");
    let (.., body) = post(ReceiverKind::Feishu, "").await;
    assert_eq!(
        [&body["msg_type"], &body["timestamp"], &body["sign"]],
        ["text", "1700000000", "s3Va4ru9IQUY6HTJcYx7OEVyXl0V0S/y32v4ZbfOHCI="]
    );
    let (.., body) = post(ReceiverKind::Teams, "").await;
    assert!(
        body["attachments"][0]["content"]["body"][0]["inlines"][0]["text"].is_string(),
        "{body}"
    );
}

/// Starts a mail server that refuses `gone@` and defers `full@`. Returns its URL and the lines that
/// it receives.
async fn start_mail_server() -> (String, Arc<Mutex<Vec<String>>>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("smtp://{}", listener.local_addr().unwrap());
    let received = Arc::new(Mutex::new(Vec::new()));
    let lines = received.clone();
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let (reader, mut writer) = stream.into_split();
            writer.write_all(b"220 ready\r\n").await.unwrap();
            let mut reader = BufReader::new(reader).lines();
            let mut is_in_data = false;
            while let Ok(Some(line)) = reader.next_line().await {
                lines.lock().push(line.clone());
                let response = match line.as_str() {
                    text if is_in_data && text != "." => continue,
                    "RCPT TO:<gone@example.com>" => "550 no such user\r\n",
                    "RCPT TO:<full@example.com>" => "452 mailbox full\r\n",
                    "DATA" => "354 go on\r\n",
                    _ => "250 ok\r\n",
                };
                is_in_data = line == "DATA";
                drop(writer.write_all(response.as_bytes()).await);
            }
        }
    });
    (url, received)
}

#[tokio::test]
async fn full_mailbox_holds_up_notices_for_ten_minutes_at_most() {
    let (url, _) = start_mail_server().await;
    let event = Event::Notice(1, notice(NoticeKind::Requested, "test/orders/zk"));
    let deferrals = Deferrals::default();
    for (other, minutes, expected) in [
        // The first attempt follows an outage.
        ("ops", 20, Some(452)),
        ("ops", 29, Some(452)),
        ("ops", 31, None),
        ("gone", 31, Some(452)),
        // Another outage starts the wait again.
        ("ops", 50, Some(452)),
    ] {
        let to = vec![format!("{other}@example.com"), "full@example.com".into()];
        let receiver = ReceiverConfig {
            from: "menagerie@example.com".into(),
            to,
            ..receiver("mail", ReceiverKind::Email, &url)
        };
        let now = event.at().plus_ms(minutes * 60_000);
        let message = Message {
            receiver: &receiver,
            content: Content::Events(std::slice::from_ref(&event)),
            origin: "https://menagerie.example".into(),
            now,
        };
        assert_eq!(
            message.send_with(&deferrals).await.error,
            expected.map(DeliveryError::Refused),
            "{other} after {minutes} min"
        );
    }
}

#[tokio::test]
async fn refused_recipient_does_not_stop_mail_for_the_others() {
    let (url, received) = start_mail_server().await;
    let mail_to = |recipients: &[&str]| ReceiverConfig {
        from: "menagerie@example.com".into(),
        to: recipients.iter().map(ToString::to_string).collect(),
        ..receiver("mail", ReceiverKind::Email, &url)
    };

    assert_eq!(send(&mail_to(&["gone@example.com"])).await, Some(DeliveryError::Refused(550)));
    assert_eq!(send(&mail_to(&["gone@example.com", "ops@example.com"])).await, None);
    let received = received.lock();
    assert_eq!(received[0], "EHLO menagerie.example");
    assert_eq!(
        received.windows(2).filter(|pair| pair == &["RCPT TO:<ops@example.com>", "DATA"]).count(),
        1,
        "{received:?}"
    );
}
