//! Intended disruptions of an ensemble.

use serde::{Deserialize, Serialize};

/// An intended change that explains an ensemble's reduced health. It needs no attention unless it goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Maintenance {
    /// The ensemble is new and hasn't served yet.
    Creating,
    /// The ensemble is starting after a stop.
    Starting,
    Stopping,
    Deleting,
    /// A rolling restart.
    Restarting,
    Upgrading,
    Scaling,
    /// A member is being repaired or replaced.
    Repairing,
    /// The settings or the pod template are changing.
    Changing,
}

impl Maintenance {
    /// Returns the key used in the REST API.
    pub const fn key(self) -> &'static str {
        match self {
            Maintenance::Creating => "creating",
            Maintenance::Starting => "starting",
            Maintenance::Stopping => "stopping",
            Maintenance::Deleting => "deleting",
            Maintenance::Restarting => "restarting",
            Maintenance::Upgrading => "upgrading",
            Maintenance::Scaling => "scaling",
            Maintenance::Repairing => "repairing",
            Maintenance::Changing => "changing",
        }
    }

    /// Returns whether all members are down at once.
    pub const fn affects_all_members(self) -> bool {
        matches!(self, Maintenance::Creating | Maintenance::Starting | Maintenance::Stopping | Maintenance::Deleting)
    }
}
