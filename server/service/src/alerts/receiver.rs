//! Receivers and their deliveries. A user sees a receiver only with the `configure` verb on all of
//! its scopes.
//!
//! # Invariants
//!
//! - Of a receiver's URL and secret, only the host is ever shown, logged or audited.
//! - Under a policy, only a permanent administrator of its scope can stop or redirect a receiver's
//!   reports of emergency overrides.

mod cache;
mod change;
mod form;
mod host;

use super::AlertService;
pub use cache::{ReceiverCache, ReceiverEntry, Receivers};
pub use form::ReceiverSecrets;
use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    IntoEnumIterator, Language, Verb,
    access::{Rights, Scope},
    alerts::{Delivery, receiver::Topic},
    audit::AuditAction,
};
use menagerie_notify::{Content, Message};
use menagerie_store::AlertChange;
use menagerie_view::alerts::page::{Receiver, ReceiversPage};
use serde_json::json;

use crate::{alerts::not_found, boxed};

/// The maximum number of receivers on a page.
const MAX_LISTED: usize = 100;

impl AlertService {
    /// Loads the receivers page. If there are too many to list, those that overlap `scope` come
    /// first.
    #[boxed]
    pub async fn get_receivers_page(
        &self,
        cx: &RequestContext,
        scope: &str,
    ) -> Result<ReceiversPage> {
        let mut receivers = self.list_receivers(cx).await?;
        if receivers.len() > MAX_LISTED
            && let Ok(scope) = scope.parse::<Scope>()
        {
            receivers.sort_by_key(|receiver| {
                receiver.ensembles.iter().all(|own| own.intersect(&scope).is_none())
            });
        }
        let more = receivers.drain(MAX_LISTED.min(receivers.len())..).len() as u32;
        let deliveries = self.list_deliveries(cx).await?;
        let rights = cx.rights();
        Ok(ReceiversPage {
            receivers,
            more,
            hosts: self.receivers.current().hosts.to_vec(),
            is_admin: rights.may_somewhere(Verb::Admin),
            can_change_hosts: rights.may_everywhere(Verb::Admin),
            can_store_secrets: self.receivers.cipher.is_some(),
            mail_domains: self
                .config
                .mail
                .as_ref()
                .map(|mail| mail.allowed_domains.clone())
                .unwrap_or_default(),
            topics: Topic::iter()
                .filter(|topic| *topic != Topic::Audit || rights.may_somewhere(Verb::AuditRead))
                .collect(),
            deliveries,
            frame: self.alerts_frame(cx),
        })
    }

    /// Lists the receivers of the configuration file, then those of the console. Without Postgres,
    /// it lists the last known ones.
    #[boxed]
    pub async fn list_receivers(&self, cx: &RequestContext) -> Result<Vec<Receiver>> {
        cx.authorize_somewhere(Verb::Configure)?;
        let receivers = self
            .refresh_receivers()
            .await
            .ok_or_warn("could not reload the receivers")
            .unwrap_or_else(|| self.receivers.current());
        let rights = cx.rights();
        Ok(receivers
            .entries
            .iter()
            .filter(|entry| is_visible(&rights, entry))
            .map(|entry| describe(&rights, entry))
            .collect())
    }

    #[boxed]
    pub async fn get_receiver(&self, cx: &RequestContext, name: &str) -> Result<Receiver> {
        let entry = self.find_receiver(cx, name).await?;
        Ok(describe(&cx.rights(), &entry))
    }

    /// Lists the most recent deliveries to the caller's receivers. Rights on everything also show
    /// those to removed ones.
    #[boxed]
    pub async fn list_deliveries(&self, cx: &RequestContext) -> Result<Vec<Delivery>> {
        cx.authorize_somewhere(Verb::Configure)?;
        let rights = cx.rights();
        if rights.may_everywhere(Verb::Configure) {
            return Ok(self.store.deliveries(None).await?);
        }
        let receivers = self.refresh_receivers().await?;
        let names: Vec<String> = receivers
            .entries
            .iter()
            .filter(|entry| is_visible(&rights, entry))
            .map(|entry| entry.config.name.clone())
            .collect();
        let mut deliveries = self.store.deliveries(Some(&names)).await?;
        // A receiver from the file may have had other scopes.
        let scopes = rights.scopes(Verb::View);
        deliveries.retain(|delivery| {
            delivery
                .first
                .as_ref()
                .is_none_or(|(on, ..)| scopes.iter().any(|scope| scope.intersect(on).is_some()))
        });
        Ok(deliveries)
    }

    /// Sends one test message, even during quiet hours, and returns the result.
    #[boxed]
    pub async fn test_receiver(&self, cx: &RequestContext, name: &str) -> Result<Delivery> {
        let entry = self.find_receiver(cx, name).await?;
        let scope = entry.stored.map_or(Scope::Everything, |stored| stored.settings.scope);
        let intent = self
            .alert_intent(cx, AuditAction::TestReceiver, &scope)
            .with_change(None, Some(json!({ "receiver": name })));
        self.store.change_alerts(AlertChange::Test, &intent).await?;
        let message = Message {
            receiver: &entry.config,
            content: Content::Test,
            origin: self.config.origin(),
            now: self.clock.now(),
        };
        let delivery = message.send().await;
        self.store.save_delivery(&delivery).await?;
        Ok(delivery)
    }

    async fn find_receiver(&self, cx: &RequestContext, name: &str) -> Result<ReceiverEntry> {
        cx.authorize_somewhere(Verb::Configure)?;
        let receivers = self.refresh_receivers().await?;
        receivers
            .get(name)
            .filter(|entry| is_visible(&cx.rights(), entry))
            .cloned()
            .ok_or_else(not_found)
    }
}

fn is_visible(rights: &Rights, entry: &ReceiverEntry) -> bool {
    entry.config.scopes().iter().all(|scope| rights.may_within(Verb::Configure, scope))
}

fn describe(rights: &Rights, entry: &ReceiverEntry) -> Receiver {
    let config = &entry.config;
    let settings = entry.stored.as_ref().map(|stored| &stored.settings);
    let quiet = config.quiet.as_ref().map(|quiet| {
        format!(
            "{}–{} {}",
            quiet.from.strftime("%H:%M"),
            quiet.to.strftime("%H:%M"),
            quiet.time_zone.iana_name().unwrap_or_default()
        )
    });
    Receiver {
        name: config.name.clone(),
        kind: config.kind,
        ensembles: config.ensembles.clone(),
        labels: config.labels.clone(),
        severity: config.severity,
        quiet,
        topics: config.topics().to_vec(),
        language: config
            .language
            .as_deref()
            .and_then(Language::from_tag)
            .unwrap_or_default()
            .tag()
            .into(),
        host: settings.map(|settings| settings.host.clone()),
        to: settings.map(|settings| settings.to.clone()).unwrap_or_default(),
        error: entry.known_error(),
        can_change: settings.is_some_and(|settings| {
            !entry.is_subscribed_to(Topic::Audit)
                || rights.may_within(Verb::AuditRead, &settings.scope)
        }),
    }
}
