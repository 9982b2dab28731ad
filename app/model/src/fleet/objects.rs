//! What is there of ZooKeeper beside the ensembles that are shown.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Timestamp, action::create::KeptVolumes, fleet::object_deed::ObjectDeed};

/// Volumes that ensembles left, and StatefulSets that are not shown.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ObjectsPage {
    pub kept: Vec<KeptRow>,
    pub hidden: Vec<HiddenRow>,
    /// The server's clock when this was made.
    pub now: Timestamp,
}

/// The volumes of an ensemble that is gone.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct KeptRow {
    pub kept: KeptVolumes,
    /// Whether whoever looks may create an ensemble that takes them over.
    pub can_reuse: bool,
    pub can_remove: bool,
}

/// A StatefulSet that may run ZooKeeper.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct HiddenRow {
    pub name: EnsembleName,
    pub image: Option<String>,
    /// Whether a person said that it is no ensemble; else its pod did not answer as a server.
    pub is_labelled: bool,
    pub can_show: bool,
}

/// The object that an address names, and the deed's word.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct ObjectQuery {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    pub deed: String,
}

/// A deed before it is done.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObjectPlan {
    pub ensemble: EnsembleName,
    pub deed: ObjectDeed,
    /// The names of what is changed or deleted.
    pub objects: Vec<String>,
}
