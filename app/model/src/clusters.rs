//! Kubernetes clusters that administrators add in the console. Nothing here holds a token.

use serde::{Deserialize, Serialize};

use crate::{Permission, Timestamp, kubernetes::no_access::NoAccess};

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
    /// Returns whether both show the same objects, so that watches and operations can continue from
    /// one to the other.
    pub fn has_same_target(&self, other: &Self) -> bool {
        self.name == other.name && self.server == other.server && self.namespace == other.namespace
    }
}

/// Why a cluster can't be saved or removed. Never quotes the input or a response, because either
/// may hold a secret.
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
    /// The stored token was entered for another address or authority, or encrypted with another
    /// key.
    TokenNeededAgain,
    Unreachable,
    UntrustedCertificate,
    NotKubernetes,
    TokenRefused,
    Forbidden(Box<Permission>),
}

/// The connection state of a configured cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterState {
    pub name: String,
    /// Number of ensembles found.
    pub ensembles: u32,
    /// When the API server became unreachable. `None` while it responds.
    #[serde(rename = "silent_since")]
    pub unreachable_since: Option<Timestamp>,
    /// The reason that Menagerie can't access the cluster, if known.
    pub no_access: Option<NoAccess>,
    /// Whether the initial listing is complete.
    pub ready: bool,
    /// The read permissions that Menagerie needs but lacks in this cluster.
    pub forbidden: Vec<Permission>,
}
