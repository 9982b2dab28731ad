//! Backups of znodes: of which ensembles, how often, and where to.

use std::path::PathBuf;

use menagerie_model::access::Scope;
use secrecy::SecretString;
use serde::Deserialize;
use url::Url;

use super::{ConfigError, check::wrong, oidc};

const SECRET: &str = "backup.s3.secret_access_key";
const AZURE_KEY: &str = "backup.azure.access_key";

/// Without a folder or a bucket there are none.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct BackupConfig {
    /// A folder that all replicas share.
    pub folder: Option<PathBuf>,
    /// A bucket in its place.
    pub s3: Option<BucketConfig>,
    /// Google Cloud Storage in its place.
    pub gcs: Option<GcsConfig>,
    /// Azure Blob Storage in its place.
    pub azure: Option<AzureConfig>,
    /// Hours between two of an ensemble.
    pub every_hours: u16,
    /// How many of an ensemble are kept.
    pub keep: u16,
    /// Minutes after which one fails.
    pub max_minutes: u16,
    /// The size of a compressed file at which it fails, in MiB.
    pub max_mib: u32,
    /// Of which ensembles.
    pub ensembles: Vec<Scope>,
}

/// A bucket of an S3-compatible store.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct BucketConfig {
    /// The store's address, without the bucket; empty for Amazon S3.
    pub endpoint: String,
    /// The bucket's name.
    pub bucket: String,
    /// What every key begins with.
    pub prefix: String,
    /// Stores without regions need none.
    pub region: Option<String>,
    /// Whether the bucket is named in the host, and not in the path.
    pub virtual_hosted: bool,
    /// Who signs; empty for the identity of the pod or instance.
    pub access_key_id: String,
    /// A file that holds the secret, one line.
    pub secret_access_key_file: Option<PathBuf>,
    /// The secret itself, meant for the environment.
    pub secret_access_key: Option<SecretString>,
}

/// A bucket of Google Cloud Storage.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GcsConfig {
    /// The bucket's name.
    pub bucket: String,
    /// What every key begins with.
    pub prefix: String,
    /// The JSON key of a service account; absent for the identity of the pod or instance.
    pub service_account_file: Option<PathBuf>,
}

/// A container of Azure Blob Storage.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AzureConfig {
    /// The storage account.
    pub account: String,
    /// The container's name.
    pub container: String,
    /// What every key begins with.
    pub prefix: String,
    /// The account's address; empty for Azure's public cloud.
    pub endpoint: String,
    /// A file that holds the account's key; without a key, the identity of the pod or instance is used.
    pub access_key_file: Option<PathBuf>,
    /// The key itself, meant for the environment.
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
        }
    }
}

impl BackupConfig {
    pub(super) fn check(&self) -> Result<(), ConfigError> {
        if self.max_minutes == 0 || self.max_mib == 0 {
            return Err(wrong(if self.max_mib == 0 { "backup.max_mib" } else { "backup.max_minutes" }, "must be above zero"));
        }
        let places =
            [("folder", self.folder.is_some()), ("s3", self.s3.is_some()), ("gcs", self.gcs.is_some()), ("azure", self.azure.is_some())];
        let mut given = places.into_iter().filter_map(|(key, is_given)| is_given.then_some(key));
        if let (Some(first), Some(second)) = (given.next(), given.next()) {
            return Err(wrong(format!("backup.{second}"), format!("is given as well as `backup.{first}`: choose one")));
        }
        if let Some(s3) = &self.s3 {
            s3.url()?;
            check_name("s3", "bucket", &s3.bucket)?;
            match (s3.access_key_id.trim().is_empty(), s3.has_secret()) {
                (true, true) => return Err(wrong("backup.s3.access_key_id", "is empty")),
                (true, false) => {}
                (false, _) => oidc::one_of(SECRET, s3.secret_access_key.as_ref(), s3.secret_access_key_file.as_deref())?,
            }
        }
        if let Some(gcs) = &self.gcs {
            check_name("gcs", "bucket", &gcs.bucket)?;
        }
        if let Some(azure) = &self.azure {
            azure.url()?;
            check_name("azure", "account", &azure.account)?;
            check_name("azure", "container", &azure.container)?;
            if azure.access_key.is_some() {
                oidc::one_of(AZURE_KEY, azure.access_key.as_ref(), azure.access_key_file.as_deref())?;
            }
        }
        Ok(())
    }
}

impl BucketConfig {
    /// Returns the store's address, unless it is Amazon's.
    pub fn url(&self) -> Result<Option<Url>, ConfigError> {
        parse_endpoint("backup.s3.endpoint", &self.endpoint)
    }

    /// Reads the secret as it is now, if there is one.
    pub fn read_secret(&self) -> Result<Option<SecretString>, ConfigError> {
        self.has_secret().then(|| oidc::read(SECRET, self.secret_access_key.as_ref(), self.secret_access_key_file.as_deref())).transpose()
    }

    const fn has_secret(&self) -> bool {
        self.secret_access_key.is_some() || self.secret_access_key_file.is_some()
    }
}

impl AzureConfig {
    /// Returns the account's address, unless it is the usual one.
    pub fn url(&self) -> Result<Option<Url>, ConfigError> {
        parse_endpoint("backup.azure.endpoint", &self.endpoint)
    }

    /// Reads the key as it is now, if there is one.
    pub fn read_key(&self) -> Result<Option<SecretString>, ConfigError> {
        let has_key = self.access_key.is_some() || self.access_key_file.is_some();
        has_key.then(|| oidc::read(AZURE_KEY, self.access_key.as_ref(), self.access_key_file.as_deref())).transpose()
    }
}

fn check_name(store: &str, key: &str, name: &str) -> Result<(), ConfigError> {
    if name.is_empty() || !name.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c)) {
        return Err(wrong(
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
    let url = Url::parse(endpoint).ok().filter(|url| ["http", "https"].contains(&url.scheme()) && url.username().is_empty());
    url.map(Some).ok_or_else(|| wrong(key, "must be an address like https://s3.example"))
}
