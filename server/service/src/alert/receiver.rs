//! Alert receivers and their deliveries. Only global administrators see them, because they name ensembles across the fleet.

use menagerie_core::{config::ReceiverConfig, context::OpContext, error::Result};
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

use super::change::missing;
use crate::Services;

impl Services {
    pub async fn open_receivers(&self, cx: &OpContext) -> Result<ReceiversPage> {
        Ok(ReceiversPage { receivers: self.list_receivers(cx)?, deliveries: self.list_deliveries(cx).await?, frame: self.alerts_frame(cx) })
    }

    /// Lists the configured receivers.
    pub fn list_receivers(&self, cx: &OpContext) -> Result<Vec<Receiver>> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        Ok(self.config.alerts.receivers.iter().map(shown).collect())
    }

    /// Lists the most recent deliveries.
    pub async fn list_deliveries(&self, cx: &OpContext) -> Result<Vec<Delivery>> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        Ok(self.store.deliveries().await?)
    }

    /// Sends one test message, even during quiet hours, and returns the result.
    pub async fn test_receiver(&self, cx: &OpContext, name: &str) -> Result<Delivery> {
        cx.authorize_within(Verb::Admin, &Scope::Everything)?;
        let to = self.config.alerts.receivers.iter().find(|receiver| receiver.name == name).ok_or_else(missing)?;
        let intent = self.alert_intent(cx, AuditAction::TestReceiver, &Scope::Everything).changing(None, Some(json!({ "receiver": name })));
        self.store.change_alerts(AlertChange::Test, &intent).await?;
        let delivery = Message { to, alerts: &[], address: self.config.address(), now: self.clock.now() }.send().await;
        self.store.keep_delivery(&delivery).await?;
        Ok(delivery)
    }
}

fn shown(config: &ReceiverConfig) -> Receiver {
    let quiet = config.quiet.as_ref().map(|quiet| {
        format!("{}–{} {}", quiet.from.strftime("%H:%M"), quiet.to.strftime("%H:%M"), quiet.time_zone.iana_name().unwrap_or_default())
    });
    Receiver {
        name: config.name.clone(),
        kind: config.kind.key().into(),
        ensembles: config.ensembles.clone(),
        labels: config.labels.clone(),
        severity: config.severity,
        quiet,
    }
}
