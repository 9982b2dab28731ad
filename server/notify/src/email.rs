//! Sends plain text e-mail over SMTP.

use std::{
    collections::HashMap,
    sync::{Mutex, PoisonError},
};

use lettre::{
    AsyncSmtpTransport, AsyncTransport, Tokio1Executor,
    address::Envelope,
    message::{Mailbox, header::ContentType},
    transport::smtp::{
        self,
        authentication::Credentials,
        client::{Tls, TlsParameters},
        extension::ClientId,
    },
};
use menagerie_model::{Timestamp, alerts::DeliveryError};
use percent_encoding::percent_decode_str;
use reqwest::Url;
use secrecy::{ExposeSecret, SecretString};

use super::{Message, Summary};

/// How long an event is repeated for a deferred recipient although others have it. It outlasts the
/// usual greylisting.
///
/// Events go out in order, so without a limit one full mailbox would hold up all later ones for
/// every recipient.
const MAX_DEFERRAL_MS: i64 = 600_000;

/// The first and the latest time that each recipient was deferred while others got the mail, by
/// receiver and address.
///
/// The receivers and the accounts bound its size, because entries that are no longer current are
/// dropped.
#[derive(Default)]
pub struct Deferrals(Mutex<HashMap<(String, String), (Timestamp, Timestamp)>>);

impl Deferrals {
    /// Records a deferral, and returns whether to skip the recipient.
    ///
    /// Queued events share one wait, so that their delays don't add up. After a long gap, such as
    /// an outage, the wait starts again.
    fn record(&self, message: &Message<'_>, recipient: String) -> bool {
        let now = message.now;
        let is_old = |at: Timestamp| now.ms() - at.ms() > MAX_DEFERRAL_MS;
        let mut times = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        times.retain(|_, (_, latest)| !is_old(*latest));
        let (first, latest) =
            times.entry((message.receiver.name.clone(), recipient)).or_insert((now, now));
        *latest = now;
        is_old(*first) && message.event().is_some_and(|event| is_old(event.at()))
    }
}

pub(super) async fn send(
    message: &Message<'_>,
    url: Url,
    password: Option<SecretString>,
    deferrals: &Deferrals,
) -> Result<(), DeliveryError> {
    let mail = build_mail(message).ok_or(DeliveryError::Misconfigured)?;
    deliver(&transport(message, url, password)?, &mail, message, deferrals).await
}

type Transport = AsyncSmtpTransport<Tokio1Executor>;

fn transport(
    message: &Message<'_>,
    mut url: Url,
    password: Option<SecretString>,
) -> Result<Transport, DeliveryError> {
    let is_auto_tls = url.scheme() == "smtp" && url.query().is_none();
    let has_user = !url.username().is_empty();
    // A password is only sent without TLS if the URL explicitly allows it.
    if is_auto_tls && has_user {
        url.set_query(Some("tls=required"));
    }
    let mut builder =
        Transport::from_url(url.as_str()).map_err(|_| DeliveryError::Misconfigured)?;
    if is_auto_tls && !has_user {
        // In-cluster relays often have a self-signed certificate. Checking it would gain nothing,
        // as a relay needn't offer STARTTLS at all.
        let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
        let parameters = TlsParameters::builder(host.to_owned())
            .dangerous_accept_invalid_certs(true)
            .dangerous_accept_invalid_hostnames(true)
            .build();
        builder =
            builder.tls(Tls::Opportunistic(parameters.map_err(|_| DeliveryError::Misconfigured)?));
    }
    if has_user && let Some(password) = password {
        let user = percent_decode_str(url.username()).decode_utf8_lossy();
        builder =
            builder.credentials(Credentials::new(user.into(), password.expose_secret().into()));
    }
    // The library's default EHLO name is `[127.0.0.1]`, which Google's relay rejects. A path in the
    // URL overrides the name.
    let hostname =
        Url::parse(&message.origin).ok().and_then(|origin| origin.domain().map(str::to_owned));
    if url.path().len() <= 1
        && let Some(name) = hostname
    {
        builder = builder.hello_name(ClientId::Domain(name));
    }
    Ok(builder.build())
}

/// Sends the mail, retrying each recipient separately after a rejection, because the library stops
/// at the first one.
///
/// Succeeds if any recipient is accepted and none failed temporarily, except those that have been
/// deferred for too long.
async fn deliver(
    transport: &Transport,
    mail: &lettre::Message,
    message: &Message<'_>,
    deferrals: &Deferrals,
) -> Result<(), DeliveryError> {
    let envelope = mail.envelope();
    let text = mail.formatted();
    let Err(error) = transport.send_raw(envelope, &text).await else { return Ok(()) };
    let mut delivered = Err(classify(&error));
    let mut deferred = Vec::new();
    if error.status().is_some() && envelope.to().len() > 1 {
        for recipient in envelope.to() {
            let single = Envelope::new(envelope.from().cloned(), vec![recipient.clone()])
                .map_err(|_| DeliveryError::Misconfigured)?;
            match transport.send_raw(&single, &text).await {
                Ok(_) => delivered = Ok(()),
                Err(error) if !error.is_permanent() => deferred.push((recipient, error)),
                Err(error) => tracing::warn!(%recipient, "could not send an e-mail: {error}"),
            }
        }
    }
    let is_partial = delivered.is_ok();
    for (recipient, error) in deferred {
        if is_partial && error.is_transient() && deferrals.record(message, recipient.to_string()) {
            tracing::warn!(%recipient, "could not send an overdue e-mail: {error}");
        } else {
            delivered = Err(classify(&error));
        }
    }
    delivered
}

fn build_mail(message: &Message<'_>) -> Option<lettre::Message> {
    let text = &message.messages().alerts;
    let title = match message.summaries().next() {
        Some(first) => first.title,
        None => text.test_message.into(),
    };
    let subject = match message.alerts().len() {
        0 | 1 => title,
        count => format!("{title} {}", (text.and_more)(count as u64 - 1)),
    };
    let from: Mailbox = message.receiver.from.parse().ok()?;
    let id = format!("<{}@{}>", message.id(), from.email.domain());
    let mut mail = lettre::Message::builder()
        .from(from)
        .subject(subject)
        .message_id(Some(id))
        .header(ContentType::TEXT_PLAIN);
    for to in &message.receiver.to {
        mail = mail.to(to.parse().ok()?);
    }
    mail.body(message.format_list(Summary::to_plain_text)).ok()
}

fn classify(error: &smtp::Error) -> DeliveryError {
    tracing::debug!("could not send an e-mail: {error}");
    match error.status() {
        Some(code) => DeliveryError::Refused(code.into()),
        None if error.to_string().contains("invalid peer certificate") => {
            DeliveryError::Certificate
        }
        None if error.is_response() => DeliveryError::InvalidResponse,
        None => DeliveryError::Unreachable,
    }
}
