//! Intended disruptions of an ensemble.

use serde::{Deserialize, Serialize};

/// An intended change that explains an ensemble's reduced health. It needs no attention unless it goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Underway {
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

impl Underway {
    /// Returns the key used in the REST API.
    pub const fn key(self) -> &'static str {
        match self {
            Underway::Creating => "creating",
            Underway::Starting => "starting",
            Underway::Stopping => "stopping",
            Underway::Deleting => "deleting",
            Underway::Restarting => "restarting",
            Underway::Upgrading => "upgrading",
            Underway::Scaling => "scaling",
            Underway::Repairing => "repairing",
            Underway::Changing => "changing",
        }
    }

    /// Returns whether all members are down at once.
    pub const fn is_of_all(self) -> bool {
        matches!(self, Underway::Creating | Underway::Starting | Underway::Stopping | Underway::Deleting)
    }
}
