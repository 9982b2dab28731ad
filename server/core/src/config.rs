//! Configuration from a file, the environment and flags, in increasing precedence.
//!
//! It is validated once at startup, and errors name the key. No other module reads the environment. Secrets are wrapped so that they can't
//! be logged by accident.

mod alerts;
mod backup;
mod budget;
mod cargo_leptos;
mod defaults;
mod environment;
mod load;
mod oidc;
mod prometheus;
mod toml_format;
mod user_env;
mod validate;

use std::{net::SocketAddr, path::PathBuf};

pub use alerts::{AlertsConfig, ReceiverConfig, ReceiverKind};
pub use backup::{AzureConfig, BackupConfig, ExactBackupConfig, GcsConfig, S3Config};
pub use cargo_leptos::CargoLeptos;
use menagerie_model::{action::create::VersionOffer, znode::ZnodePath};
pub use oidc::OidcConfig;
pub use prometheus::PrometheusConfig;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
pub use user_env::{kubeconfigs, path_dirs};
pub use validate::ConfigError;

/// The default of [`Config::database_connections`].
pub const DEFAULT_DATABASE_CONNECTIONS: u32 = 16;
/// With fewer connections, a few slow queries could keep the engine from renewing its leases.
pub const MIN_DATABASE_CONNECTIONS: u32 = 4;

/// The server's configuration.
///
/// Environment variables are upper case, with the prefix `MENAGERIE_` and `__` between levels (`MENAGERIE_PROBE__SRVR_INTERVAL_MS`,
/// `MENAGERIE_CLUSTERS__0__NAME`).
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    /// Address to listen on.
    #[serde(default = "defaults::listen")]
    pub listen: SocketAddr,
    /// The external URL, such as `https://tools.example/menagerie/`. Required if it has a path.
    #[serde(default)]
    pub public_url: Option<String>,
    /// Address that serves `/metrics` without authentication; disabled if unset. The metrics reveal ensemble names.
    #[serde(default)]
    pub metrics_listen: Option<SocketAddr>,
    /// The Postgres URL. For a Unix socket, use `postgres:///NAME?host=/DIRECTORY`.
    pub database_url: SecretString,
    /// The size of each replica's connection pool.
    #[serde(default = "defaults::database_connections")]
    pub database_connections: u32,
    /// Directory of static assets (`pkg/menagerie.js` etc.) to serve instead of the embedded ones.
    #[serde(default)]
    pub site_root: Option<PathBuf>,
    /// Kubernetes clusters to show.
    #[serde(default)]
    pub clusters: Vec<ClusterConfig>,
    /// The account to create if none exists.
    #[serde(default)]
    pub first_admin: Option<FirstAdminConfig>,
    /// OpenID Connect sign-in, in addition to password accounts.
    #[serde(default)]
    pub oidc: Option<OidcConfig>,
    #[serde(default)]
    pub session: SessionConfig,
    #[serde(default)]
    pub probe: ProbeConfig,
    #[serde(default)]
    pub operation: OperationConfig,
    /// Versions offered for new ensembles, newest first.
    #[serde(default = "defaults::versions")]
    pub versions: Vec<VersionOffer>,
    #[serde(default)]
    pub limits: LimitsConfig,
    /// A one-line file with the key that encrypts passwords in Postgres.
    #[serde(default)]
    pub encryption_key_file: Option<PathBuf>,
    /// Inline alternative to `encryption_key_file`, intended for the environment.
    #[serde(default)]
    pub encryption_key: Option<SecretString>,
    #[serde(default)]
    pub znodes: ZnodesConfig,
    #[serde(default)]
    pub backup: BackupConfig,
    #[serde(default)]
    pub history: HistoryConfig,
    #[serde(default)]
    pub alerts: AlertsConfig,
    /// At most one Prometheus server per cluster.
    #[serde(default)]
    pub prometheus: Vec<PrometheusConfig>,
    #[serde(default)]
    pub log: LogConfig,
}

/// One Kubernetes cluster.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClusterConfig {
    /// The name shown and used in URLs: an RFC 1123 label.
    pub name: String,
    /// A kubeconfig file. If unset, the pod's service account is used.
    #[serde(default)]
    pub kubeconfig: Option<PathBuf>,
    /// The kubeconfig context. Defaults to the current context.
    #[serde(default)]
    pub context: Option<String>,
    /// Restricts Menagerie to one namespace. Defaults to all namespaces.
    #[serde(default)]
    pub namespace: Option<String>,
    #[serde(default)]
    pub route: Route,
    /// The namespace of OpenSaola's packages (its `data_namespace` setting).
    #[serde(default = "defaults::opensaola_namespace")]
    pub opensaola_namespace: String,
    /// The cluster's DNS domain, for the full names in the members' certificates.
    #[serde(default = "defaults::cluster_domain")]
    pub domain: String,
    #[serde(default)]
    pub issuers: IssuersConfig,
}

