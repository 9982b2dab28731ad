//! Queries Prometheus for the kubelet's pod and volume metrics, and for member metrics that predate
//! Menagerie's own history.

mod history;
mod usage;

use std::{collections::HashMap, sync::LazyLock, time::Duration};

use menagerie_core::{
    config::{ConfigError, PrometheusConfig},
    tls::http_client,
};
use reqwest::{Client, redirect::Policy};
use secrecy::ExposeSecret;
use serde::Deserialize;
pub use usage::Usages;

/// Short, because a page load waits for the query.
const TIMEOUT: Duration = Duration::from_secs(5);

static CLIENT: LazyLock<reqwest::Result<Client>> = LazyLock::new(|| {
    http_client().redirect(Policy::none()).timeout(TIMEOUT).pool_max_idle_per_host(0).build()
});

/// A client for one cluster's Prometheus.
#[derive(Clone, Copy, Debug)]
pub struct Prometheus<'a>(pub &'a PrometheusConfig);

/// A failed query. Never includes the URL, which may contain a password.
#[derive(Debug, thiserror::Error)]
pub enum PrometheusError {
    /// The token file can't be read.
    #[error(transparent)]
    Token(#[from] ConfigError),
    /// The HTTP client can't be built.
    #[error("could not set up the client for Prometheus")]
    Client(#[source] &'static reqwest::Error),
    /// The server is unreachable, rejected the query, or isn't Prometheus.
    #[error("could not query Prometheus")]
    Http(#[source] reqwest::Error),
}

#[derive(Deserialize)]
struct QueryResponse {
    data: Data,
}

#[derive(Deserialize)]
struct Data {
    result: Vec<TimeSeries>,
}

/// A series' labels and samples. Timestamps are Unix seconds.
#[derive(Deserialize)]
struct TimeSeries {
    metric: HashMap<String, String>,
    value: Option<(f64, String)>,
    #[serde(default)]
    values: Vec<(f64, String)>,
}

impl Prometheus<'_> {
    async fn query(
        self,
        endpoint: &str,
        form: &[(&str, String)],
    ) -> Result<Vec<TimeSeries>, PrometheusError> {
        let Self(config) = self;
        let base = config.url.expose_secret().trim_end_matches('/');
        let client = CLIENT.as_ref().map_err(PrometheusError::Client)?;
        let mut request = client.post(format!("{base}/api/v1/{endpoint}")).form(form);
        if let Some(token) = config.read_token()? {
            request = request.bearer_auth(token.expose_secret());
        }
        if let Some(tenant) = &config.tenant {
            request = request.header("X-Scope-OrgID", tenant);
        }
        let response = send(request).await;
        let response = response.map_err(|error| PrometheusError::Http(error.without_url()))?;
        Ok(response.data.result)
    }

    /// Builds matchers for this cluster's series in which each label has one of the given values.
    ///
    /// The values are Kubernetes names, so only dots need escaping.
    fn matchers(self, labels: &[(&str, &[&str])]) -> String {
        let mut matchers = Vec::new();
        for (label, values) in labels {
            matchers.push(format!("{label}=~{:?}", values.join("|").replace('.', "[.]")));
        }
        let configured = self.0.matchers.trim().trim_matches(['{', '}', ',']);
        if !configured.is_empty() {
            matchers.push(configured.to_owned());
        }
        matchers.join(",")
    }
}

async fn send(request: reqwest::RequestBuilder) -> reqwest::Result<QueryResponse> {
    request.send().await?.error_for_status()?.json().await
}

/// Parses a sample. Returns `None` for NaN and infinity, which a division by zero produces.
fn parse_finite(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| number.is_finite())
}
