//! Declared receivers, whose secrets come from the environment or from files.

use std::{fs, path::Path};

use menagerie_wire::{
    self as wire, ReceiverPreview, ReceiverSettings,
    declared::{Receiver, SecretSource},
};

use super::{
    File,
    entry::{Difference, EntryError, Outcome, Result},
    file::read_text,
};
use crate::{Failure, client::ApiClient};

pub async fn plan(client: &ApiClient, file: &File, receiver: &Receiver) -> Result<Vec<Difference>> {
    let body = to_settings(file, receiver)?;
    let preview: ReceiverPreview = client
        .post(&["alert-receivers", &receiver.name, "preview"], &[], &body)
        .await
        .map_err(map_error)?;
    let before = preview.before.map(fields).unwrap_or_default();
    let changed = before
        .into_iter()
        .zip(fields(preview.after))
        .filter(|((_, before), (_, after))| before != after);
    let mut differences: Vec<_> = changed
        .map(|((_, before), (name, after))| Difference::field(name, before, after))
        .collect();
    differences.extend(preview.new_secrets.then(|| {
        Difference::note("The URL or the secret is new. A new URL drops any stored secret.")
    }));
    Ok(differences)
}

pub async fn apply(client: &ApiClient, file: &File, receiver: &Receiver) -> Result<Outcome> {
    client
        .put::<wire::Receiver>(
            &["alert-receivers", &receiver.name],
            &[],
            &to_settings(file, receiver)?,
        )
        .await
        .map_err(map_error)?;
    Ok(Outcome::Applied)
}

fn fields(
    ReceiverSettings { scope, kind, topics, severity, labels, language, to, .. }: ReceiverSettings,
) -> [(&'static str, String); 7] {
    [
        ("scope", scope),
        ("kind", kind),
        ("topics", topics.join(", ")),
        ("severity", severity),
        ("labels", labels),
        ("language", language),
        ("to", to.join(", ")),
    ]
}

fn map_error(failure: Failure) -> EntryError {
    let mut error = EntryError::from(failure);
    if error.field == "url" || error.field == "secret" {
        error.field.push_str("From");
    }
    error
}

fn to_settings(file: &File, receiver: &Receiver) -> Result<ReceiverSettings> {
    if receiver.name.trim_matches(['.', ' ']).is_empty() {
        return Err(EntryError::new("name", "the name is missing"));
    }
    let read = |field: &str, source: Option<&SecretSource>| {
        source
            .map(|source| {
                read_secret(&file.path, source).map_err(|message| EntryError::new(field, message))
            })
            .transpose()
    };
    Ok(ReceiverSettings {
        scope: receiver.scope.clone(),
        kind: receiver.kind.clone(),
        topics: receiver.topics.clone(),
        severity: receiver.severity.clone(),
        labels: receiver.labels.clone(),
        language: receiver.language.clone(),
        to: receiver.to.clone(),
        url: read("urlFrom", receiver.url_from.as_ref())?,
        secret: read("secretFrom", receiver.secret_from.as_ref())?,
    })
}

/// Reads a secret. Errors don't quote the reference, in case the secret was pasted in its place.
#[expect(clippy::disallowed_methods, reason = "secrets must stay out of files and arguments")]
pub(super) fn read_secret(
    declared_in: &Path,
    source: &SecretSource,
) -> std::result::Result<String, String> {
    let text = match (&source.env, &source.file) {
        (Some(name), None) => {
            std::env::var(name).map_err(|_| "the environment variable is not set")?
        }
        (None, Some(path)) => {
            let path = declared_in.parent().unwrap_or(declared_in).join(path);
            fs::File::open(path)
                .and_then(read_text)
                .map_err(|error| format!("could not read the file: {error}"))?
        }
        _ => return Err("give either `env` or `file`".into()),
    };
    // The server would take an empty secret to mean that the stored one stays.
    if text.trim().is_empty() {
        Err("the secret is empty".into())
    } else {
        Ok(text.trim().to_owned())
    }
}
