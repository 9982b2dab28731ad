//! Plain text by SMTP.

use app::model::alert::DeliveryFault;
use lettre::{
    AsyncSmtpTransport, AsyncTransport, Tokio1Executor,
    message::{Mailbox, header::ContentType},
    transport::smtp::{self, authentication::Credentials},
};
use percent_encoding::percent_decode_str;
use reqwest::Url;
use secrecy::{ExposeSecret, SecretString};

use super::Message;

pub(super) async fn send(message: &Message<'_>, mut url: Url, password: Option<SecretString>) -> Result<(), DeliveryFault> {
    // A password travels without TLS only where the address says so itself.
    if url.scheme() == "smtp" && url.query().is_none() && !url.username().is_empty() {
        url.set_query(Some("tls=required"));
    }
    let mut server = AsyncSmtpTransport::<Tokio1Executor>::from_url(url.as_str()).map_err(|_| DeliveryFault::Misconfigured)?;
    if let Some(password) = password.filter(|_| !url.username().is_empty()) {
        let user = percent_decode_str(url.username()).decode_utf8_lossy();
        server = server.credentials(Credentials::new(user.into(), password.expose_secret().into()));
    }
    let mail = mail(message).ok_or(DeliveryFault::Misconfigured)?;
    server.build::<Tokio1Executor>().send(mail).await.map(drop).map_err(|error| fault(&error))
}

fn mail(message: &Message<'_>) -> Option<lettre::Message> {
    let w = &message.words().alerts;
    let subject = match message.alerts {
        [] => w.test_message.into(),
        [one] => message.line(one),
        [first, others @ ..] => format!("{} {}", message.line(first), (w.and_more)(others.len() as u64)),
    };
    let from: Mailbox = message.to.from.parse().ok()?;
    let id = format!("<{}@{}>", message.id(), from.email.domain());
    let mut mail = lettre::Message::builder().from(from).subject(subject).message_id(Some(id)).header(ContentType::TEXT_PLAIN);
    for to in &message.to.to {
        mail = mail.to(to.parse().ok()?);
    }
    mail.body(message.listed(|alert| format!("{}\n{}\n{}", message.line(alert), message.text(alert), message.link(alert)))).ok()
}

fn fault(error: &smtp::Error) -> DeliveryFault {
    tracing::debug!("could not send an e-mail: {error}");
    match error.status() {
        Some(code) => DeliveryFault::Refused(code.into()),
        None if error.is_response() => DeliveryFault::Nonsense,
        None => DeliveryFault::Unreachable,
    }
}
