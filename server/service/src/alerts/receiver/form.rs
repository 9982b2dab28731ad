//! Validates a receiver's fields, and encrypts the secret ones.

use std::collections::BTreeSet;

use menagerie_core::{
    cipher::Cipher,
    config::MailConfig,
    error::{Error, Result},
};
use menagerie_model::{
    Language, VariantArray,
    access::Scope,
    alerts::{
        Severity,
        receiver::{AllowedHost, ReceiverError, ReceiverKind, ReceiverSettings, Topic},
    },
    form_field::{Field, FieldError},
    name::check_label,
};
use menagerie_notify::{check_url, signing_key};
use menagerie_store::StoredReceiver;
use menagerie_view::alerts::receiver::ReceiverForm;
use secrecy::{ExposeSecret, SecretString};

use crate::{access::validate::not_offered, input::invalid};

const MAX_FIELD_LEN: u16 = 4_096;
const MIN_SIGNING_KEY_LEN: u16 = 16;
const MAX_RECIPIENTS: u16 = 20;

/// The secret part of a receiver form. An empty field wasn't given.
#[derive(Debug, Default)]
pub struct ReceiverSecrets {
    pub url: SecretString,
    pub secret: SecretString,
}

impl ReceiverSecrets {
    /// Returns the URL and the secret, without the whitespace that pasting adds.
    pub(super) fn expose(&self) -> (&str, &str) {
        (self.url.expose_secret().trim(), self.secret.expose_secret().trim())
    }

    /// Fills empty fields from the stored ones. A stored secret never goes with a new URL, whose
    /// owner could read it.
    pub(super) fn or_stored(&self, stored: Option<&Self>) -> Self {
        let (url, secret) = match (self.expose(), stored.map(Self::expose)) {
            ((url, ""), Some(stored)) if url.is_empty() || url == stored.0 => stored,
            (("", secret), Some((url, _))) => (url, secret),
            (given, _) => given,
        };
        Self { url: url.into(), secret: secret.into() }
    }

    /// Validates both fields, and returns the URL's host.
    pub(super) fn validate(&self, kind: ReceiverKind, hosts: &[AllowedHost]) -> Result<String> {
        let (url, secret) = self.expose();
        check_length(Field::Url, url)?;
        check_length(Field::Secret, secret)?;
        if url.is_empty() {
            return Err(invalid(Field::Url, FieldError::Missing));
        }
        let (host, _) = check_url(hosts, url).map_err(|error| rejected(Field::Url, error))?;
        match kind {
            ReceiverKind::Webhook if secret.chars().count() < usize::from(MIN_SIGNING_KEY_LEN) => {
                Err(invalid(Field::Secret, FieldError::TooShort { min: MIN_SIGNING_KEY_LEN }))
            }
            ReceiverKind::Webhook if signing_key(secret).is_none() => {
                Err(rejected(Field::Secret, ReceiverError::NotBase64))
            }
            _ if !kind.uses_secret() && !secret.is_empty() => {
                Err(rejected(Field::Secret, ReceiverError::UnusedSecret))
            }
            _ => Ok(host),
        }
    }

    pub(super) fn encrypt(&self, cipher: &Cipher, settings: &ReceiverSettings) -> String {
        cipher.encrypt(&(&settings.name, &settings.scope, self.expose()))
    }

    /// Returns `None` if another key encrypted them, or if the ciphertext was moved to a row with
    /// another name or scope.
    pub(super) fn decrypt(cipher: &Cipher, stored: &StoredReceiver) -> Option<Self> {
        let (name, scope, (url, secret)): (String, Scope, (String, String)) =
            cipher.decrypt(&stored.encrypted)?;
        (name == stored.settings.name && scope == stored.settings.scope)
            .then(|| Self { url: url.into(), secret: secret.into() })
    }
}

/// Parses the form. The host and the recipients stay empty, because their checks need more than the
/// form.
pub(super) fn parse_settings(form: &ReceiverForm, scope: Scope) -> Result<ReceiverSettings> {
    let name = form.name.trim();
    check_label(name, 63).map_err(|error| invalid(Field::Name, FieldError::Label(error)))?;
    check_length(Field::Labels, &form.labels)?;
    let kind = choose(Field::Kind, &form.kind, &ReceiverKind::CONSOLE, ReceiverKind::as_str)?;
    Ok(ReceiverSettings {
        name: name.into(),
        scope,
        kind,
        host: String::new(),
        topics: parse_topics(&form.topics, kind)?,
        severity: choose(
            Field::Severity,
            &form.severity,
            &[Severity::Warning, Severity::Critical],
            <&str>::from,
        )?,
        labels: form
            .labels
            .parse()
            .map_err(|_| invalid(Field::Labels, FieldError::NotASelector))?,
        language: choose(Field::Language, &form.language, Language::VARIANTS, Language::tag)?
            .tag()
            .into(),
        to: Vec::new(),
    })
}

