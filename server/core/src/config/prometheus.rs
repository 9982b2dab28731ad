//! Configuration of the Prometheus server that scrapes a cluster.

use std::path::PathBuf;

use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use url::Url;

use super::{Config, ConfigError, oidc, validate::invalid};

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PrometheusConfig {
    /// The name of the cluster.
    pub cluster: String,
    /// The base URL, without `/api/v1`. It may contain a user name and password.
    pub url: SecretString,
    /// Label matchers that select the cluster if the server scrapes several: `cluster="alpha"`.
    #[serde(default)]
    pub matchers: String,
    /// A file with a bearer token.
    #[serde(default)]
    pub token_file: Option<PathBuf>,
    /// The tenant of Mimir or Cortex, sent as `X-Scope-OrgID`.
    #[serde(default)]
    pub tenant: Option<String>,
}

impl PrometheusConfig {
    /// Reads the current token, if one is configured.
    pub fn read_token(&self) -> Result<Option<SecretString>, ConfigError> {
        self.token_file
            .as_deref()
            .map(|file| oidc::read_secret("prometheus.token", None, Some(file)))
            .transpose()
    }
}

impl Config {
    pub fn prometheus_for(&self, cluster: &str) -> Option<&PrometheusConfig> {
        self.prometheus.iter().find(|entry| entry.cluster == cluster)
    }

    pub(super) fn validate_prometheus(&self) -> Result<(), ConfigError> {
        for (i, entry) in self.prometheus.iter().enumerate() {
            let is_first = self.prometheus[..i].iter().all(|other| other.cluster != entry.cluster);
            if !is_first || self.clusters.iter().all(|cluster| cluster.name != entry.cluster) {
                return Err(invalid(
                    format!("prometheus[{i}].cluster"),
                    format!(
                        "`{}` is not in `clusters`, or has a Prometheus already",
                        entry.cluster
                    ),
                ));
            }
            if !Url::parse(entry.url.expose_secret())
                .is_ok_and(|url| ["http", "https"].contains(&url.scheme()))
            {
                return Err(invalid(
                    format!("prometheus[{i}].url"),
                    "must be a URL like http://prometheus.monitoring:9090",
                ));
            }
        }
        Ok(())
    }
}
