//! Configuration of znode backups: scope, schedule and storage.

use std::{path::PathBuf, time::Duration};

use menagerie_model::access::Scope;
use secrecy::SecretString;
use serde::Deserialize;
use url::Url;

use super::{ConfigError, oidc, validate::invalid};

const S3_SECRET: &str = "backup.s3.secret_access_key";
const AZURE_KEY: &str = "backup.azure.access_key";
const EXACT_KEY: &str = "backup.exact.key";
/// Segments are named after their second.
const MIN_SHIP_INTERVAL_S: u16 = 2;

/// Backup settings. Backups are disabled unless one of `folder`, `s3`, `gcs` and `azure` is set.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct BackupConfig {
    /// A folder for the backups, which all replicas share.
    pub folder: Option<PathBuf>,
    /// An S3-compatible bucket, in place of a folder.
    pub s3: Option<S3Config>,
    /// A bucket of Google Cloud Storage, in place of a folder.
    pub gcs: Option<GcsConfig>,
    /// A container of Azure Blob Storage, in place of a folder.
    pub azure: Option<AzureConfig>,
    /// Interval between backups of an ensemble.
    pub every_hours: u16,
    /// Number of backups retained per ensemble.
    pub keep: u16,
    /// A backup that takes longer fails, and is tried again after an hour. It also limits the
    /// upload of a backup, the shipping of logs, and the read of a backup for an export or for
    /// Bring back.
    pub max_minutes: u16,
    /// Maximum compressed size. A larger backup fails, and is tried again after an hour.
    pub max_mib: u32,
    /// The scopes that always get portable backups: `*`, `cluster`, `cluster/namespace` or
    /// `cluster/namespace/ensemble`.
    pub ensembles: Vec<Scope>,
    /// The scopes in which administrators and policies can [turn on
    /// backups](../backups/overview.md), in the same form.
    pub allow_modes: Vec<Scope>,
    /// [Exact backups](../backups/exact.md).
    pub exact: ExactBackupConfig,
}

/// Settings of exact backups. They follow the schedule and the limits of the portable ones.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ExactBackupConfig {
    /// The scopes that get exact backups, in the form of `backup.ensembles`. None by default,
    /// because it takes a Kubernetes role of its own.
    pub ensembles: Vec<Scope>,
    /// The scopes among them whose transaction logs are shipped.
    pub ship_logs: Vec<Scope>,
    /// Interval at which the logs are shipped.
    pub ship_every_s: u16,
    /// A file with one secret per line, read at each use. The first encrypts all backups, also the
    /// portable ones.
    pub key_file: Option<PathBuf>,
    /// Inline alternative to `key_file`, intended for the environment.
    pub key: Option<SecretString>,
    /// How many [uploaded backups](../backups/store.md) an ensemble may have, because retention
    /// removes none.
    pub max_uploads: u8,
}

impl Default for ExactBackupConfig {
    fn default() -> Self {
        Self {
            ensembles: Vec::new(),
            ship_logs: Vec::new(),
            ship_every_s: 60,
            key_file: None,
            key: None,
            max_uploads: 3,
        }
    }
}

impl ExactBackupConfig {
    pub const fn has_key(&self) -> bool {
        self.key.is_some() || self.key_file.is_some()
    }

    /// Reads the current secrets, if any are configured.
    pub fn read_key(&self) -> Result<Option<SecretString>, ConfigError> {
        self.has_key()
            .then(|| oidc::read_secret(EXACT_KEY, self.key.as_ref(), self.key_file.as_deref()))
            .transpose()
    }

    fn validate(&self, has_store: bool) -> Result<(), ConfigError> {
        if !self.ensembles.is_empty() && !has_store {
            return Err(invalid("backup.exact.ensembles", "needs `backup.folder` or a bucket"));
        }
        if !self.ship_logs.is_empty() && self.ensembles.is_empty() {
            return Err(invalid("backup.exact.ship_logs", "needs `backup.exact.ensembles`"));
        }
        if self.ship_every_s < MIN_SHIP_INTERVAL_S {
            return Err(invalid(
                "backup.exact.ship_every_s",
                format!("must be at least {MIN_SHIP_INTERVAL_S}"),
            ));
        }
        if self.key.is_some() {
            oidc::require_one_source(EXACT_KEY, self.key.as_ref(), self.key_file.as_deref())?;
        }
        Ok(())
    }
}

