//! Actions on ZooKeeper objects that belong to no listed ensemble, and on StatefulSets that are wrongly listed as one.

use serde::{Deserialize, Serialize};

/// An action on leftover volumes or on a StatefulSet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ObjectAction {
    /// Deletes the volumes that an ensemble left behind, with their data.
    Remove,
    /// Shows a StatefulSet as an ensemble.
    Show,
    /// Stops showing a StatefulSet as an ensemble.
    Hide,
}

impl ObjectAction {
    pub const ALL: [ObjectAction; 3] = [ObjectAction::Remove, ObjectAction::Show, ObjectAction::Hide];

    /// Returns the key used in URLs.
    pub const fn key(self) -> &'static str {
        match self {
            ObjectAction::Remove => "remove",
            ObjectAction::Show => "show",
            ObjectAction::Hide => "hide",
        }
    }

    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|action| action.key() == key)
    }
}
