//! The receivers of the configuration file and the console in memory, so that alerts go out while
//! Postgres is down.

use std::sync::Arc;

use menagerie_core::{
    cipher::Cipher,
    config::{Config, MailConfig, ReceiverConfig},
    error::Result,
};
use menagerie_model::alerts::{
    DeliveryError,
    receiver::{AllowedHost, ReceiverKind, Topic},
};
use menagerie_notify::check_url;
use menagerie_store::StoredReceiver;
use secrecy::{ExposeSecret, SecretString};
use tokio::sync::watch;

use super::ReceiverSecrets;
use crate::{alerts::AlertService, boxed};

pub struct ReceiverCache {
    current: watch::Sender<Arc<Receivers>>,
    pub(super) cipher: Option<Cipher>,
    mail: Option<MailConfig>,
}

/// All receivers at one moment.
pub struct Receivers {
    pub entries: Vec<ReceiverEntry>,
    pub(super) hosts: Arc<[AllowedHost]>,
}

#[derive(Clone)]
pub struct ReceiverEntry {
    /// Has no URL if that can't be decrypted.
    pub config: ReceiverConfig,
    /// `None` for a receiver from the configuration file.
    pub stored: Option<StoredReceiver>,
}

impl ReceiverCache {
    pub fn new(config: &Config, key: Option<&SecretString>) -> Self {
        let entries = config
            .alerts
            .receivers
            .iter()
            .map(|config| ReceiverEntry { config: config.clone(), stored: None })
            .collect();
        Self {
            current: watch::Sender::new(Arc::new(Receivers { entries, hosts: Arc::new([]) })),
            cipher: key.map(Cipher::from_secret),
            mail: config.mail.clone(),
        }
    }

    pub fn current(&self) -> Arc<Receivers> {
        self.current.borrow().clone()
    }

    pub fn subscribe(&self) -> watch::Receiver<Arc<Receivers>> {
        self.current.subscribe()
    }

    pub(super) fn decrypt(
        &self,
        stored: StoredReceiver,
        hosts: &Arc<[AllowedHost]>,
    ) -> ReceiverEntry {
        let settings = stored.settings.clone();
        let destination = match &self.mail {
            // A domain that is no longer allowed gets no more mail.
            Some(mail) if settings.kind == ReceiverKind::Email => {
                mail.receiver(String::new(), settings.to)
            }
            _ => {
                let secrets = self
                    .cipher
                    .as_ref()
                    .and_then(|cipher| ReceiverSecrets::decrypt(cipher, &stored))
                    .unwrap_or_default();
                ReceiverConfig {
                    url: non_empty(secrets.url),
                    secret: non_empty(secrets.secret),
                    ..ReceiverConfig::default()
                }
            }
        };
        let config = ReceiverConfig {
            name: settings.name,
            kind: settings.kind,
            ensembles: vec![settings.scope],
            labels: settings.labels,
            severity: settings.severity,
            language: Some(settings.language),
            topics: Some(settings.topics),
            allowed_hosts: Some(hosts.clone()),
            ..destination
        };
        ReceiverEntry { config, stored: Some(stored) }
    }
}

impl Receivers {
    pub fn get(&self, name: &str) -> Option<&ReceiverEntry> {
        self.entries.iter().find(|entry| entry.config.name == name)
    }

    pub fn subscribed_to(&self, topic: Topic) -> impl Iterator<Item = &ReceiverEntry> {
        self.entries.iter().filter(move |entry| entry.is_subscribed_to(topic))
    }

    pub(super) fn stored(&self) -> impl Iterator<Item = &StoredReceiver> {
        self.entries.iter().filter_map(|entry| entry.stored.as_ref())
    }
}

impl ReceiverEntry {
    pub fn is_subscribed_to(&self, topic: Topic) -> bool {
        self.config.topics().contains(&topic)
    }

    /// Returns why every delivery to a console receiver will fail: the encryption key has changed,
    /// or its host, its domains or the mail server were removed.
    pub(super) fn known_error(&self) -> Option<DeliveryError> {
        let hosts = self.config.allowed_hosts.as_ref()?;
        let Some(url) = &self.config.url else { return Some(DeliveryError::Misconfigured) };
        match self.config.kind {
            ReceiverKind::Email if self.config.to.is_empty() => Some(DeliveryError::Misconfigured),
            ReceiverKind::Email => None,
            _ if check_url(hosts, url.expose_secret()).is_err() => {
                Some(DeliveryError::HostNotAllowed)
            }
            _ => None,
        }
    }
}

impl AlertService {
    /// Reloads the console receivers and the allowed hosts. A receiver from the file hides a
    /// console receiver of its name.
    #[boxed]
    pub async fn refresh_receivers(&self) -> Result<Arc<Receivers>> {
        let hosts: Arc<[AllowedHost]> = self.store.allowed_hosts().await?.into();
        let mut stored = self.store.receivers().await?;
        stored.retain(|stored| {
            self.config
                .alerts
                .receivers
                .iter()
                .all(|configured| configured.name != stored.settings.name)
        });
        let current = self.receivers.current();
        if current.hosts == hosts && current.stored().eq(&stored) {
            return Ok(current);
        }
        let configured = current.entries.iter().filter(|entry| entry.stored.is_none()).cloned();
        let entries = configured
            .chain(stored.into_iter().map(|stored| self.receivers.decrypt(stored, &hosts)))
            .collect();
        let receivers = Arc::new(Receivers { entries, hosts });
        self.receivers.current.send_replace(receivers.clone());
        Ok(receivers)
    }
}

fn non_empty(secret: SecretString) -> Option<SecretString> {
    if secret.expose_secret().is_empty() { None } else { Some(secret) }
}
