//! The facts about changes while no member serves.

use serde::{Deserialize, Serialize};

/// A result of checking a change while no member serves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OutageFact {
    /// One member tries the change, and then the others get it together.
    NoQuorum,
    /// One member is started to try the change, and stopped again.
    Stopped,
    /// Members serve again, so the change has to go through them one by one.
    Ended,
    /// A start first restores the settings, because no member has loaded its data with the newer
    /// ones.
    SettingsRolledBack,
}
