//! Alert receivers and their deliveries. Only global administrators see them, because they name ensembles across the fleet.

use menagerie_core::{config::ReceiverConfig, context::RequestContext, error::Result};
use menagerie_integrations::notify::Message;
use menagerie_model::{
    Verb,
    access::Scope,
    alert::{
        Delivery,
        page::{Receiver, ReceiversPage},
    },
    audit::AuditAction,
};
use menagerie_store::AlertChange;
use serde_json::json;

use super::change::not_found;
use crate::Services;

impl Services {
    pub async fn get_receivers_page(&self, cx: &RequestContext) -> Result<ReceiversPage> {
        Ok(ReceiversPage { receivers: self.list_receivers(cx)?, deliveries: self.list_deliveries(cx).await?, frame: self.alerts_frame(cx) })
    }

    /// Lists the configured receivers.
    pub fn list_receivers(&self, cx: &RequestContext) -> Result<Vec<Receiver>> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        Ok(self.config.alerts.receivers.iter().map(describe_receiver).collect())
    }

    /// Lists the most recent deliveries.
    pub async fn list_deliveries(&self, cx: &RequestContext) -> Result<Vec<Delivery>> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        Ok(self.store.deliveries().await?)
    }

    /// Sends one test message, even during quiet hours, and returns the result.
    pub async fn test_receiver(&self, cx: &RequestContext, name: &str) -> Result<Delivery> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        let receiver = self.config.alerts.receivers.iter().find(|receiver| receiver.name == name).ok_or_else(not_found)?;
        let intent =
            self.alert_intent(cx, AuditAction::TestReceiver, &Scope::Everything).with_change(None, Some(json!({ "receiver": name })));
        self.store.change_alerts(AlertChange::Test, &intent).await?;
        let delivery = Message { receiver, alerts: &[], origin: self.config.origin(), now: self.clock.now() }.send().await;
        self.store.save_delivery(&delivery).await?;
        Ok(delivery)
    }
}

fn describe_receiver(config: &ReceiverConfig) -> Receiver {
    let quiet = config.quiet.as_ref().map(|quiet| {
        format!("{}–{} {}", quiet.from.strftime("%H:%M"), quiet.to.strftime("%H:%M"), quiet.time_zone.iana_name().unwrap_or_default())
    });
    Receiver {
        name: config.name.clone(),
        kind: config.kind.as_str().into(),
        ensembles: config.ensembles.clone(),
        labels: config.labels.clone(),
        severity: config.severity,
        quiet,
    }
}
