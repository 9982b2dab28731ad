//! Sends plain text e-mail over SMTP.

use lettre::{
    AsyncSmtpTransport, AsyncTransport, Tokio1Executor,
    address::Envelope,
    message::{Mailbox, header::ContentType},
    transport::smtp::{self, authentication::Credentials, extension::ClientId},
};
use menagerie_model::alert::DeliveryFault;
use percent_encoding::percent_decode_str;
use reqwest::Url;
use secrecy::{ExposeSecret, SecretString};

use super::Message;

pub(super) async fn send(message: &Message<'_>, mut url: Url, password: Option<SecretString>) -> Result<(), DeliveryFault> {
    let mail = mail(message).ok_or(DeliveryFault::Misconfigured)?;
    let plain = url.clone();
    let chooses_tls = url.scheme() == "smtp" && url.query().is_none();
    // A password is only sent without TLS if the URL explicitly allows it.
    let has_user = !url.username().is_empty();
    if chooses_tls {
        url.set_query(Some(if has_user { "tls=required" } else { "tls=opportunistic" }));
    }
    match deliver(&transport(message, &url, password)?, &mail).await {
        // In-cluster relays often offer STARTTLS with a self-signed certificate.
        Err(DeliveryFault::Certificate | DeliveryFault::Unreachable) if chooses_tls && !has_user => {
            deliver(&transport(message, &plain, None)?, &mail).await
        }
        delivered => delivered,
    }
}

type Transport = AsyncSmtpTransport<Tokio1Executor>;

fn transport(message: &Message<'_>, url: &Url, password: Option<SecretString>) -> Result<Transport, DeliveryFault> {
    let mut server = Transport::from_url(url.as_str()).map_err(|_| DeliveryFault::Misconfigured)?;
    if let Some(password) = password.filter(|_| !url.username().is_empty()) {
        let user = percent_decode_str(url.username()).decode_utf8_lossy();
        server = server.credentials(Credentials::new(user.into(), password.expose_secret().into()));
    }
    // The library's default EHLO name is `[127.0.0.1]`, which Google's relay rejects. A path in the URL overrides the name.
    let own_name = Url::parse(&message.address).ok().and_then(|address| address.domain().map(str::to_owned));
    if let Some(name) = own_name.filter(|_| url.path().len() <= 1) {
        server = server.hello_name(ClientId::Domain(name));
    }
    Ok(server.build())
}

/// Sends the mail, retrying each recipient separately after a rejection, because the library stops at the first one.
///
/// Succeeds if any recipient is accepted and none failed temporarily.
async fn deliver(server: &Transport, mail: &lettre::Message) -> Result<(), DeliveryFault> {
    let (envelope, text) = (mail.envelope(), mail.formatted());
    let Err(error) = server.send_raw(envelope, &text).await else { return Ok(()) };
    let mut delivered = Err(fault(&error));
    let mut deferred = None;
    if error.status().is_some() && envelope.to().len() > 1 {
        for recipient in envelope.to() {
            let one = Envelope::new(envelope.from().cloned(), vec![recipient.clone()]).map_err(|_| DeliveryFault::Misconfigured)?;
            match server.send_raw(&one, &text).await {
                Ok(_) => delivered = Ok(()),
                Err(error) if !error.is_permanent() => deferred = Some(fault(&error)),
                Err(error) => tracing::warn!(%recipient, "could not send an e-mail: {error}"),
            }
        }
    }
    deferred.map_or(delivered, Err)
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
        None if error.to_string().contains("invalid peer certificate") => DeliveryFault::Certificate,
        None if error.is_response() => DeliveryFault::Nonsense,
        None => DeliveryFault::Unreachable,
    }
}
