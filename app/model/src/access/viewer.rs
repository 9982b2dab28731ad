//! The person who looks, and what surrounds every page.

use serde::{Deserialize, Serialize};

use crate::{
    access::{Binding, Verb},
    fleet::{ClusterState, FleetQuery},
};

/// A view of the fleet under a name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedView {
    /// Its id.
    pub id: String,
    /// Its name.
    pub name: String,
    /// What the fleet is filtered and sorted by.
    pub query: FleetQuery,
    /// Whether everybody has it.
    pub is_shared: bool,
    /// Whether whoever looks may remove it.
    pub removable: bool,
}

/// The person who looks. Counts and clusters are of what they may see.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Viewer {
    /// The name they signed in with.
    pub name: String,
    /// Their roles, each on its part of the fleet.
    pub bindings: Vec<Binding>,
    /// Verbs that they have anywhere: a page hides what leads nowhere. It decides nothing.
    pub verbs: Vec<Verb>,
    /// Ensembles in all.
    pub ensembles: u32,
    /// Operations that are open; `None` when Postgres does not answer.
    pub open_operations: Option<u32>,
    /// Alerts that fire and are not muted.
    #[serde(default)]
    pub alerts: u32,
    /// Cordoned nodes that have members, by cluster.
    #[serde(default)]
    pub cordoned: Vec<(String, Vec<String>)>,
    /// The clusters.
    pub clusters: Vec<ClusterState>,
    /// Views of the fleet that they or others saved.
    #[serde(default)]
    pub views: Vec<SavedView>,
    /// Whether actions can be recorded; without that the panel reads only.
    pub can_record: bool,
    /// Why the database cannot be used, for those who administer the whole panel.
    #[serde(default)]
    pub database_fault: Option<String>,
    /// The number of stored rows that could not be read, by table. For the same administrators.
    #[serde(default)]
    pub unreadable_rows: Vec<(String, u32)>,
}

impl Viewer {
    /// Whether a page that needs the verb leads anywhere.
    pub fn has(&self, verb: Verb) -> bool {
        self.verbs.contains(&verb)
    }
}