/// A bucket of an S3-compatible store.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct S3Config {
    /// The endpoint URL, without the bucket; empty for Amazon S3.
    pub endpoint: String,
    /// The bucket's name.
    pub bucket: String,
    /// The prefix of all object keys.
    pub prefix: String,
    /// The bucket's region; `us-east-1` if absent.
    pub region: Option<String>,
    /// Whether the bucket name goes in the host name rather than the path.
    pub virtual_hosted: bool,
    /// Whether uploads carry a checksum, which a bucket with Object Lock requires. If absent, only
    /// Amazon S3 gets one.
    pub checksums: Option<bool>,
    /// The access key; empty to use the [identity of the pod](../backups/portable.md) or instance.
    pub access_key_id: String,
    /// A one-line file with the secret key, read at each use.
    pub secret_access_key_file: Option<PathBuf>,
    /// Inline alternative to `secret_access_key_file`, intended for the environment.
    pub secret_access_key: Option<SecretString>,
}

/// A Google Cloud Storage bucket.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GcsConfig {
    /// The bucket's name.
    pub bucket: String,
    /// The prefix of all object keys.
    pub prefix: String,
    /// The JSON key of a service account; absent for the identity of the pod or instance.
    pub service_account_file: Option<PathBuf>,
}

/// An Azure Blob Storage container.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AzureConfig {
    /// The storage account.
    pub account: String,
    /// The container's name.
    pub container: String,
    /// The prefix of all blob names.
    pub prefix: String,
    /// The account's URL; empty for Azure's public cloud.
    pub endpoint: String,
    /// A file that holds the account's key; without a key, the identity of the pod or instance is
    /// used.
    pub access_key_file: Option<PathBuf>,
    /// Inline alternative to `access_key_file`, intended for the environment.
    pub access_key: Option<SecretString>,
}

impl Default for BackupConfig {
    fn default() -> Self {
        Self {
            folder: None,
            s3: None,
            gcs: None,
            azure: None,
            every_hours: 24,
            keep: 14,
            max_minutes: 120,
            max_mib: 8_192,
            ensembles: vec![Scope::Everything],
            allow_modes: vec![Scope::Everything],
            exact: ExactBackupConfig::default(),
        }
    }
}

impl BackupConfig {
    /// Returns how long a backup, or the read of one, may take.
    pub fn time_limit(&self) -> Duration {
        Duration::from_mins(self.max_minutes.into())
    }

    pub(super) fn validate(&self) -> Result<(), ConfigError> {
        if self.max_minutes == 0 || self.max_mib == 0 {
            return Err(invalid(
                if self.max_mib == 0 { "backup.max_mib" } else { "backup.max_minutes" },
                "must be above zero",
            ));
        }
        let stores = [
            ("folder", self.folder.is_some()),
            ("s3", self.s3.is_some()),
            ("gcs", self.gcs.is_some()),
            ("azure", self.azure.is_some()),
        ];
        self.exact.validate(stores.iter().any(|(_, is_set)| *is_set))?;
        let mut configured = stores.into_iter().filter_map(|(key, is_set)| is_set.then_some(key));
        if let (Some(first), Some(second)) = (configured.next(), configured.next()) {
            return Err(invalid(
                format!("backup.{second}"),
                format!("conflicts with `backup.{first}`: choose one"),
            ));
        }
        if let Some(s3) = &self.s3 {
            s3.url()?;
            validate_name("s3", "bucket", &s3.bucket)?;
            match (s3.access_key_id.trim().is_empty(), s3.has_secret()) {
                (true, true) => return Err(invalid("backup.s3.access_key_id", "is empty")),
                (true, false) => {}
                (false, _) => oidc::require_one_source(
                    S3_SECRET,
                    s3.secret_access_key.as_ref(),
                    s3.secret_access_key_file.as_deref(),
                )?,
            }
        }
        if let Some(gcs) = &self.gcs {
            validate_name("gcs", "bucket", &gcs.bucket)?;
        }
        if let Some(azure) = &self.azure {
            azure.url()?;
            validate_name("azure", "account", &azure.account)?;
            validate_name("azure", "container", &azure.container)?;
            if azure.access_key.is_some() {
                oidc::require_one_source(
                    AZURE_KEY,
                    azure.access_key.as_ref(),
                    azure.access_key_file.as_deref(),
                )?;
            }
        }
        Ok(())
    }
}