/// Validates the destination of an e-mail receiver, and returns its addresses.
pub(super) fn parse_recipients(
    mail: Option<&MailConfig>,
    text: &str,
    secrets: &ReceiverSecrets,
) -> Result<Vec<String>> {
    let mail = mail.ok_or_else(|| rejected(Field::Kind, ReceiverError::NoMailServer))?;
    let (url, secret) = secrets.expose();
    if let Some((field, _)) = [(Field::Url, url), (Field::Secret, secret)]
        .into_iter()
        .find(|(_, value)| !value.is_empty())
    {
        return Err(rejected(field, ReceiverError::UnusedByKind));
    }
    check_length(Field::Recipients, text)?;
    let entries = text.split([',', ';', '\n', '，', '；']).filter(|entry| !entry.trim().is_empty());
    let addresses = entries.map(|entry| {
        mail.check_recipient(entry).map_err(|error| rejected(Field::Recipients, error))
    });
    let addresses = addresses.collect::<Result<BTreeSet<String>>>()?;
    match addresses.len() {
        0 => Err(invalid(Field::Recipients, FieldError::Missing)),
        count if count > usize::from(MAX_RECIPIENTS) => {
            Err(invalid(Field::Recipients, FieldError::AtMost { limit: MAX_RECIPIENTS }))
        }
        _ => Ok(addresses.into_iter().collect()),
    }
}

/// Finds the option with this key. An empty input means the default.
fn choose<T: Copy + Default>(
    field: Field,
    input: &str,
    options: &[T],
    key: fn(T) -> &'static str,
) -> Result<T> {
    match input.trim() {
        "" => Ok(T::default()),
        input => options
            .iter()
            .copied()
            .find(|option| key(*option) == input)
            .ok_or_else(|| not_offered(field, input)),
    }
}

fn parse_topics(input: &str, kind: ReceiverKind) -> Result<Vec<Topic>> {
    let keys = input.split(',').map(str::trim).filter(|key| !key.is_empty());
    let topics = keys
        .map(|key| key.parse().map_err(|_| not_offered(Field::Topics, key)))
        .collect::<Result<BTreeSet<Topic>>>()?;
    if topics.is_empty() {
        return Err(rejected(Field::Topics, ReceiverError::NoTopic));
    }
    if let Some(&topic) = topics.iter().find(|topic| !kind.supports(**topic)) {
        return Err(rejected(Field::Topics, ReceiverError::UnsupportedTopic { kind, topic }));
    }
    Ok(topics.into_iter().collect())
}

fn check_length(field: Field, text: &str) -> Result<()> {
    if text.chars().count() > usize::from(MAX_FIELD_LEN) {
        Err(invalid(field, FieldError::TooLong { limit: MAX_FIELD_LEN }))
    } else {
        Ok(())
    }
}

pub(super) fn rejected(field: Field, error: ReceiverError) -> Error {
    invalid(field, FieldError::Receiver(error))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn secrets((url, secret): (&str, &str)) -> ReceiverSecrets {
        ReceiverSecrets { url: url.into(), secret: secret.into() }
    }

    #[test]
    fn stored_secret_never_follows_a_new_url() {
        let stored = secrets(("old url", "old key"));
        for (given, expected) in [
            (("", " "), ("old url", "old key")),
            (("old url", ""), ("old url", "old key")),
            (("", "key"), ("old url", "key")),
            (("url\n", ""), ("url", "")),
        ] {
            assert_eq!(secrets(given).or_stored(Some(&stored)).expose(), expected);
        }
    }

    #[test]
    fn ciphertext_is_bound_to_its_scope() {
        let cipher = Cipher::from_secret(&"key".into());
        let form = ReceiverForm {
            name: "chat".into(),
            topics: "alerts".into(),
            ..ReceiverForm::default()
        };
        let settings = parse_settings(&form, "alpha/orders".parse().unwrap()).unwrap();
        let encrypted = secrets(("url", "key")).encrypt(&cipher, &settings);
        let mut stored = StoredReceiver { settings, revision: uuid::Uuid::nil(), encrypted };
        assert_eq!(ReceiverSecrets::decrypt(&cipher, &stored).unwrap().expose(), ("url", "key"));
        stored.settings.scope = Scope::Everything;
        assert!(ReceiverSecrets::decrypt(&cipher, &stored).is_none());
    }
}
