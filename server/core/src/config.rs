//! Configuration from a file, the environment and flags, in increasing precedence.
//!
//! It is validated once at startup, and errors name the key. No other module reads the environment.
//! Secrets are wrapped so that they can't be logged by accident.
//!
//! The doc comments of the fields become `docs/reference/configuration.md`, so write them for
//! users, with links relative to that page.

mod alerts;
mod backup;
mod budget;
mod cargo_leptos;
mod defaults;
mod environment;
mod load;
mod mail;
mod oidc;
mod prometheus;
mod toml_format;
mod user_env;
mod validate;

use std::{net::SocketAddr, path::PathBuf};

use menagerie_model::{actions::create::VersionOffer, znodes::ZnodePath};
use secrecy::SecretString;
use serde::{Deserialize, Serialize};

pub use alerts::{AlertsConfig, ReceiverConfig, ReceiverKind};
pub use backup::{AzureConfig, BackupConfig, ExactBackupConfig, GcsConfig, S3Config};
pub use cargo_leptos::CargoLeptos;
pub use mail::MailConfig;
pub use oidc::OidcConfig;
pub use prometheus::PrometheusConfig;
pub use user_env::{kubeconfigs, path_dirs};
pub use validate::ConfigError;

/// The default of [`Config::database_connections`].
pub const DEFAULT_DATABASE_CONNECTIONS: u32 = 16;
/// With fewer connections, a few slow queries could keep the engine from renewing its leases.
pub const MIN_DATABASE_CONNECTIONS: u32 = 4;

/// The server's configuration.
///
/// Environment variables are upper case, with the prefix `MENAGERIE_` and `__` between levels
/// (`MENAGERIE_PROBE__SRVR_INTERVAL_MS`, `MENAGERIE_CLUSTERS__0__NAME`).
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    /// The address of the pages and REST.
    #[serde(default = "defaults::listen")]
    pub listen: SocketAddr,
    /// Menagerie's address for people, such as `https://tools.example/menagerie/`. Required if it
    /// has a path.
    #[serde(default)]
    pub public_url: Option<String>,
    /// Address that serves `/metrics` without authentication; disabled if unset. The metrics reveal
    /// ensemble names.
    #[serde(default)]
    pub metrics_listen: Option<SocketAddr>,
    /// The Postgres URL. For a Unix socket, use `postgres:///NAME?host=/DIRECTORY`.
    pub database_url: SecretString,
    /// The size of each replica's connection pool, at least 4. A replica opens two more connections
    /// while it checks the database. A request that waits 2 s for a connection fails.
    #[serde(default = "defaults::database_connections")]
    pub database_connections: u32,
    /// Directory of static assets (`pkg/menagerie.js` etc.) to serve instead of the embedded ones.
    #[serde(default)]
    pub site_root: Option<PathBuf>,
    /// Kubernetes clusters to show. Administrators can add further ones in the console, and
    /// [ensembles by address](../ensembles/addresses.md).
    #[serde(default)]
    pub clusters: Vec<ClusterConfig>,
    /// The ensembles that `menagerie local --zookeeper` names.
    #[serde(skip)]
    pub local_addresses: Vec<crate::addresses::EnsembleAddress>,
    /// The account to create if none exists.
    #[serde(default)]
    pub first_admin: Option<FirstAdminConfig>,
    /// OpenID Connect sign-in, in addition to password accounts.
    #[serde(default)]
    pub oidc: Option<OidcConfig>,
    /// Web sessions.
    #[serde(default)]
    pub session: SessionConfig,
    /// Polling of members.
    #[serde(default)]
    pub probe: ProbeConfig,
    /// Timing of operations.
    #[serde(default)]
    pub operation: OperationConfig,
    /// Versions offered for new ensembles and upgrades, newest first. The table shows the first of
    /// the default list. `driver` is `stateful_set`, `pravega`, `open_saola` or `stackable`.
    #[serde(default = "defaults::versions")]
    pub versions: Vec<VersionOffer>,
    /// Limits per account, and per IP address for requests without a sign-in.
    #[serde(default)]
    pub limits: LimitsConfig,
    /// A one-line file with the key that encrypts [ZooKeeper credentials](../znodes/credentials.md)
    /// in Postgres. It has at least 32 characters (`openssl rand -base64 32`), and is the same for
    /// every replica.
    #[serde(default)]
    pub encryption_key_file: Option<PathBuf>,
    /// Inline alternative to `encryption_key_file`, intended for the environment.
    #[serde(default)]
    pub encryption_key: Option<SecretString>,
    /// Undo data and usage of znodes.
    #[serde(default)]
    pub znodes: ZnodesConfig,
    /// [Backups of znodes](../backups/portable.md). Without a folder or a bucket there are none.
    #[serde(default)]
    pub backup: BackupConfig,
    /// The history of ensembles.
    #[serde(default)]
    pub history: HistoryConfig,
    /// [Alerts](../monitoring/alerts.md) and their receivers.
    #[serde(default)]
    pub alerts: AlertsConfig,
    /// The [mail server](../monitoring/mail.md) for approvers, requesters and the receivers of the
    /// console.
    #[serde(default)]
    pub mail: Option<MailConfig>,
    /// The [Prometheus](../monitoring/alerts.md) servers that scrape the clusters, at most one per
    /// cluster.
    #[serde(default)]
    pub prometheus: Vec<PrometheusConfig>,
    /// The log, which goes to standard error.
    #[serde(default)]
    pub log: LogConfig,
}

