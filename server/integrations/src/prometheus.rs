//! Queries Prometheus for the kubelet's pod and volume metrics, and for member metrics that predate Menagerie's own history.

mod past;
mod usage;

use std::{collections::HashMap, sync::LazyLock, time::Duration};

use menagerie_core::config::{ConfigError, PrometheusConfig};
use reqwest::{Client, redirect::Policy};
use secrecy::ExposeSecret;
use serde::Deserialize;
pub use usage::Usages;

/// Short, because a page load waits for the query.
const PATIENCE: Duration = Duration::from_secs(5);

static CLIENT: LazyLock<Client> =
    LazyLock::new(|| Client::builder().redirect(Policy::none()).timeout(PATIENCE).pool_max_idle_per_host(0).build().unwrap_or_default());

/// A client for one cluster's Prometheus.
#[derive(Clone, Copy, Debug)]
pub struct Prometheus<'a>(pub &'a PrometheusConfig);

/// A failed query. Never includes the URL, which may contain a password.
#[derive(Debug, thiserror::Error)]
pub enum PrometheusError {
    /// The token file can't be read.
    #[error(transparent)]
    Token(#[from] ConfigError),
    /// The server is unreachable, rejected the query, or isn't Prometheus.
    #[error("could not query Prometheus")]
    Http(#[source] reqwest::Error),
}

#[derive(Deserialize)]
struct Answer {
    data: Data,
}

#[derive(Deserialize)]
struct Data {
    result: Vec<Found>,
}

/// A series' labels and samples. Timestamps are Unix seconds.
#[derive(Deserialize)]
struct Found {
    metric: HashMap<String, String>,
    value: Option<(f64, String)>,
    #[serde(default)]
    values: Vec<(f64, String)>,
}

impl Prometheus<'_> {
    async fn ask(self, what: &str, form: &[(&str, String)]) -> Result<Vec<Found>, PrometheusError> {
        let request = CLIENT.post(format!("{}/api/v1/{what}", self.0.url.expose_secret().trim_end_matches('/'))).form(form);
        let request = self.0.read_token()?.iter().fold(request, |request, token| request.bearer_auth(token.expose_secret()));
        let request = self.0.tenant.iter().fold(request, |request, tenant| request.header("X-Scope-OrgID", tenant));
        let answer = async { request.send().await?.error_for_status()?.json::<Answer>().await };
        Ok(answer.await.map_err(|error| PrometheusError::Http(error.without_url()))?.data.result)
    }

    /// Builds matchers for this cluster's series in which each label has one of the given values.
    ///
    /// The values are Kubernetes names, so only dots need escaping.
    fn within(self, labels: &[(&str, &[&str])]) -> String {
        let one_of = |(label, values): &(&str, &[&str])| format!("{label}=~{:?}", values.join("|").replace('.', "[.]"));
        let own = Some(self.0.matchers.trim().trim_matches(['{', '}', ','])).filter(|own| !own.is_empty()).map(str::to_owned);
        labels.iter().map(one_of).chain(own).collect::<Vec<_>>().join(",")
    }
}

/// Parses a sample. Returns `None` for NaN and infinity, which a division by zero produces.
fn number(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| number.is_finite())
}
