//! What can be done about objects of ZooKeeper that belong to no ensemble which is shown, and about one that is shown and is none.

use serde::{Deserialize, Serialize};

/// The deed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ObjectDeed {
    /// Deletes the volumes that an ensemble left, with their data.
    Remove,
    /// Shows a StatefulSet as an ensemble.
    Show,
    /// Shows it no more.
    Hide,
}

impl ObjectDeed {
    /// All of them.
    pub const ALL: [ObjectDeed; 3] = [ObjectDeed::Remove, ObjectDeed::Show, ObjectDeed::Hide];

    /// The word in addresses.
    pub const fn key(self) -> &'static str {
        match self {
            ObjectDeed::Remove => "remove",
            ObjectDeed::Show => "show",
            ObjectDeed::Hide => "hide",
        }
    }

    /// The deed with that word.
    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|deed| deed.key() == key)
    }
}