impl S3Config {
    /// Returns the custom endpoint, or `None` for Amazon S3.
    pub fn url(&self) -> Result<Option<Url>, ConfigError> {
        parse_endpoint("backup.s3.endpoint", &self.endpoint)
    }

    /// Returns whether uploads carry a checksum. Not every compatible store knows the header.
    pub fn sends_checksums(&self) -> Result<bool, ConfigError> {
        let is_amazon =
            |host: &str| host.ends_with(".amazonaws.com") || host.ends_with(".amazonaws.com.cn");
        Ok(self
            .checksums
            .unwrap_or(self.url()?.is_none_or(|url| url.host_str().is_some_and(is_amazon))))
    }

    /// Reads the current secret, if one is configured.
    pub fn read_secret(&self) -> Result<Option<SecretString>, ConfigError> {
        self.has_secret()
            .then(|| {
                oidc::read_secret(
                    S3_SECRET,
                    self.secret_access_key.as_ref(),
                    self.secret_access_key_file.as_deref(),
                )
            })
            .transpose()
    }

    const fn has_secret(&self) -> bool {
        self.secret_access_key.is_some() || self.secret_access_key_file.is_some()
    }
}

impl AzureConfig {
    /// Returns the custom endpoint, or `None` for Azure's public cloud.
    pub fn url(&self) -> Result<Option<Url>, ConfigError> {
        parse_endpoint("backup.azure.endpoint", &self.endpoint)
    }

    /// Reads the current key, if one is configured.
    pub fn read_key(&self) -> Result<Option<SecretString>, ConfigError> {
        let has_key = self.access_key.is_some() || self.access_key_file.is_some();
        has_key
            .then(|| {
                oidc::read_secret(
                    AZURE_KEY,
                    self.access_key.as_ref(),
                    self.access_key_file.as_deref(),
                )
            })
            .transpose()
    }
}

fn validate_name(store: &str, key: &str, name: &str) -> Result<(), ConfigError> {
    if name.is_empty() || !name.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c)) {
        return Err(invalid(
            format!("backup.{store}.{key}"),
            format!("must be the {key}'s name alone; folders go into `backup.{store}.prefix`"),
        ));
    }
    Ok(())
}

fn parse_endpoint(key: &str, endpoint: &str) -> Result<Option<Url>, ConfigError> {
    if endpoint.is_empty() {
        return Ok(None);
    }
    let url = Url::parse(endpoint)
        .ok()
        .filter(|url| ["http", "https"].contains(&url.scheme()) && url.username().is_empty());
    url.map(Some).ok_or_else(|| invalid(key, "must be a URL like https://s3.example"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_amazon_gets_checksums_by_default() {
        for (endpoint, checksums, expected) in [
            ("", None, true),
            ("https://s3.eu-west-1.amazonaws.com", None, true),
            ("https://s3.example", None, false),
            ("https://s3.example", Some(true), true),
            ("", Some(false), false),
        ] {
            let config = S3Config { endpoint: endpoint.into(), checksums, ..S3Config::default() };
            assert_eq!(config.sends_checksums().unwrap(), expected, "{endpoint} {checksums:?}");
        }
    }
}
