//! ZooKeeper objects that belong to no listed ensemble.

use menagerie_model::{
    EnsembleName, Timestamp,
    actions::{create::RetainedVolumes, delete::LastRun},
    self_service::policy::PolicyDecision,
};
use serde::{Deserialize, Serialize};

use crate::fleet::object_action::ObjectAction;

/// The volumes left by deleted ensembles, and the hidden StatefulSets.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ObjectsPage {
    pub retained: Vec<RetainedRow>,
    pub hidden: Vec<HiddenRow>,
    /// `None` unless there is a store for backups, and the viewer administers a cluster.
    pub store: Option<crate::backups::stored::StoreOverview>,
    /// Server time when the page was built.
    pub now: Timestamp,
}

/// The volumes of a deleted ensemble.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RetainedRow {
    pub retained: RetainedVolumes,
    /// `None` unless Menagerie deleted the ensemble.
    pub last_run: Option<LastRun>,
    /// Whether the viewer can create an ensemble that reuses the volumes.
    pub can_reuse: bool,
    pub can_remove: bool,
}

/// A hidden StatefulSet that might run ZooKeeper.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct HiddenRow {
    pub name: EnsembleName,
    pub image: Option<String>,
    /// Whether a user marked it as not being an ensemble. Otherwise its pod didn't respond as a
    /// ZooKeeper server.
    pub is_labelled: bool,
    pub can_show: bool,
}

/// The URL parameters that select an object and an action.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct ObjectQuery {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    #[serde(rename = "deed")]
    pub action: String,
}

/// The preview of an action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObjectPlan {
    pub ensemble: EnsembleName,
    pub action: ObjectAction,
    /// The names of the objects that will be changed or deleted.
    pub objects: Vec<String>,
    /// `None` without a policy.
    pub policy: Option<PolicyDecision>,
}
