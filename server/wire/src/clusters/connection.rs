//! How Menagerie reaches its Kubernetes clusters.

use menagerie_model::clusters as model;
use menagerie_view::clusters::ConnectionRow;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Where a cluster or a backup schedule is configured.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ConfigSource {
    File,
    Console,
    /// Any other word. A request can send a status back, and the server ignores it.
    #[serde(other)]
    Other,
}

/// The connection to a cluster, without its token. See `listClusters` for its status.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "name": "gamma",
        "source": "console",
        "server": "https://gamma.example:6443",
        "certificateAuthority": "",
        "namespace": ""
    })
)]
pub struct ClusterConnection {
    pub name: String,
    /// `console`, or `file` for a cluster of the configuration file, which is read-only and shows
    /// neither server nor authority.
    #[schema(value_type = String)]
    pub source: ConfigSource,
    pub server: String,
    pub certificate_authority: String,
    /// The only namespace that is watched; empty for all.
    pub namespace: String,
}

impl From<model::ClusterConnection> for ClusterConnection {
    fn from(connection: model::ClusterConnection) -> Self {
        let model::ClusterConnection { name, server, certificate_authority, namespace } =
            connection;
        Self { name, source: ConfigSource::Console, server, certificate_authority, namespace }
    }
}

impl From<ConnectionRow> for ClusterConnection {
    fn from(row: ConnectionRow) -> Self {
        let connection = Self::from(row.connection);
        if row.is_from_file {
            Self { source: ConfigSource::File, ..connection }
        } else {
            connection
        }
    }
}

/// The connection to save.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"server": "https://gamma.example:6443", "token": "eyJhbGciOi"}))]
pub struct SaveClusterConnection {
    /// The API server's `https` URL.
    pub server: String,
    /// PEM, or PEM in base64, up to 32 KiB. Empty to trust the system's authorities.
    #[serde(default)]
    pub certificate_authority: String,
    /// Stored encrypted and never returned. May be left out while server and authority stay the
    /// same.
    #[serde(default)]
    #[schema(value_type = String)]
    pub token: SecretString,
    /// The only namespace to watch; empty for all.
    #[serde(default)]
    pub namespace: String,
    /// Ignored, so that a listed connection can be sent back.
    pub name: Option<String>,
    /// Ignored, like `name`.
    pub source: Option<String>,
}
