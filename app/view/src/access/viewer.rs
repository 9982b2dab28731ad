//! The signed-in user and the data shown around every page.

use menagerie_model::{
    access::{Binding, Verb},
    clusters::ClusterState,
};
use serde::{Deserialize, Serialize};

use crate::fleet::{
    FleetQuery,
    installation::{Checklist, SettingsSection},
};

/// A named view of the fleet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedView {
    pub id: String,
    pub name: String,
    /// The filter and sort order.
    pub query: FleetQuery,
    /// Whether all users see the view.
    pub is_shared: bool,
    /// Whether the viewer can delete the view.
    pub removable: bool,
}

/// The signed-in user. Counts and clusters cover only what they have permission to see.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Viewer {
    /// The sign-in name.
    pub name: String,
    pub bindings: Vec<Binding>,
    /// The verbs that the user has in any scope. Only used to hide links, never for authorisation.
    pub verbs: Vec<Verb>,
    /// Total number of ensembles.
    pub ensembles: u32,
    /// Number of changes that wait for this user.
    pub waiting: u32,
    /// Number of firing alerts that aren't muted.
    pub alerts: u32,
    /// Cordoned nodes that have members, by cluster.
    pub cordoned: Vec<CordonedNodes>,
    pub clusters: Vec<ClusterState>,
    /// The user's saved views and those shared by others.
    pub views: Vec<SavedView>,
    /// The sections that the user can use.
    pub settings: Vec<SettingsSection>,
    /// Only set for the global administrators of a new installation.
    pub checklist: Checklist,
    /// Whether actions can be recorded. If not, Menagerie is read-only.
    pub can_record: bool,
    /// The reason that the database is unusable. Only set for global administrators.
    pub database_fault: Option<String>,
    /// Number of unreadable stored rows, by table. Only set for global administrators.
    pub unreadable_rows: Vec<(String, u32)>,
}

/// The cordoned nodes of one cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CordonedNodes {
    pub cluster: String,
    pub nodes: Vec<String>,
}

impl Viewer {
    /// Returns whether the user has `verb` in any scope.
    pub fn has(&self, verb: Verb) -> bool {
        self.verbs.contains(&verb)
    }
}
