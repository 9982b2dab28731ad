//! Default configuration values.

use std::net::SocketAddr;

use menagerie_model::{actions::create::VersionOffer, ensemble::driver::DriverKind};

use super::{
    HistoryConfig, LimitsConfig, LogConfig, LogFormat, OperationConfig, ProbeConfig, SessionConfig,
    ZnodesConfig,
};

impl Default for SessionConfig {
    fn default() -> Self {
        Self {
            secure_cookie: true,
            trust_forwarded_for: false,
            idle_minutes: 60,
            longest_hours: 12,
        }
    }
}

impl Default for ProbeConfig {
    fn default() -> Self {
        Self {
            srvr_interval_ms: 2_000,
            mntr_interval_ms: 15_000,
            calm_interval_ms: 8_000,
            survey_interval_s: 600,
            canary_interval_s: 60,
            timeout_ms: 2_000,
            concurrency: 64,
        }
    }
}

impl Default for OperationConfig {
    fn default() -> Self {
        Self { steady_s: 10, watch_s: 30, step_timeout_s: 600, lease_s: 15 }
    }
}

impl Default for LimitsConfig {
    fn default() -> Self {
        Self { per_second: 50, burst: 200, streams: 256, stalled_s: 30 }
    }
}

impl Default for HistoryConfig {
    fn default() -> Self {
        Self { enabled: true }
    }
}

impl Default for ZnodesConfig {
    fn default() -> Self {
        Self { secret: Vec::new(), measure_daily: true }
    }
}

/// `kube_client` is off because it logs every failed request, and the caller already reports the
/// failure once.
impl Default for LogConfig {
    fn default() -> Self {
        Self {
            format: LogFormat::Json,
            filter: "info,kube_runtime=warn,kube_client=off,zookeeper_client=warn".into(),
            audit: false,
        }
    }
}

pub(super) fn listen() -> SocketAddr {
    SocketAddr::from(([127, 0, 0, 1], 8080))
}

pub(super) fn database_connections() -> u32 {
    super::DEFAULT_DATABASE_CONNECTIONS
}

pub(super) fn cluster_domain() -> String {
    "cluster.local".into()
}

/// Returns OpenSaola's default namespace.
pub(super) fn opensaola_namespace() -> String {
    "middleware-operator".into()
}

/// Returns the supported versions that have an official image.
pub(super) fn versions() -> Vec<VersionOffer> {
    // The first is the default. All but 3.9.7 and 3.8.8 have known vulnerabilities, and remain for
    // API clients that request them.
    ["3.9.7", "3.9.5", "3.9.4", "3.8.8", "3.8.6"]
        .map(|v| VersionOffer {
            version: v.into(),
            image: format!("docker.io/library/zookeeper:{v}"),
            driver: DriverKind::StatefulSet,
        })
        .into()
}
