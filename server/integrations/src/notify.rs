//! Sends one notification, once, in the receiver's protocol and language. The caller handles scheduling and retries.

mod alertmanager;
mod chat;
mod email;
mod http;
mod slack;
mod webhook;

use std::time::Duration;

use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use menagerie_i18n::Words;
use menagerie_model::{
    Language, Timestamp,
    access::Scope,
    alert::{Alert, Delivery, DeliveryFault},
};
use menagerie_routes as routes;
use sha2::{Digest, Sha256};
use uuid::Uuid;

const PATIENCE: Duration = Duration::from_secs(10);
/// Maximum alerts listed in a human-readable message. The rest are only counted.
const LISTED: usize = 20;

/// A notification for one receiver.
pub struct Message<'a> {
    pub to: &'a ReceiverConfig,
    /// Most urgent first. Empty for a test message.
    pub alerts: &'a [Alert],
    /// Menagerie's external origin, for links.
    pub address: String,
    pub now: Timestamp,
}

impl Message<'_> {
    /// Returns an ID derived from the content. It is the same across replicas and retries, so that receivers can deduplicate.
    pub fn id(&self) -> String {
        let mut hash = Sha256::new().chain_update(&self.to.name);
        for alert in self.alerts {
            hash = hash.chain_update(&alert.id).chain_update([u8::from(alert.resolved_at.is_some())]);
        }
        let hash = if self.alerts.is_empty() { hash.chain_update(self.now.ms().to_be_bytes()) } else { hash }.finalize();
        Uuid::from_bytes(std::array::from_fn(|index| hash[index])).to_string()
    }

    /// Makes one delivery attempt and returns its outcome.
    pub async fn send(&self) -> Delivery {
        let fault = tokio::time::timeout(PATIENCE, self.speak()).await.unwrap_or(Err(DeliveryFault::Timeout)).err();
        let first = self.alerts.first().map(|alert| (alert.on.clone(), alert.rule, alert.resolved_at.is_some()));
        Delivery { id: self.id(), receiver: self.to.name.clone(), at: self.now, tries: 1, fault, first, alerts: self.alerts.len() as u32 }
    }

    async fn speak(&self) -> Result<(), DeliveryFault> {
        let url = self.to.read_url("url").map_err(|_| DeliveryFault::Misconfigured)?;
        let secret = self.to.read_secret("secret").map_err(|_| DeliveryFault::Misconfigured)?;
        match self.to.kind {
            ReceiverKind::Webhook => webhook::send(self, url, &secret.ok_or(DeliveryFault::Misconfigured)?).await,
            ReceiverKind::Slack => slack::send(self, url).await,
            ReceiverKind::Alertmanager => alertmanager::send(self, url, secret).await,
            ReceiverKind::Dingtalk => chat::dingtalk(self, url, secret).await,
            ReceiverKind::Feishu => chat::feishu(self, url, secret).await,
            ReceiverKind::Wecom => chat::wecom(self, url).await,
            ReceiverKind::Teams => chat::teams(self, url).await,
            ReceiverKind::Email => email::send(self, url, secret).await,
        }
    }

    fn words(&self) -> &'static Words {
        Words::of(self.to.language.as_deref().and_then(Language::from_tag).unwrap_or_default())
    }

    fn line(&self, alert: &Alert) -> String {
        self.words().alert_line(&alert.on, alert.rule, alert.resolved_at.is_some())
    }

    /// Describes the cause and the advice, or the duration of a resolved alert.
    fn text(&self, alert: &Alert) -> String {
        let (w, (fact, advice)) = (self.words(), self.words().alert_said(alert, self.now));
        match alert.resolved_at {
            Some(end) => (w.alerts.lasted)(&(w.time.took)(alert.since.seconds_until(end).unsigned_abs() * 1_000)),
            None => format!("{fact} {} {advice}", w.finding.doing).trim_start().to_owned(),
        }
    }

    /// Returns the URL of the page for investigating the alert.
    fn link(&self, alert: &Alert) -> String {
        let page = if let Scope::Ensemble(name) = &alert.on { routes::ensemble(name) } else { routes::alerts("") };
        format!("{}{page}", self.address)
    }

    /// Formats the message body, calling `render` for each listed alert.
    fn listed(&self, say: impl Fn(&Alert) -> String) -> String {
        self.first(LISTED, say)
    }

    /// Formats the first `count` alerts, followed by the number of remaining ones.
    fn first(&self, count: usize, say: impl Fn(&Alert) -> String) -> String {
        let (w, more) = (&self.words().alerts, self.alerts.len().saturating_sub(count) as u64);
        let more = (more > 0).then(|| format!("{}: {}{}", (w.and_more)(more), self.address, routes::alerts("")));
        let test = self.alerts.is_empty().then(|| w.test_message.to_owned());
        self.alerts.iter().take(count).map(say).chain(more).chain(test).collect::<Vec<_>>().join("\n\n")
    }
}
