//! The status page for those who only use an ensemble, and the links that lead there.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Timestamp, access::Fresh};

/// A link, without its secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatusLink {
    /// Its id.
    pub id: String,
    /// Whom it is for.
    pub name: String,
    /// Who made it.
    pub by: String,
    /// Its end.
    pub until: Timestamp,
}

/// What is typed for one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct StatusLinkForm {
    /// Whom it is for.
    pub name: String,
    /// For how long.
    pub days: String,
}

/// The links of an ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatusLinksPage {
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// The newest first.
    pub links: Vec<StatusLink>,
    /// The address of one that this very request made.
    pub fresh: Option<Fresh>,
}

/// What clients notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Availability {
    /// It serves, however narrowly.
    Available,
    /// It has no quorum.
    Unavailable,
    /// It is stopped, starting or stopping, on purpose.
    Maintenance,
    /// It could not be polled, or nothing was recorded.
    Unknown,
}

/// A day in UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StatusDay {
    /// Its beginning.
    pub day: Timestamp,
    /// The worst that is known of it.
    pub worst: Availability,
    /// For how long it was unavailable.
    pub down_ms: u64,
}

/// The page. It is drawn on the server alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatusPage {
    /// Whose.
    pub ensemble: EnsembleName,
    /// How it is.
    pub state: Availability,
    /// The last 30, the oldest first.
    pub days: Vec<StatusDay>,
    /// When it was read.
    pub now: Timestamp,
}
