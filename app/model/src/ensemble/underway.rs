//! What somebody does to an ensemble on purpose.

use serde::{Deserialize, Serialize};

/// What is done on purpose, and explains why an ensemble does not serve as it should: until it goes wrong, nobody has to look.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Underway {
    /// It is new, and its members have not served yet.
    Creating,
    /// It was stopped, and comes back.
    Starting,
    /// Its members end.
    Stopping,
    /// It goes.
    Deleting,
    /// Its members restart, one after the other.
    Restarting,
    /// They get another version.
    Upgrading,
    /// Members join or leave.
    Scaling,
    /// A member is repaired or replaced.
    Repairing,
    /// Its members get other settings or another pod template.
    Changing,
}

impl Underway {
    /// The word in REST.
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

    /// Whether it takes every member at once.
    pub const fn is_of_all(self) -> bool {
        matches!(self, Underway::Creating | Underway::Starting | Underway::Stopping | Underway::Deleting)
    }
}
