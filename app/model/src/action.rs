//! The actions that a user can request, with their forms and validation.

pub mod create;
pub mod forms;
pub mod pod_template;
pub mod setting;
pub mod size;

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

/// An action on an ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ActionKind {
    /// Creates an ensemble.
    Create,
    /// Changes the number of voters.
    Scale,
    /// Restarts every member, the leader last.
    Restart,
    /// Deletes the ensemble.
    Delete,
    /// Changes ZooKeeper's version.
    Upgrade,
    /// Changes ZooKeeper settings.
    Configure,
    /// Changes the pod template: resources, heap, placement, labels and annotations.
    PodTemplate,
    /// Stops every member and keeps the volumes.
    Stop,
    /// Starts a stopped ensemble.
    Start,
    /// Repairs an ensemble after a failed change.
    Repair,
    /// Rebuilds a member that is permanently lost.
    Replace,
}

impl ActionKind {
    pub const ALL: [ActionKind; 11] = [
        ActionKind::Create,
        ActionKind::Scale,
        ActionKind::Restart,
        ActionKind::Configure,
        ActionKind::PodTemplate,
        ActionKind::Upgrade,
        ActionKind::Stop,
        ActionKind::Start,
        ActionKind::Repair,
        ActionKind::Replace,
        ActionKind::Delete,
    ];

    /// Returns the key used in URLs and in the database.
    pub const fn key(self) -> &'static str {
        self.into_str()
    }

    pub fn from_key(key: &str) -> Option<Self> {
        key.parse().ok()
    }
}
