//! Configuration of alerts and their receivers.
//!
//! Receivers in the file can use any URL, and work even if Postgres is down at startup.

use std::{path::PathBuf, sync::Arc};

use jiff::{civil::Time, tz::TimeZone};
use lettre::message::Mailbox;
use menagerie_model::{
    Language, Timestamp,
    access::Scope,
    alerts::{
        Severity,
        receiver::{AllowedHost, Topic},
    },
    kubernetes::selector::Selector,
    name::check_label,
};
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use url::Url;

use super::{ConfigError, oidc, validate::invalid};

pub use menagerie_model::alerts::receiver::ReceiverKind;

#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AlertsConfig {
    /// Whether the [alert rules](alert-rules.md) are evaluated.
    pub enabled: bool,
    /// Where notifications are sent.
    pub receivers: Vec<ReceiverConfig>,
}

/// A destination for alerts and events.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReceiverConfig {
    /// The name shown on pages and in the timeline: lower-case letters, digits and `-`.
    pub name: String,
    /// `webhook`, `slack`, `dingtalk`, `feishu`, `wecom`, `teams`, `alertmanager` or `email`.
    pub kind: ReceiverKind,
    /// The URL, which often contains a secret.
    pub url: Option<SecretString>,
    /// A file with the URL, read at each use.
    pub url_file: Option<PathBuf>,
    /// Further Alertmanager instances. Each must receive every alert.
    pub more_urls: Vec<SecretString>,
    /// The signing key of a webhook or a chat robot, the Alertmanager token or the SMTP password.
    pub secret: Option<SecretString>,
    /// A file with the secret, read at each use.
    pub secret_file: Option<PathBuf>,
    /// The e-mail sender.
    pub from: String,
    /// The list of e-mail recipients.
    pub to: Vec<String>,
    /// The scopes to notify about: a list of `cluster`, `cluster/namespace` or
    /// `cluster/namespace/ensemble`. Empty means the whole fleet.
    pub ensembles: Vec<Scope>,
    /// Selects ensembles within those scopes by their labels, such as `tier=prod,!muted`.
    pub labels: Selector,
    /// The minimum severity. `critical` leaves warnings out.
    pub severity: Severity,
    /// `en` (if absent) or `zh-Hans`.
    pub language: Option<String>,
    /// The `from`, `to` and `time_zone` of the hours during which warnings wait.
    pub quiet: Option<QuietHours>,
    /// A list of [topics](../monitoring/receivers.md): `alerts`, `requests`, `operations`, `audit`.
    /// If absent, it gets alerts. A chat or e-mail receiver that filters by neither severity nor
    /// labels then also gets requests.
    pub topics: Option<Vec<Topic>>,
    /// The hosts that a console receiver is restricted to. `None` for a receiver from the file.
    #[serde(skip)]
    pub allowed_hosts: Option<Arc<[AllowedHost]>>,
}

/// A daily time range.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuietHours {
    /// The start, inclusive.
    pub from: Time,
    /// The end, exclusive. If it is before `from`, it falls on the next day.
    pub to: Time,
    /// An IANA time zone name.
    #[serde(with = "jiff::fmt::serde::tz::required")]
    pub time_zone: TimeZone,
}

impl Default for AlertsConfig {
    fn default() -> Self {
        Self { enabled: true, receivers: Vec::new() }
    }
}