/// One Kubernetes cluster.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClusterConfig {
    /// The name shown and used in URLs: lower-case letters, digits and `-`.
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
    /// How members are reached: by pod address (`direct`), through the API server (`port_forward`),
    /// or by whichever works (`auto`).
    #[serde(default)]
    pub route: Route,
    /// The namespace of OpenSaola's packages (its `data_namespace` setting).
    #[serde(default = "defaults::opensaola_namespace")]
    pub opensaola_namespace: String,
    /// The cluster's DNS domain, for the full names in the members' certificates.
    #[serde(default = "defaults::cluster_domain")]
    pub domain: String,
    /// The kinds of cert-manager's issuers. An external issuer, such as AWS Private CA, has kinds
    /// of its own.
    #[serde(default)]
    pub issuers: IssuersConfig,
}

/// The kinds of cert-manager's issuers.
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
        Self {
            group: "cert-manager.io".into(),
            kind: "Issuer".into(),
            cluster_kind: "ClusterIssuer".into(),
        }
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
    /// The account's name.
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
    /// Interval between `srvr` requests, which ask a member whether it serves.
    pub srvr_interval_ms: u64,
    /// Interval between `mntr` requests, which ask a member for its figures.
    pub mntr_interval_ms: u64,
    /// With over 1,000 members, the longest `srvr` interval for [calm
    /// ensembles](../ensembles/platforms.md). 0 polls all alike.
    pub calm_interval_ms: u64,
    /// Interval between checks of a member's connection limit, certificate and clock. 0 disables
    /// them, and also routine [comparisons of members](../monitoring/agreement.md) and the
    /// [findings about clients](../monitoring/clients.md#findings-about-clients).
    pub survey_interval_s: u64,
    /// Interval between the sessions with which each replica [checks that clients are
    /// served](../monitoring/health.md#the-canary), per ensemble. 0 disables them.
    pub canary_interval_s: u32,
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
    /// Seconds without a heartbeat after which another replica takes an operation over.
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
    /// Whether the [timeline](../monitoring/timeline.md) and the figures of members are recorded.
    pub enabled: bool,
}

/// Storage of znode undo data and usage.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ZnodesConfig {
    /// Paths, such as `["/app/passwords"]`, at and below which earlier data is stored only in
    /// backups. No history shows it, and changes there can't be undone.
    pub secret: Vec<ZnodePath>,
    /// Whether the [usage](../znodes/usage.md) of each ensemble is measured once a day, so that its
    /// growth is already known when a user looks.
    pub measure_daily: bool,
}

#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct LogConfig {
    /// `json` or `text`. The [manual](../install/server.md#the-log) describes the fields.
    pub format: LogFormat,
    /// A
    /// [filter](https://docs.rs/tracing-subscriber/latest/tracing_subscriber/filter/struct.EnvFilter.html)
    /// by the `target` of a log line, such as `menagerie_engine=debug`. `server=debug` covers all
    /// of Menagerie.
    pub filter: String,
    /// Whether [audit rows](../monitoring/receivers.md) are written to standard output as JSON
    /// lines.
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
