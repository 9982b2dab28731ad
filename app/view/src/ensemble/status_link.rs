//! The public status page, and the page that manages its links.

use menagerie_model::{EnsembleName, Timestamp, ensemble::status_link::StatusLink};
use serde::{Deserialize, Serialize};

use crate::access::one_time_secret::OneTimeSecret;

/// The form that creates a status link.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct StatusLinkForm {
    /// The intended audience.
    pub name: String,
    /// Days until expiry.
    pub days: String,
}

/// The links of an ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatusLinksPage {
    pub ensemble: EnsembleName,
    /// The newest first.
    pub links: Vec<StatusLink>,
    /// The URL of the link that this request created, if any.
    pub new_secret: Option<OneTimeSecret>,
}

/// An ensemble's availability as its clients experience it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Availability {
    /// Serving, even if degraded or at risk.
    Available,
    /// No quorum.
    Unavailable,
    /// Intentionally stopped, starting or stopping.
    InMaintenance,
    /// Polling failed, or nothing was recorded.
    Unknown,
}

/// The availability during one UTC day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StatusDay {
    /// The start of the day.
    pub day: Timestamp,
    /// The worst known availability.
    pub worst: Availability,
    /// Total time unavailable.
    pub down_ms: u64,
}

/// The status page, which is rendered only on the server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatusPage {
    pub ensemble: EnsembleName,
    pub state: Availability,
    /// The last 30 days, oldest first.
    pub days: Vec<StatusDay>,
    /// Server time when the page was built.
    pub now: Timestamp,
}