impl AlertsConfig {
    pub(super) fn validate(&self) -> Result<(), ConfigError> {
        for (i, receiver) in self.receivers.iter().enumerate() {
            let key = |name: &str| format!("alerts.receivers[{i}].{name}");
            if check_label(&receiver.name, 63).is_err()
                || self.receivers[..i].iter().any(|other| other.name == receiver.name)
            {
                return Err(invalid(
                    key("name"),
                    "must be unique and contain only a–z, 0–9 and `-`",
                ));
            }
            oidc::require_one_source(
                &key("url"),
                receiver.url.as_ref(),
                receiver.url_file.as_deref(),
            )?;
            receiver.read_url(&key("url"))?;
            if !receiver.read_more_urls(&key("more_urls"))?.is_empty()
                && receiver.kind != ReceiverKind::Alertmanager
            {
                return Err(invalid(
                    key("more_urls"),
                    "is only for `alertmanager`; add another receiver",
                ));
            }
            if receiver.kind == ReceiverKind::Webhook || receiver.secret.is_some() {
                oidc::require_one_source(
                    &key("secret"),
                    receiver.secret.as_ref(),
                    receiver.secret_file.as_deref(),
                )?;
            }
            receiver.read_secret(&key("secret"))?;
            if receiver.language.as_deref().is_some_and(|tag| Language::from_tag(tag).is_none()) {
                return Err(invalid(key("language"), "must be `en` or `zh-Hans`"));
            }
            if receiver.ensembles.iter().any(|scope| scope.path().is_some()) {
                return Err(invalid(
                    key("ensembles"),
                    "must not contain a path, because alerts apply to whole ensembles",
                ));
            }
            if let Some(topic) =
                receiver.topics().iter().find(|topic| !receiver.kind.supports(**topic))
            {
                return Err(invalid(
                    key("topics"),
                    format!(
                        "`{}` can't take `{}`; use a webhook",
                        receiver.kind.as_str(),
                        topic.into_str()
                    ),
                ));
            }
            for (name, mailboxes) in
                [("from", std::slice::from_ref(&receiver.from)), ("to", &receiver.to)]
            {
                if receiver.kind == ReceiverKind::Email
                    && (mailboxes.is_empty()
                        || mailboxes.iter().any(|mailbox| mailbox.parse::<Mailbox>().is_err()))
                {
                    return Err(invalid(
                        key(name),
                        "needs an e-mail address like ops@example.com; `to` is a list of them",
                    ));
                }
            }
        }
        Ok(())
    }
}

impl ReceiverConfig {
    /// Returns the topics. By default, requests go only to people who take every alert of their
    /// scopes: a program or a pager must opt in.
    pub fn topics(&self) -> &[Topic] {
        let takes_every_alert = self.severity == Severity::Warning && self.labels.is_empty();
        match &self.topics {
            Some(topics) => topics,
            None if self.kind.is_for_people() && takes_every_alert => {
                &[Topic::Alerts, Topic::Requests]
            }
            None => &[Topic::Alerts],
        }
    }

    /// Returns the scopes to notify about. There is at least one.
    pub fn scopes(&self) -> &[Scope] {
        if self.ensembles.is_empty() { &[Scope::Everything] } else { &self.ensembles }
    }

    /// Reads the current URL. Errors never include it.
    pub fn read_url(&self, key: &str) -> Result<Url, ConfigError> {
        self.parse_url(key, &oidc::read_secret(key, self.url.as_ref(), self.url_file.as_deref())?)
    }

    pub fn read_more_urls(&self, key: &str) -> Result<Vec<Url>, ConfigError> {
        self.more_urls.iter().map(|url| self.parse_url(key, url)).collect()
    }

    fn parse_url(&self, key: &str, text: &SecretString) -> Result<Url, ConfigError> {
        let schemes =
            if self.kind == ReceiverKind::Email { ["smtp", "smtps"] } else { ["http", "https"] };
        let url = Url::parse(text.expose_secret()).ok();
        let url = url.filter(|url| schemes.contains(&url.scheme()) && url.has_host());
        url.ok_or_else(|| {
            invalid(
                key,
                format!("must be a URL that starts with {}:// or {}://", schemes[0], schemes[1]),
            )
        })
    }

    /// Reads the current secret, if one is configured.
    pub fn read_secret(&self, key: &str) -> Result<Option<SecretString>, ConfigError> {
        (self.secret.is_some() || self.secret_file.is_some())
            .then(|| oidc::read_secret(key, self.secret.as_ref(), self.secret_file.as_deref()))
            .transpose()
    }
}

impl QuietHours {
    pub fn contains(&self, now: Timestamp) -> bool {
        let time = self
            .time_zone
            .to_datetime(jiff::Timestamp::from_millisecond(now.ms()).unwrap_or_default())
            .time();
        if self.from <= self.to {
            self.from <= time && time < self.to
        } else {
            self.from <= time || time < self.to
        }
    }
}

#[cfg(test)]
mod tests;
