//! Intended disruptions of an ensemble.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

/// An intended change that explains an ensemble's reduced health. It needs no attention unless it
/// goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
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
    /// Returns whether all members are down at once.
    pub const fn affects_all_members(self) -> bool {
        matches!(
            self,
            Maintenance::Creating
                | Maintenance::Starting
                | Maintenance::Stopping
                | Maintenance::Deleting
        )
    }
}
