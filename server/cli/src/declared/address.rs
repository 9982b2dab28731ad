//! Declared ensembles outside Kubernetes, with their credentials.

use menagerie_model::{
    EnsembleKind, Verb,
    access::{Scheme, Scope},
};
use menagerie_wire::{
    Address, SaveAddress,
    declared::{EnsembleAddress, EnsembleCredential},
};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{
    entry::{Difference, EntryError, Outcome, Result},
    file::File,
    receiver::read_secret,
};
use crate::{addresses::address_path, client::ApiClient, run::fetch_all};

/// The part of `listCredentials` that identifies a credential.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct StoredCredential {
    kind: String,
    name: String,
    scope: String,
    used_for: String,
    unconfirmed: Vec<String>,
}

pub async fn plan(
    client: &ApiClient,
    file: &File,
    declared: &EnsembleAddress,
) -> Result<Vec<Difference>> {
    let after: Address =
        client.put(&path(declared)?, &[("dryRun", "true")], &to_body(declared)).await?;
    let stored: Vec<Address> = fetch_all(client, &["addresses"], &[]).await?;
    let before = stored
        .iter()
        .find(|stored| stored.ensemble == after.ensemble)
        .map(fields)
        .unwrap_or_default();
    let changed =
        before.into_iter().zip(fields(&after)).filter(|((_, before), (_, after))| before != after);
    let mut differences: Vec<_> = changed
        .map(|((_, before), (name, after))| Difference::field(name, before, after))
        .collect();
    if after.new_tree {
        differences.push(Difference::field(
            "tree",
            "",
            "a new one, without the undo, backups, bookmarks and credentials",
        ));
    }
    for (credential, _) in missing_credentials(client, file, declared).await? {
        differences.push(Difference::field(
            "credentials",
            "",
            format!("{} {} for {}", credential.kind, credential.name, credential.used_for),
        ));
    }
    Ok(differences)
}

pub async fn apply(client: &ApiClient, file: &File, declared: &EnsembleAddress) -> Result<Outcome> {
    client.put::<Address>(&path(declared)?, &[], &to_body(declared)).await?;
    for (_, body) in missing_credentials(client, file, declared).await? {
        client.post_without_reply(&["credentials"], &[], &body).await?;
    }
    Ok(Outcome::Applied)
}

/// Returns each credential that the ensemble lacks, with the request that adds it.
async fn missing_credentials<'a>(
    client: &ApiClient,
    file: &File,
    declared: &'a EnsembleAddress,
) -> Result<Vec<(&'a EnsembleCredential, Value)>> {
    let mut missing = Vec::new();
    if declared.credentials.is_empty() {
        return Ok(missing);
    }
    let mut stored: Vec<StoredCredential> = fetch_all(client, &["credentials"], &[]).await?;
    // One that is unconfirmed was stored for an earlier ensemble of this name.
    stored.retain(|stored| stored.scope == declared.name && stored.unconfirmed.is_empty());
    for (index, credential) in declared.credentials.iter().enumerate() {
        let EnsembleCredential { kind, name, used_for, secret_from } = credential;
        let error = |field: &str, message: String| {
            EntryError::new(format!("credentials[{index}].{field}"), message)
        };
        let secret_key = match kind.parse::<Scheme>().ok() {
            Some(Scheme::Tls) => "certificates",
            Some(Scheme::Digest | Scheme::Sasl) => "password",
            _ => return Err(error("kind", format!("`{kind}` is not digest, sasl or tls"))),
        };
        if used_for.parse::<Verb>().is_err() {
            return Err(error(
                "usedFor",
                format!("`{used_for}` is not a permission, such as znode_read"),
            ));
        }
        if !stored
            .iter()
            .any(|stored| (&stored.kind, &stored.name, &stored.used_for) == (kind, name, used_for))
        {
            let secret = read_secret(&file.path, secret_from)
                .map_err(|message| error("secretFrom", message))?;
            missing.push((
                credential,
                json!({
                    "kind": kind,
                    "name": name,
                    "usedFor": used_for,
                    "scope": declared.name,
                    secret_key: secret,
                }),
            ));
        }
    }
    Ok(missing)
}

fn path(declared: &EnsembleAddress) -> Result<[&str; 3]> {
    if !matches!(
        declared.name.parse(),
        Ok(Scope::Ensemble(name)) if name.kind() == EnsembleKind::ByAddress
    ) {
        return Err(EntryError::new(
            "name",
            format!("`{}` is not by_address/GROUP/NAME", declared.name),
        ));
    }
    Ok(address_path(&declared.name)?)
}

fn to_body(declared: &EnsembleAddress) -> SaveAddress {
    SaveAddress {
        connect_string: declared.connect_string.clone(),
        tls: declared.tls,
        admin_port: declared.admin_port,
        same_tree: None,
    }
}

fn fields(address: &Address) -> [(&'static str, String); 3] {
    [
        ("connectString", address.connect_string.clone()),
        ("tls", if address.tls { "true".into() } else { String::new() }),
        ("adminPort", address.admin_port.map(|port| port.to_string()).unwrap_or_default()),
    ]
}