/// The kinds of cert-manager's issuers. An external issuer, such as AWS Private CA, has kinds of its own.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct IssuersConfig {
    /// The API group of the issuers that cert-manager is to ask, such as `awspca.cert-manager.io`.
    pub group: String,
    /// The kind that `tls=issuer/NAME` refers to, such as `AWSPCAIssuer`.
    pub kind: String,
    /// The kind that `tls=cluster-issuer/NAME` refers to, such as `AWSPCAClusterIssuer`.
    pub cluster_kind: String,
}

impl Default for IssuersConfig {
    fn default() -> Self {
        Self { group: "cert-manager.io".into(), kind: "Issuer".into(), cluster_kind: "ClusterIssuer".into() }
    }
}

impl ClusterConfig {
    /// Returns a cluster with the defaults of the configuration file.
    pub fn named(name: String) -> Self {
        let opensaola_namespace = defaults::opensaola_namespace();
        Self {
            name,
            kubeconfig: None,
            context: None,
            namespace: None,
            route: Route::default(),
            opensaola_namespace,
            domain: defaults::cluster_domain(),
            issuers: IssuersConfig::default(),
        }
    }
}

/// How members are reached.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Route {
    /// By pod address, falling back to the API server's port-forward if there is no route.
    #[default]
    Auto,
    /// By pod address only.
    Direct,
    /// Through the API server's port-forward only.
    PortForward,
}

/// The first administrator.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FirstAdminConfig {
    pub name: String,
    /// A one-line file with the password.
    #[serde(default)]
    pub password_file: Option<PathBuf>,
    /// Inline alternative to `password_file`, intended for the environment.
    #[serde(default)]
    pub password: Option<SecretString>,
}

/// Web sessions.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SessionConfig {
    /// Send the cookie over HTTPS only. Switch off for plain HTTP on loopback.
    pub secure_cookie: bool,
    /// Take the client's address from `X-Forwarded-For`: only behind a proxy that sets it.
    pub trust_forwarded_for: bool,
    /// Idle timeout of a session.
    pub idle_minutes: u32,
    /// Maximum lifetime of a session.
    pub longest_hours: u32,
}

/// Polling of members. The defaults cost a member well under 1 % of a core (measured with 3.9.4).
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ProbeConfig {
    /// Interval between `srvr` requests to a member.
    pub srvr_interval_ms: u64,
    /// Interval between `mntr` requests to a member.
    pub mntr_interval_ms: u64,
    /// Upper bound to which the `srvr` interval may grow for stable ensembles in a large fleet.
    pub calm_interval_ms: u64,
    /// Interval between checks of a member's clock and limits; 0 disables them.
    pub survey_interval_s: u64,
    /// Timeout of one request.
    pub timeout_ms: u64,
    /// Maximum concurrent requests across all members.
    pub concurrency: usize,
}

/// Timing of operations.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct OperationConfig {
    /// Seconds for which all conditions must hold after each member.
    pub steady_s: u16,
    /// Seconds for which the ensemble is monitored at the end.
    pub watch_s: u16,
    /// Timeout of a step that waits for one member.
    pub step_timeout_s: u32,
    /// Seconds after which an engine's lease on an operation expires without a heartbeat.
    pub lease_s: u32,
}

/// Rate limits per account, and per IP address for unauthenticated requests.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct LimitsConfig {
    /// Sustained requests per second.
    pub per_second: u32,
    /// Requests allowed in a burst before the rate applies.
    pub burst: u32,
    /// Maximum open event streams per account.
    pub streams: u32,
    /// Seconds after which a connection is closed if the peer isn't reading.
    pub stalled_s: u32,
}

/// Recording of the timeline and member metrics.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct HistoryConfig {
    pub enabled: bool,
}

/// Storage of znode undo data and usage.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ZnodesConfig {
    /// Subtrees whose previous data is never stored in Postgres. Changes to them can't be undone.
    pub secret: Vec<ZnodePath>,
    /// Whether to measure every tree daily, so that its growth is already known when a user looks.
    pub measure_daily: bool,
}

#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct LogConfig {
    /// `json` or `text`.
    pub format: LogFormat,
    /// A filter in `tracing`'s syntax.
    pub filter: String,
    /// Whether audit rows are written to standard output as JSON lines.
    pub audit: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LogFormat {
    /// One JSON object per line.
    #[default]
    Json,
    /// Human-readable text.
    Text,
}
