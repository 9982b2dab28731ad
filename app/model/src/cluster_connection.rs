//! Kubernetes clusters that administrators add in the console. Nothing here holds a token.

use serde::{Deserialize, Serialize};

use crate::{Permission, Timestamp, fleet::ClusterState};

/// The most clusters that can be added. Every replica watches each of them.
pub const MAX_CLUSTERS: u16 = 100;

/// Where a cluster's API server is, and how to recognize it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ClusterConnection {
    /// An RFC 1123 label.
    pub name: String,
    /// An `https` URL.
    pub server: String,
    /// PEM certificates. Empty to trust the system's authorities.
    pub certificate_authority: String,
    /// The only namespace to watch. Empty for all.
    pub namespace: String,
}

impl ClusterConnection {
    /// Returns whether both show the same objects, so that watches and operations can continue from one to the other.
    pub fn has_same_target(&self, other: &Self) -> bool {
        self.name == other.name && self.server == other.server && self.namespace == other.namespace
    }
}

/// Why a cluster can't be saved or removed. Never quotes the input or a response, because either may hold a secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ConnectionError {
    InConfigurationFile,
    Exists,
    TooMany,
    /// It has an open operation or an approved request.
    InUse,
    NotHttps,
    NotCertificates,
    NotAToken,
    /// The stored token was entered for another address or authority, or encrypted with another key.
    TokenNeededAgain,
    Unreachable,
    UntrustedCertificate,
    NotKubernetes,
    TokenRefused,
    Forbidden(Box<Permission>),
}

/// A cluster from either source.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ConnectionRow {
    /// Has only the name and the namespace if it is from the configuration file.
    pub connection: ClusterConnection,
    pub is_from_file: bool,
    /// `None` until this replica watches it, or if the configuration file has a cluster of the same name.
    pub state: Option<ClusterState>,
}

/// The URL parameters of the clusters page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct ConnectionsQuery {
    /// The name of the cluster to change. Empty to add one.
    pub edit: String,
    /// The input of a rejected form.
    #[serde(flatten)]
    pub input: ClusterConnection,
}

/// The clusters page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ConnectionsPage {
    pub rows: Vec<ConnectionRow>,
    pub can_store_tokens: bool,
    pub now: Timestamp,
}
