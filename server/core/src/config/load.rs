//! Loads the configuration from a file, the environment and flags. Later sources override earlier
//! ones.

use std::{
    net::SocketAddr,
    path::{Path, PathBuf},
};

use figment::{
    Figment,
    providers::{Format, Serialized},
};
use secrecy::SecretString;

use super::{
    ClusterConfig, Config, ConfigError, FirstAdminConfig, LimitsConfig, LogConfig, LogFormat,
    OperationConfig, ProbeConfig, SessionConfig, environment::Environment, toml_format::Toml,
};

impl ClusterConfig {
    /// Creates a cluster with default settings for a kubeconfig context.
    pub fn from_context(name: String, kubeconfig: PathBuf, context: String) -> Self {
        Self { kubeconfig: Some(kubeconfig), context: Some(context), ..Self::named(name) }
    }
}

/// The top-level keys.
const KEYS: [&str; 23] = [
    "listen",
    "metrics_listen",
    "public_url",
    "database_url",
    "database_connections",
    "site_root",
    "clusters",
    "first_admin",
    "oidc",
    "session",
    "probe",
    "operation",
    "versions",
    "limits",
    "encryption_key_file",
    "encryption_key",
    "znodes",
    "backup",
    "history",
    "alerts",
    "mail",
    "prometheus",
    "log",
];

impl Config {
    /// Loads and validates the configuration.
    pub fn load(file: Option<&Path>, listen: Option<SocketAddr>) -> Result<Self, ConfigError> {
        let config = Self::read(file, listen)?;
        config.validate()?;
        Ok(config)
    }

    /// Loads the configuration for commands that only need the database. No cluster is required.
    pub fn load_for_database(file: Option<&Path>) -> Result<Self, ConfigError> {
        let config = Self::read(file, None)?;
        config.validate_database()?;
        Ok(config)
    }

    /// Returns the configuration for a user's own machine: plain HTTP, little logging, and an
    /// administrator who signs in with a link.
    pub fn single_user(
        listen: SocketAddr,
        database_url: SecretString,
        clusters: Vec<ClusterConfig>,
    ) -> Self {
        let password = rand::random::<[u64; 4]>().map(|part| part.to_string()).concat();
        Self {
            listen,
            public_url: None,
            metrics_listen: None,
            database_url,
            database_connections: super::DEFAULT_DATABASE_CONNECTIONS,
            site_root: None,
            clusters,
            local_addresses: Vec::new(),
            first_admin: Some(FirstAdminConfig {
                name: "me".into(),
                password_file: None,
                password: Some(password.into()),
            }),
            oidc: None,
            session: SessionConfig { secure_cookie: false, ..SessionConfig::default() },
            probe: ProbeConfig::default(),
            operation: OperationConfig::default(),
            versions: super::defaults::versions(),
            limits: LimitsConfig::default(),
            encryption_key_file: None,
            encryption_key: None,
            znodes: super::ZnodesConfig::default(),
            backup: super::BackupConfig::default(),
            history: super::HistoryConfig::default(),
            alerts: super::AlertsConfig::default(),
            mail: None,
            prometheus: Vec::new(),
            log: LogConfig {
                format: LogFormat::Text,
                filter:
                    "warn,menagerie_kubernetes::watcher=error,kube_runtime=error,kube_client=off"
                        .into(),
                audit: false,
            },
        }
    }

    fn read(file: Option<&Path>, listen: Option<SocketAddr>) -> Result<Self, ConfigError> {
        let mut from_file = Figment::new();
        if let Some(file) = file {
            from_file = from_file.merge(Toml::file(file).search(false).required(true));
        }
        let flags = |figment: Figment| match listen {
            Some(listen) => figment.merge(Serialized::default("listen", listen)),
            None => figment,
        };
        Environment::read(|first| KEYS.contains(&first))
            .extract(from_file, flags)
            .map_err(ConfigError::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses the tables of the generated reference into `(key, default)` pairs.
    fn documented_keys() -> Vec<(&'static str, &'static str)> {
        let page = include_str!("../../../../docs/reference/configuration.md");
        let rows = page.lines().filter_map(|line| line.strip_prefix("| `")?.split_once("` | "));
        rows.map(|(key, rest)| {
            (
                key,
                rest.strip_prefix('`')
                    .and_then(|quoted| quoted.split('`').next())
                    .unwrap_or_default(),
            )
        })
        .collect()
    }

    #[test]
    fn docs_list_every_key_and_default() {
        let rows = documented_keys();
        assert!(
            KEYS.iter().all(|key| rows.iter().any(|(row, _)| row.split('.').next() == Some(key))),
            "{rows:?}"
        );
        let oidc =
            [("oidc.issuer", "https://a"), ("oidc.client_id", "a"), ("oidc.client_secret", "a")];
        let required =
            [&[("database_url", "postgres:///m"), ("clusters.0.name", "a")][..], &oidc].concat();
        let load = |pairs: &[(&str, &str)]| -> Config {
            let variables = pairs.iter().map(|(key, value)| {
                (format!("MENAGERIE_{}", key.replace('.', "__")), (*value).to_owned())
            });
            Environment::new(variables, |first| KEYS.contains(&first))
                .extract(Figment::new(), |figment| figment)
                .unwrap()
        };
        // Setting a key of these tables would create the table.
        let is_optional = |key: &str| {
            ["alerts.receivers.", "backup.s3.", "mail."].iter().any(|table| key.starts_with(table))
        };
        let explicit: Vec<_> = rows
            .iter()
            .copied()
            .filter(|(key, default)| !default.is_empty() && !is_optional(key))
            .chain(required.clone())
            .collect();
        let mut documented = load(&explicit);
        let mut defaults = load(&required);
        assert!(explicit.len() > 25, "{explicit:?}");
        // The docs only show the first version.
        defaults.versions.truncate(1);
        documented.versions.truncate(1);
        assert_eq!(format!("{documented:?}"), format!("{defaults:?}"));
    }

    #[test]
    fn every_key_can_come_from_the_environment() {
        // The error for an unknown key lists the known ones.
        let error = serde_json::from_str::<Config>(r#"{"unknown": 1}"#).unwrap_err().to_string();
        let known: Vec<&str> = error.split('`').skip(3).step_by(2).collect();
        assert_eq!(known.len(), KEYS.len(), "{error}");
        assert!(known.iter().all(|key| KEYS.contains(key)), "{error}");
    }
}
