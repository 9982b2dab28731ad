//! Sends one notification, once, in the receiver's protocol and language. The caller handles
//! scheduling and retries.
//!
//! # Invariants
//!
//! - A console receiver connects only to an allowed host, at an address that was checked after
//!   resolving it.

mod alertmanager;
mod chat;
mod email;
mod event;
mod http;
mod slack;
mod webhook;

use std::time::Duration;

use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use menagerie_i18n::Messages;
use menagerie_model::{
    Language, Timestamp,
    access::Scope,
    alerts::{Alert, Delivery, DeliveryError, receiver::Event},
};
use menagerie_routes as routes;
use menagerie_routes::Runbook;
use sha2::{Digest, Sha256};
use uuid::Uuid;

pub use self::{
    chat::{events_that_fit, is_paced, is_rate_limit},
    email::Deferrals,
    http::check_url,
    webhook::signing_key,
};

const SEND_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum alerts listed in a human-readable message. The rest are only counted.
const MAX_LISTED_ALERTS: usize = 20;

/// A notification for one receiver.
pub struct Message<'a> {
    pub receiver: &'a ReceiverConfig,
    pub content: Content<'a>,
    /// Menagerie's external origin, for links.
    pub origin: String,
    pub now: Timestamp,
}

#[derive(Clone, Copy)]
pub enum Content<'a> {
    Test,
    /// Most urgent first.
    Alerts(&'a [Alert]),
    /// Oldest first. Only a [paced](is_paced) receiver gets more than one.
    Events(&'a [Event]),
}

/// An alert or an event, as people read it.
struct Summary {
    title: String,
    text: String,
    link: String,
    /// The label and URL of the runbook, for a firing alert.
    runbook: Option<(&'static str, String)>,
}

impl Summary {
    fn to_plain_text(&self) -> String {
        let runbook = self
            .runbook
            .as_ref()
            .map(|(label, url)| format!("\n{label}: {url}"))
            .unwrap_or_default();
        format!("{}\n{}\n{}{runbook}", self.title, self.text, self.link)
    }
}

impl Message<'_> {
    /// Returns an ID derived from the content. It is the same across replicas and retries, so that
    /// receivers can deduplicate.
    pub fn id(&self) -> String {
        let mut hash = Sha256::new().chain_update(&self.receiver.name);
        match self.content {
            Content::Test => hash.update(self.now.ms().to_be_bytes()),
            Content::Alerts(alerts) => {
                for alert in alerts {
                    hash.update(&alert.id);
                    hash.update([u8::from(alert.resolved_at.is_some())]);
                }
            }
            // A repeat may list other events after its first.
            Content::Events([event, ..]) => {
                hash.update(format!(
                    " {} {} {}",
                    event.type_name(),
                    event.number(),
                    event.at().ms()
                ));
            }
            Content::Events([]) => {}
        }
        let hash = hash.finalize();
        Uuid::from_bytes(std::array::from_fn(|index| hash[index])).to_string()
    }

    /// Makes one delivery attempt and returns its outcome.
    pub async fn send(&self) -> Delivery {
        self.send_with(&Deferrals::default()).await
    }

    /// Like [`Self::send`], but skips the e-mail recipients that have held up events for too long.
    pub async fn send_with(&self, deferrals: &Deferrals) -> Delivery {
        let error = tokio::time::timeout(SEND_TIMEOUT, self.dispatch(deferrals))
            .await
            .unwrap_or(Err(DeliveryError::Timeout))
            .err();
        let first = self
            .alerts()
            .first()
            .map(|alert| (alert.scope.clone(), alert.rule, alert.resolved_at.is_some()));
        Delivery {
            id: self.id(),
            receiver: self.receiver.name.clone(),
            at: self.now,
            tries: 1,
            error,
            first,
            alerts: self.alerts().len() as u32,
            event: self.event().map(Event::type_name),
        }
    }

    async fn dispatch(&self, deferrals: &Deferrals) -> Result<(), DeliveryError> {
        let url = self.receiver.read_url("url").map_err(|_| DeliveryError::Misconfigured)?;
        let secret =
            self.receiver.read_secret("secret").map_err(|_| DeliveryError::Misconfigured)?;
        match self.receiver.kind {
            ReceiverKind::Webhook => {
                webhook::send(self, url, &secret.ok_or(DeliveryError::Misconfigured)?).await
            }
            ReceiverKind::Slack => slack::send(self, url).await,
            ReceiverKind::Alertmanager => alertmanager::send(self, url, secret).await,
            ReceiverKind::Dingtalk => chat::dingtalk(self, url, secret).await,
            ReceiverKind::Feishu => chat::feishu(self, url, secret).await,
            ReceiverKind::Wecom => chat::wecom(self, url).await,
            ReceiverKind::Teams => chat::teams(self, url).await,
            ReceiverKind::Email => email::send(self, url, secret, deferrals).await,
        }
    }

    fn alerts(&self) -> &[Alert] {
        if let Content::Alerts(alerts) = self.content { alerts } else { &[] }
    }

    fn event(&self) -> Option<&Event> {
        self.events().first()
    }

    fn events(&self) -> &[Event] {
        if let Content::Events(events) = self.content { events } else { &[] }
    }

    /// Summarizes each alert or event. Empty for a test.
    fn summaries(&self) -> impl Iterator<Item = Summary> {
        let alerts = self.alerts().iter().map(|alert| Summary {
            title: self.title(alert),
            text: self.description(alert),
            link: self.link(alert),
            runbook: alert
                .resolved_at
                .is_none()
                .then(|| (self.messages().shell.runbook, self.runbook_url(alert))),
        });
        alerts.chain(self.events().iter().map(|event| event::summarize(self, event)))
    }

    fn messages(&self) -> &'static Messages {
        Messages::for_language(
            self.receiver.language.as_deref().and_then(Language::from_tag).unwrap_or_default(),
        )
    }

    fn title(&self, alert: &Alert) -> String {
        self.messages().alert_line(&alert.scope, alert.rule, alert.resolved_at.is_some())
    }

    /// Describes the cause and the advice, or the duration of a resolved alert.
    fn description(&self, alert: &Alert) -> String {
        let text = self.messages();
        let (fact, advice) = self.messages().explain_alert(alert, self.now);
        match alert.resolved_at {
            Some(end) => (text.alerts.lasted)(&(text.time.duration)(
                alert.since.seconds_until(end).unsigned_abs() * 1_000,
            )),
            None => {
                let summary = format!("{fact} {} {advice}", text.finding.advice_label)
                    .trim_start()
                    .to_owned();
                let details = alert
                    .diagnosis
                    .iter()
                    .flat_map(|diagnosis| text.finding.details(&diagnosis.explanation, self.now));
                std::iter::once(summary).chain(details).collect::<Vec<_>>().join("\n")
            }
        }
    }

    /// Returns the URL of the page for investigating the alert.
    fn link(&self, alert: &Alert) -> String {
        let page = if let Scope::Ensemble(name) = &alert.scope {
            routes::ensemble(name)
        } else {
            routes::problems("")
        };
        format!("{}{page}", self.origin)
    }

    fn runbook_url(&self, alert: &Alert) -> String {
        format!("{}{}", self.origin, Runbook::for_alert(alert).href())
    }

    /// Formats the message body, calling `render` for each listed alert, or for the event.
    fn format_list(&self, render: impl Fn(&Summary) -> String) -> String {
        self.format_first(MAX_LISTED_ALERTS, render)
    }

    /// Formats the first `count` alerts, followed by the number of remaining ones.
    fn format_first(&self, count: usize, render: impl Fn(&Summary) -> String) -> String {
        let text = &self.messages().alerts;
        let more = self.alerts().len().saturating_sub(count) as u64;
        let more = (more > 0)
            .then(|| format!("{}: {}{}", (text.and_more)(more), self.origin, routes::problems("")));
        let test = matches!(self.content, Content::Test).then(|| text.test_message.to_owned());
        self.summaries()
            .take(count)
            .map(|summary| render(&summary))
            .chain(more)
            .chain(test)
            .collect::<Vec<_>>()
            .join("\n\n")
    }
}
