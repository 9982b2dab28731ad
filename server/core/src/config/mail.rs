//! Configuration of the installation's mail server.

use std::path::PathBuf;

use lettre::{Address, message::Mailbox};
use menagerie_model::{alerts::receiver::ReceiverError, kubernetes::pod::is_domain};
use secrecy::SecretString;
use serde::Deserialize;

use super::{ConfigError, ReceiverConfig, ReceiverKind, oidc, validate::invalid};

/// The longest address that SMTP takes.
const MAX_ADDRESS_BYTES: usize = 254;

/// The mail server for accounts and console receivers.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MailConfig {
    /// Such as `smtp://menagerie@mail.example:587` or `smtps://mail.example`.
    pub url: SecretString,
    /// A file with the password of the URL's user, read at each use.
    #[serde(default)]
    pub password_file: Option<PathBuf>,
    /// Inline alternative to `password_file`, intended for the environment.
    #[serde(default)]
    pub password: Option<SecretString>,
    /// The sender, such as `Menagerie <menagerie@example.com>`.
    pub from: String,
    /// The list of domains that mail may go to, such as `example.com`. `*.example.com` allows its
    /// subdomains.
    pub allowed_domains: Vec<String>,
}

impl MailConfig {
    /// Returns a receiver that sends through this server, to those of `to` that are allowed.
    pub fn receiver(&self, name: String, mut to: Vec<String>) -> ReceiverConfig {
        to.retain(|address| self.check_recipient(address).is_ok());
        ReceiverConfig {
            name,
            kind: ReceiverKind::Email,
            url: Some(self.url.clone()),
            secret: self.password.clone(),
            secret_file: self.password_file.clone(),
            from: self.from.clone(),
            to,
            ..ReceiverConfig::default()
        }
    }

    /// Returns the plain address of `mei@example.com` or `Mei <mei@example.com>`, if its domain is
    /// allowed.
    pub fn check_recipient(&self, text: &str) -> Result<String, ReceiverError> {
        let text = text.trim();
        if text.len() > MAX_ADDRESS_BYTES {
            return Err(ReceiverError::NotAnAddress);
        }
        let address: Address =
            text.parse::<Mailbox>().map_err(|_| ReceiverError::NotAnAddress)?.email;
        // Some relays route by these characters, to any domain. Many take only ASCII, and one
        // address would then hold up all mail.
        if address.user().contains(['@', '%', '!', '"']) || !address.user().is_ascii() {
            return Err(ReceiverError::NotAnAddress);
        }
        let domain = address.domain().to_ascii_lowercase();
        if !self.allows(&domain) {
            return Err(ReceiverError::DomainNotAllowed { domain });
        }
        Ok(format!("{}@{domain}", address.user()))
    }

    fn allows(&self, domain: &str) -> bool {
        self.allowed_domains.iter().any(|allowed| match allowed.strip_prefix('*') {
            Some(suffix) => domain.ends_with(suffix),
            None => domain == allowed,
        })
    }

    pub(super) fn validate(&self) -> Result<(), ConfigError> {
        let receiver = self.receiver(String::new(), Vec::new());
        receiver.read_url("mail.url")?;
        if self.password.is_some() {
            oidc::require_one_source(
                "mail.password",
                self.password.as_ref(),
                self.password_file.as_deref(),
            )?;
        }
        receiver.read_secret("mail.password")?;
        if self.from.parse::<Mailbox>().is_err() {
            return Err(invalid("mail.from", "needs an e-mail address like menagerie@example.com"));
        }
        let is_valid = |domain: &String| is_domain(domain.strip_prefix("*.").unwrap_or(domain));
        if self.allowed_domains.is_empty() || !self.allowed_domains.iter().all(is_valid) {
            return Err(invalid(
                "mail.allowed_domains",
                "needs a list of domains in lowercase, like example.com or *.example.com",
            ));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn config(domains: &[&str]) -> MailConfig {
        serde_json::from_value(json!({
            "url": "smtp://mail.example",
            "from": "m@example.com",
            "allowed_domains": domains,
        }))
        .unwrap()
    }

    #[test]
    fn only_plain_addresses_in_allowed_domains_are_accepted() {
        let config = config(&["example.com", "*.corp.example"]);
        for (text, expected) in [
            (" Mei.Lin+zk@Example.COM ", Some("Mei.Lin+zk@example.com")),
            ("Mei Lin <mei@eu.corp.example>", Some("mei@eu.corp.example")),
            ("mei@corp.example", None),
            ("mei@notexample.com", None),
            ("mei@example.com.other.example", None),
            ("mei%other.example@example.com", None),
            ("\"mei@other.example\"@example.com", None),
            ("mei@example.com, bo@other.example", None),
            ("mei@example.com\r\nBcc: bo@other.example", None),
            ("梅@example.com", None),
            ("mei", None),
        ] {
            assert_eq!(config.check_recipient(text).ok().as_deref(), expected, "{text}");
        }
    }

    #[test]
    fn domains_must_be_listed_and_well_formed() {
        assert!(config(&["example.com", "*.example.com"]).validate().is_ok());
        for domains in [&[][..], &["*"], &["*example.com"], &["@example.com"]] {
            assert!(
                config(domains)
                    .validate()
                    .unwrap_err()
                    .to_string()
                    .contains("mail.allowed_domains"),
                "{domains:?}"
            );
        }
    }
}
