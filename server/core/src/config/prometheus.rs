//! Configuration of the Prometheus server that scrapes a cluster.

use std::path::PathBuf;

use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use url::Url;

use super::{Config, ConfigError, check::wrong, oidc};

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
        self.token_file.as_deref().map(|file| oidc::read("prometheus.token", None, Some(file))).transpose()
    }
}

impl Config {
    pub fn prometheus_of(&self, cluster: &str) -> Option<&PrometheusConfig> {
        self.prometheus.iter().find(|one| one.cluster == cluster)
    }

    pub(super) fn check_prometheus(&self) -> Result<(), ConfigError> {
        for (i, one) in self.prometheus.iter().enumerate() {
            let is_first = self.prometheus[..i].iter().all(|other| other.cluster != one.cluster);
            if !is_first || self.clusters.iter().all(|cluster| cluster.name != one.cluster) {
                return Err(wrong(
                    format!("prometheus[{i}].cluster"),
                    format!("`{}` is not in `clusters`, or has a Prometheus already", one.cluster),
                ));
            }
            if !Url::parse(one.url.expose_secret()).is_ok_and(|url| ["http", "https"].contains(&url.scheme())) {
                return Err(wrong(format!("prometheus[{i}].url"), "must be a URL like http://prometheus.monitoring:9090"));
            }
        }
        Ok(())
    }
}
