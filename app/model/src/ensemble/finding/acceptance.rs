//! A finding that a user has accepted.

use serde::{Deserialize, Serialize};

use crate::{EnsembleName, Timestamp, ensemble::finding::Finding};

/// A user's decision to ignore a finding until a given time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Acceptance {
    pub ensemble: EnsembleName,
    /// See [`Finding::kind`].
    pub kind: String,
    pub reason: String,
    /// The user who accepted the finding.
    pub by: String,
    pub until: Timestamp,
}

impl Acceptance {
    /// Returns whether this acceptance applies to the finding and hasn't expired.
    pub fn covers(&self, ensemble: &EnsembleName, finding: &Finding, now: Timestamp) -> bool {
        self.until > now && self.kind == finding.kind() && self.ensemble == *ensemble
    }
}
