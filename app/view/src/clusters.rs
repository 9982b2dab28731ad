//! The page of cluster connections.

use menagerie_model::{
    Timestamp,
    clusters::{ClusterConnection, ClusterState},
};
use serde::{Deserialize, Serialize};

/// A cluster from either source.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ConnectionRow {
    /// Has only the name and the namespace if it is from the configuration file.
    pub connection: ClusterConnection,
    pub is_from_file: bool,
    /// `None` until this replica watches it, or if the configuration file has a cluster of the same
    /// name.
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
